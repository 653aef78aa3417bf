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
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Parses timestamps, and formats them according to RFC 3339, in UTC and always with milliseconds.
@NullMarked
public final class Timestamps {

    private static final DateTimeFormatter RFC_3339 = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final Pattern TIMESTAMP = Pattern.compile("(?<day>\\d{4}-\\d\\d-\\d\\d|today|yesterday)?[t ]?"
            + "(?<time>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?)? ?(?<zone>z|utc|gmt|[+-]\\d\\d(?::?\\d\\d)?)?");

    public static String format(Instant instant) {
        return RFC_3339.format(instant);
    }

    /// Parses a time as people and programs such as `date` and `git` write it.
    ///
    /// @param now supplies the day and the zone if the text lacks them; null if the text must have both
    /// @throws DateTimeException if the text is no such time
    /// @throws IllegalArgumentException if it is ambiguous; the message is for users
    public static Instant parse(String text, @Nullable ZonedDateTime now) {
        if (text.matches("@\\d{1,11}(\\.\\d{1,9})?")) {
            return Instant.EPOCH.plus(Duration.parse("PT" + text.substring(1) + "S"));
        }
        Matcher parts = TIMESTAMP.matcher(text.toLowerCase(Locale.ROOT));
        // In 2026-01-31-14:30, the end is hardly meant as an offset.
        if (!parts.matches()
                || parts.group("time") == null && (parts.group("day") == null || parts.group("zone") != null)) {
            throw new DateTimeException("not a time");
        }
        String zoneName = parts.group("zone");
        ZoneId zone = zoneName == null ? required(now).getZone() : ZoneId.of(zoneName.toUpperCase(Locale.ROOT));
        LocalDateTime local = day(parts.group("day"), now, zone).atTime(timeOfDay(parts.group("time")));
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw new IllegalArgumentException("'" + text + "' is ambiguous, because the clocks in " + zone
                    + " were changed then: add an offset such as +01:00");
        }
        return local.toInstant(offsets.get(0));
    }

    private static ZonedDateTime required(@Nullable ZonedDateTime now) {
        return Optional.ofNullable(now).orElseThrow(() -> new DateTimeException("the date or the zone is missing"));
    }

    private static LocalDate day(@Nullable String text, @Nullable ZonedDateTime now, ZoneId zone) {
        if (text != null && Character.isDigit(text.charAt(0))) {
            return LocalDate.parse(text);
        }
        return required(now).withZoneSameInstant(zone).toLocalDate().minusDays("yesterday".equals(text) ? 1 : 0);
    }

    private static LocalTime timeOfDay(@Nullable String text) {
        return text == null
                ? LocalTime.MIDNIGHT
                : LocalTime.parse((text.indexOf(':') == 1 ? "0" : "") + text.replace(',', '.'));
    }

    private Timestamps() {}
}
