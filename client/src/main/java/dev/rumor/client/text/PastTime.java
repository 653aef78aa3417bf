package dev.rumor.client.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Parses a moment in the past, as people and programs such as `date` and `git` write it.
@NullMarked
public final class PastTime {

    private static final Pattern TIMESTAMP = Pattern.compile("(?<day>\\d{4}-\\d\\d-\\d\\d|today|yesterday)?[t ]?"
            + "(?<time>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?)? ?(?<zone>z|utc|gmt|[+-]\\d\\d(?::?\\d\\d)?)?");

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
            time = age(value).map(age -> now.toInstant().minus(age)).orElseGet(() -> timestamp(value, now));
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

    private static Instant timestamp(String text, ZonedDateTime now) {
        if (text.matches("@\\d{1,11}(\\.\\d{1,9})?")) {
            return Instant.EPOCH.plus(Duration.parse("PT" + text.substring(1) + "S"));
        }
        Matcher parts = TIMESTAMP.matcher(text.toLowerCase(Locale.ROOT));
        // In 2026-01-31-14:30, the end is hardly meant as an offset.
        if (!parts.matches()
                || parts.group("time") == null && (parts.group("day") == null || parts.group("zone") != null)) {
            throw notATime(text);
        }
        String zoneName = parts.group("zone");
        ZoneId zone = zoneName == null ? now.getZone() : ZoneId.of(zoneName.toUpperCase(Locale.ROOT));
        LocalDateTime local = day(
                        parts.group("day"), now.withZoneSameInstant(zone).toLocalDate())
                .atTime(timeOfDay(parts.group("time")));
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw new IllegalArgumentException("'" + text + "' is ambiguous, because the clocks in " + zone
                    + " were changed then: add an offset such as +01:00");
        }
        return local.toInstant(offsets.get(0));
    }

    private static LocalDate day(@Nullable String text, LocalDate today) {
        if (text == null || text.equals("today")) {
            return today;
        }
        return text.equals("yesterday") ? today.minusDays(1) : LocalDate.parse(text);
    }

    private static LocalTime timeOfDay(@Nullable String text) {
        return text == null
                ? LocalTime.MIDNIGHT
                : LocalTime.parse((text.indexOf(':') == 1 ? "0" : "") + text.replace(',', '.'));
    }

    private static IllegalArgumentException notATime(String text) {
        return new IllegalArgumentException("'" + text + "' is not a time: use an age such as 10m, or a time such as "
                + "14:30, '2026-01-31 14:30' or 2026-01-31T14:30:00Z");
    }
}
