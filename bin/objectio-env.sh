# Sourced by the launchers: finds a Java 25, the built jars, and the JVM flags; run_java starts them. POSIX sh.
# Sets: OBJECTIO_HOME, JAVA, CLASSPATH, JVM_FLAGS, STORE_FLAGS. Exits 3 when there is no Java 25, with what to install.

java_major() { # prints the major version of the java at $1, nothing if it is none
    [ -x "$1/bin/java" ] || return 0
    if [ -r "$1/release" ]; then
        sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release"
    else
        "$1/bin/java" -version 2>&1 | sed -n '1s/.*"\([0-9]*\).*/\1/p'
    fi
}

find_java() {
    on_path=$(command -v java 2>/dev/null || true)
    [ -n "$on_path" ] && on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")")
    for home in "${OBJECTIO_JAVA_HOME:-}" "$OBJECTIO_HOME/jre" "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/*25*; do
        [ -n "$home" ] || continue
        major=$(java_major "$home")
        if [ -n "$major" ] && [ "$major" -ge 25 ]; then
            JAVA="$home/bin/java"
            return 0
        fi
    done
    echo "objectio needs Java 25 or newer and found none (looked at OBJECTIO_JAVA_HOME, JAVA_HOME, PATH and /usr/lib/jvm)." >&2
    echo "Install one, for example: apt-get install openjdk-25-jdk-headless, or set OBJECTIO_JAVA_HOME to its folder." >&2
    exit 3
}

