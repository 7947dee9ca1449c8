package io.objectio.standalone;

import io.objectio.common.config.Credentials;
import java.io.PrintStream;
import java.nio.file.Path;

/** What a person reads when the store serves. The READY line is for scripts, and last: whoever has seen it has seen all. The rest is to be pasted. */
final class Banner {
    private Banner() {}

    static void print(PrintStream out, StandaloneConfig config, Roster roster, Credentials credentials) {
        String endpoint = credentials.endpoint();
        out.println();
        out.println("  " + roster.disks().size() + " disks under " + roster.pathsByOsd().size() + " OSDs"
                + (roster.away() == 0
                        ? "; any two may go and everything is still read."
                        : ", " + roster.away() + " of them AWAY (missing or empty; they come back by themselves)."));
        out.println("  Keys are in " + config.credentials() + " (administrator " + credentials.accessKey() + ").");
        out.println();
        config.tls().caFile(config.tlsDirectory()).ifPresent(file -> printTrust(out, config, file));
        out.println("  aws:     export AWS_ACCESS_KEY_ID=" + credentials.accessKey()
                + " AWS_SECRET_ACCESS_KEY=$(sed -n 's/.*\"secret_key\" *: *\"\\(.*\\)\".*/\\1/p' "
                + word(config.credentials()) + ") AWS_DEFAULT_REGION=us-east-1");
        out.println("           aws --endpoint-url " + endpoint + " s3 mb s3://photos");
        out.println("           aws --endpoint-url " + endpoint + " s3 cp FILE s3://photos/");
        out.println("  mc:      mc alias set objectio " + endpoint + " $AWS_ACCESS_KEY_ID $AWS_SECRET_ACCESS_KEY");
        out.println("  rclone:  rclone lsd \":s3,provider=Other,env_auth=true,endpoint='" + endpoint + "':\"");
        config.domain().ifPresent(domain -> out.println("  hosts:   buckets are BUCKET." + domain + " too, once DNS leads *." + domain
                + " here; the endpoint to name is then " + config.tls().scheme() + "://" + domain
                + endpoint.substring(endpoint.lastIndexOf(':'))));
        Path disk = roster.disks().getFirst().path();
        out.println("  lose a disk and read all the same:");
        out.println("           mv " + word(disk) + " " + word(disk.resolveSibling(disk.getFileName() + ".gone")));
        out.println("           bin/objectio-cli --data " + word(config.data()) + " osd disk-status");
        out.println("  drills:  bin/objectio-cli --data " + word(config.data())
                + " test fail-disk " + roster.disks().getFirst().osd() + " " + word(disk) + " --duration 1m   (fault switches are on)");
        out.println("  Ctrl-C stops; the next start finds everything.");
        out.println();
        out.println("READY " + endpoint);
        out.flush();
    }

    /** For a shell. */
    private static String word(Path path) {
        String text = path.toString();
        return text.matches("[\\w./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private static void printTrust(PrintStream out, StandaloneConfig config, Path caFile) {
        if (config.tls() instanceof TlsChoice.Given) {
            out.println("  https with the certificate in " + caFile + "; a changed file is taken without a restart.");
            out.println();
            return;
        }
        out.println("  https with a certificate of this store's own authority, " + caFile + ". Clients have to trust it once:");
        String file = word(caFile);
        out.println("           export AWS_CA_BUNDLE=" + file + "            (aws, boto3)");
        out.println("           curl --cacert, rclone --ca-cert, restic --cacert, s3cmd --ca-certs " + file);
        out.println("           mc:    cp " + file + " ~/.mc/certs/CAs/");
        out.println("           Java:  keytool -importcert -noprompt -alias objectio -file " + file
                + " -keystore trust.p12 -storepass changeit, then -Djavax.net.ssl.trustStore=trust.p12");
        out.println(
                "           all:   sudo cp " + file + " /usr/local/share/ca-certificates/objectio.crt && sudo update-ca-certificates");
        out.println();
    }
}
