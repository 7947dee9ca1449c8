package io.objectio.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints the figures of a drill. One that misses its promise fails the drill at its end, so that the others are still measured. One thread. */
public final class PromisedFigures {
    private final List<String> missed = new ArrayList<>();

    public static void say(String what, String text) { System.out.printf(Locale.ROOT, "%-35s %s%n", what + ":", text); }

    /** kept: of the figure before it was rounded for the text. */
    public void judge(String what, String text, String promise, boolean kept) {
        String line = text + " (promised: " + promise + ")";
        say(what, kept ? line : line + " MISSED");
        if (!kept) {
            missed.add(what + ": " + line);
        }
    }

    public void assertAllKept() { assertThat(missed).as("figures that missed their promise").isEmpty(); }
}