build_if_needed() {
    [ -z "${OBJECTIO_CLASSPATH:-}" ] || return 0 # classes of a build that is somewhere else
    CLASSPATH_DIR="$OBJECTIO_HOME/lib"
    [ -d "$CLASSPATH_DIR" ] && return 0
    CLASSPATH_DIR="$OBJECTIO_HOME/standalone/target/lib"
    if [ -e "$CLASSPATH_DIR/.complete" ]; then
        # Not built here: another program may run from these jars.
        newer=$(find "$OBJECTIO_HOME/pom.xml" "$OBJECTIO_HOME"/*/src/main -type f -newer "$CLASSPATH_DIR/.complete" 2>/dev/null | head -n 1)
        [ -z "$newer" ] || echo "objectio: the sources are newer than this build; stop what runs from it, then: mvn -DskipTests package" >&2
        return 0
    fi
    if ! command -v mvn >/dev/null 2>&1; then
        echo "objectio is not built yet and Maven is not installed. Install Maven 3.10 or newer and run this again." >&2
        exit 3
    fi
    echo "objectio is not built yet: building it now, once (some minutes at the first time, libraries are downloaded)." >&2
    log="$OBJECTIO_HOME/standalone/target/first-build.log"
    mkdir -p "$OBJECTIO_HOME/standalone/target"
    if ! (cd "$OBJECTIO_HOME" && JAVA_HOME=${JAVA%/bin/java} mvn --batch-mode --no-transfer-progress -pl standalone -am -DskipTests -Dspotless.check.skip=true package 2>&1) \
            | tee "$log" | sed -n 's/^\[INFO\] Building \([a-z-]* .*\)$/  \1/p' >&2 || [ ! -e "$OBJECTIO_HOME/standalone/target/lib/.complete" ]; then
        tail -n 20 "$log" >&2
        echo "The build failed; the whole log is in $log" >&2
        exit 1
    fi
}

help_if_asked() { # $1: the daemon's configuration file, then its arguments: prints what the script and that file say, or the version, and ends
    file="$OBJECTIO_HOME/conf/$1"
    shift
    for word; do
        if [ "$word" = --help ] || [ "$word" = -h ]; then
            sed -n '2,/^set /{/^set /d;s/^# //;p;}' "$0"
            printf '%s\n\n' "Every key of the file below is a flag, too: --listen HOST:PORT. --config FILE names another file."
            cat "$file"
            exit 0
        elif [ "$word" = --version ] || [ "$word" = -V ]; then
            exec "$OBJECTIO_HOME/bin/objectio-cli" --version
        fi
    done
}

OBJECTIO_HOME=$(CDPATH='' cd -- "$(dirname -- "$(readlink -f -- "$0")")/.." && pwd)
find_java
build_if_needed
CLASSPATH="${OBJECTIO_CLASSPATH:-$CLASSPATH_DIR/*}"
# A thread that found no memory may have been one that others wait for: the process ends and says why, and is started again.
JVM_FLAGS="--enable-native-access=ALL-UNNAMED --add-modules jdk.incubator.vector --sun-misc-unsafe-memory-access=allow -XX:+ExitOnOutOfMemoryError"

# Heap for metadata and requests; shards live in direct memory, bounded on its own. GCTimeRatio: it grows where collecting takes more than a hundredth
# of the time. With the JDK's 8 % it stayed at 158 MiB under small uploads, and the collector marked it over and over. No threads that refine cards: one
# woke twenty times a second for nothing, a sixth of what an idle store did, and pauses under load are as short without it.
STORE_FLAGS="-Xms64m -XX:GCTimeRatio=99 -XX:G1ConcRefinementThreads=0"
# What has outlived two collections is mostly there to stay; copied up to fifteen times, it made pauses in a rebuild 11 to 23 ms in place of 5 to 12.
STORE_FLAGS="$STORE_FLAGS -XX:MaxTenuringThreshold=2"
# The heap is marked when two thirds of it are old. Left to the JDK, a heap that one marking had shrunk to 135 MiB was marked after every third collection
# from then on, and each time everything stood still for 15 to 42 ms.
STORE_FLAGS="$STORE_FLAGS -XX:-G1UseAdaptiveIHOP -XX:InitiatingHeapOccupancyPercent=65"
# Loaded classes do not start a marking: those of the first rebuild did, and everything stood still for 12 to 23 ms.
STORE_FLAGS="$STORE_FLAGS -XX:MetaspaceSize=128m"
# Nor does compiled code before it fills half of its 240 MiB. The JDK's 15 % were reached in the third rebuild after a start, with pauses of 9 and 37 ms.
STORE_FLAGS="$STORE_FLAGS -XX:SweeperThreshold=50"
# Objects of a rebuild are many and small: with shorter headers it fills the heap less often.
STORE_FLAGS="$STORE_FLAGS -XX:+UseCompactObjectHeaders"
# The optimizing compiler gets a method after ten times as many calls as usual: it took one of two cores through the whole first rebuild after a start, for
# code that was over by then (docs/decisions/0013). Vector code is a hundred times slower without it, so the codec's is as early as usual.
STORE_FLAGS="$STORE_FLAGS -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000"
STORE_FLAGS="$STORE_FLAGS -XX:Tier4BackEdgeThreshold=400000 -XX:CompileCommand=quiet"
# It puts less of what a method calls into one piece: that halves its time in a rebuild, where a single method had taken it 1.4 s.
STORE_FLAGS="$STORE_FLAGS -XX:MaxInlineLevel=5 -XX:MaxRecursiveInlineLevel=0 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000"
for package in loop digest; do
    STORE_FLAGS="$STORE_FLAGS -XX:CompileCommand=CompileThresholdScaling,io.objectio.codec.$package.*::*,0.1"
done
# Each vector loop is compiled once, by itself. Compiled only into a caller, it ran in the interpreter when that one met something new: 55 ms for the first
# read of 64 KiB after a disk was lost. So are the checks in front of them, which took 185 ms to be compiled anew as one piece just then.
for methods in 'loop.VectorKernel*::*To*' 'CheckedCodec*::*'; do
    STORE_FLAGS="$STORE_FLAGS -XX:CompileCommand=dontinline,io.objectio.codec.$methods"
done
STORE_FLAGS="$STORE_FLAGS ${OBJECTIO_JVM_OPTS:--Xmx512m}"

# What makes starts shorter by a third: classes stay parsed (JDK's CDS archive, made at the first stop) and native libraries unpacked. The JDK passes
# over an archive of other jars than these and does not make a new one by itself, so what was made with others is removed.
class_archive() { # $1: name of the program, then its arguments; prints a flag on each line
    [ -z "${OBJECTIO_CLASSPATH:-}" ] || return 0
    [ -w "$CLASSPATH_DIR" ] && [ -w "$CLASSPATH_DIR/.." ] || return 0
    archive="$CLASSPATH_DIR/../$1.jsa"
    jars=$(ls -ln "$CLASSPATH_DIR" | cksum | tr ' ' -)
    # All programs share the libraries of these jars, and one may be about to load them.
    libraries="$CLASSPATH_DIR/../native/$jars"
    if [ "$(cat "$archive.jars" 2>/dev/null)" != "$jars" ]; then
        rm -f -- "$archive"
        for other in "$CLASSPATH_DIR/../native/"*; do
            [ "$other" = "$libraries" ] || rm -rf -- "$other"
        done
        printf '%s\n' "$jars" >"$archive.jars"
    fi
    printf '%s\n' "-Dobjectio.nativeFolder=$libraries"
    # The JDK does not sync the archive, so a power cut can leave holes in it. Of one without a head it would warn at every start.
    case $(od -An -tx1 -N4 "$archive" 2>/dev/null) in
        *[1-9a-f]*) ;;
        *)
            rm -f -- "$archive"
            # The archive holds what one run has loaded, for good.
            for word; do
                case $word in -h | --help | -V | --version) return 0 ;; esac
            done
            ;;
    esac
    # Unless it is told to verify, the JDK runs whatever a damaged archive holds.
    printf '%s\n' -XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=$archive" -XX:+VerifySharedSpaces -Xlog:cds=off -Xlog:cds+dynamic=off
}

run_java() { # $1: name of the program, then more flags, its main class and its arguments; this process becomes it
    program=$1
    shift
    # Java tells a full disk from a broken one only by the text of the error, which must not be translated. Keys and paths are UTF-8, under cron and systemd too.
    unset LANGUAGE
    export LC_ALL=C.UTF-8
    # runuser and su hand on root's, which may be closed to this user.
    [ -w "${TMPDIR:-}" ] || unset TMPDIR
    IFS='
' # of all white space only this divides flags: the path of this folder may have blanks
    # shellcheck disable=SC2046
    exec "$JAVA" $(class_archive "$program" "$@") ${TMPDIR:+"-Djava.io.tmpdir=$TMPDIR"} -cp "$CLASSPATH" "$@"
}
