package io.objectio.common.time;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;

/** A crontab line's first five fields. The one place that uses cron-utils. */
final class CronSchedule implements Schedule {
    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
    private static final Duration LONGEST_GAP = Duration.ofHours(2);

    private final String expression;
    private final ZoneId zone;
    private final ExecutionTime times;

    CronSchedule(String expression, ZoneId zone) {
        this.expression = expression;
        this.zone = zone;
        try {
            this.times = ExecutionTime.forCron(PARSER.parse(expression));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + expression + "' is no schedule: " + e.getMessage()
                    + "; five fields are wanted: minute hour day-of-month month day-of-week, for example \"0 3 * * 0\"", e);
        }
        if (after(Instant.EPOCH).isEmpty()) {
            throw new IllegalArgumentException("'" + expression + "' is no schedule: no year has such a day");
        }
    }

    /** By the clock on the wall: what falls into the hour that summer time skips comes an hour later, and what it repeats comes once. */
    @Override
    public Optional<Instant> after(Instant time) {
        // Just behind the gap, by the clock as it went before.
        int offset = Math.min(offsetAt(time), offsetAt(time.minus(LONGEST_GAP)));
        Optional<ZonedDateTime> next = Optional.of(time.plusSeconds(offset).atZone(ZoneOffset.UTC));
        do {
            next = next.flatMap(times::nextExecution);
        } while (next.isPresent() && !inZone(next.get()).isAfter(time));
        return next.map(this::inZone);
    }

    private int offsetAt(Instant time) { return zone.getRules().getOffset(time).getTotalSeconds(); }

    private Instant inZone(ZonedDateTime wall) { return wall.toLocalDateTime().atZone(zone).toInstant(); }

    @Override
    public String text() { return expression; }

    @Override
    public String toString() { return expression + " " + zone; }
}
