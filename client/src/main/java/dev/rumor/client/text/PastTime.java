package dev.rumor.client.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Parses a moment in the past: an age, or one of the [Timestamps].
@NullMarked
public final class PastTime {

    private static final Pattern UNIT_WORD = Pattern.compile("(second|sec|minute|min|hour|day)s?");

    /// A time that was copied from a history comes from the clock of another host.
    private static final Duration MAX_AHEAD = Duration.ofMinutes(1);

    private PastTime() {}

    /// @param now its zone applies to a text without one
    /// @throws IllegalArgumentException if the text is invalid, ambiguous or in the future; the message is for
    ///     users
    public static Instant parse(String text, ZonedDateTime now) {
        String value = UserText.value(text).replaceAll("\\h+", " ");
        Instant time;
        try {
            time = age(value).map(age -> now.toInstant().minus(age)).orElseGet(() -> Timestamps.parse(value, now));
        } catch (DateTimeException invalid) {
            throw notATime(value);
        }
        if (time.isAfter(now.toInstant().plus(MAX_AHEAD))) {
            throw new IllegalArgumentException("'" + value + "' is in the future: it means " + Timestamps.format(time)
                    + ", and the time is " + Timestamps.format(now.toInstant()));
        }
        if (time.isBefore(Instant.EPOCH)) {
            throw new IllegalArgumentException("'" + value + "' is before 1970");
        }
        return time;
    }

    private static Optional<Duration> age(String text) {
        Matcher units = UNIT_WORD.matcher(text.replaceFirst("^-| ago$", ""));
        return Quantity.parseDuration(units.replaceAll(unit -> unit.group().substring(0, 1)));
    }

    private static IllegalArgumentException notATime(String text) {
        return new IllegalArgumentException("'" + text + "' is not a time: use an age such as 10m, or a time such as "
                + "14:30, '2026-01-31 14:30' or 2026-01-31T14:30:00Z");
    }
}
