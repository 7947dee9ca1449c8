package io.objectio.cli.output;

import java.util.regex.Pattern;

/** One field of a table. Control characters are spelt out: keys are any client's text, and must not steer an operator's terminal. */
record Cell(String text, Tone tone) {
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    Cell { text = CONTROL.matcher(text).replaceAll(found -> "\\\\x%02x".formatted((int) found.group().charAt(0))); }

    static Cell of(String text) { return new Cell(text, Tone.PLAIN); }

    static Cell of(String text, Tone tone) { return new Cell(text, tone); }
}
