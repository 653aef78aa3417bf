package dev.rumor.client.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and formats numbers, durations and sizes for users.
public final class Quantity {

    /// The units are in lower case, because `1M` can mean a month.
    private static final Pattern DURATION_PART =
            Pattern.compile("\\G([0-9]{1,12}(?:\\.[0-9]{1,9})?)\\h*(ms|sec|s|min|m|h|d)\\h*");

    /// `1G` is not valid, because it is binary for Java and Docker, and decimal for Kubernetes.
    private static final Pattern SIZE =
            Pattern.compile("([0-9]{1,15})\\h*B?|([0-9]{1,15}(?:\\.[0-9]{1,9})?)\\h*([KMGT])(B|IB?)");

    private static final Duration MAX_TIMEOUT = Duration.ofHours(24);
    public static final int MAX_TTL_DAYS = 36_500;
    private static final List<String> SIZES = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    /// Parses a timeout such as `500ms`, from 1 ms to 24 h.
    ///
    /// @throws IllegalArgumentException if the text is not a valid timeout; the message is for users
    public static Duration parseTimeout(String text) {
        return parseDuration(text)
                .filter(time -> !time.isZero() && time.compareTo(MAX_TIMEOUT) <= 0)
                .orElseThrow(() -> new IllegalArgumentException("'" + text
                        + "' is not a duration from 1ms to 24h: use a number with ms, s, m or h, as in 500ms"));
    }

    /// Parses the time until a key is deleted, such as `30s` or `7d`.
    ///
    /// @throws IllegalArgumentException if the text is not a valid time; the message is for users
    public static Duration parseTtl(String text) {
        return parseDuration(text)
                .filter(time -> !time.isZero() && time.toDays() <= MAX_TTL_DAYS)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a duration from 1ms to "
                        + MAX_TTL_DAYS + "d: use a number with ms, s, m, h or d, as in 30s"));
    }

    /// Parses a duration such as `500ms`, `1.5s`, `5 min`, `1h30m` or `7d`; empty if the text has another format
    /// or is not a whole number of milliseconds.
    public static Optional<Duration> parseDuration(String text) {
        String value = UserText.value(text);
        Matcher part = DURATION_PART.matcher(value);
        if (part.matches() && isSmallInteger(part.group(1))) {
            return Optional.of(Duration.of(Long.parseLong(part.group(1)), unit(part.group(2))));
        }
        part.reset();
        BigDecimal millis = BigDecimal.ZERO;
        ChronoUnit last = ChronoUnit.FOREVER;
        int end = 0;
        while (part.find() && unit(part.group(2)).compareTo(last) < 0) {
            last = unit(part.group(2));
            BigDecimal factor = BigDecimal.valueOf(last.getDuration().toMillis());
            millis = millis.add(new BigDecimal(part.group(1)).multiply(factor));
            end = part.end();
        }
        return end > 0 && end == value.length() ? exact(millis).map(Duration::ofMillis) : Optional.empty();
    }

    /// Such a number fits into a `long` with each unit. It needs no [BigDecimal], which delays the start of a program
    /// because its class computes large tables. [Duration#multipliedBy] uses it too.
    private static boolean isSmallInteger(String number) {
        return number.length() <= 6 && number.indexOf('.') < 0;
    }

    private static Optional<Long> exact(BigDecimal number) {
        try {
            return Optional.of(number.longValueExact());
        } catch (ArithmeticException fractionOrTooLarge) {
            return Optional.empty();
        }
    }

    private static ChronoUnit unit(String name) {
        return switch (name) {
            case "ms" -> ChronoUnit.MILLIS;
            case "s", "sec" -> ChronoUnit.SECONDS;
            case "m", "min" -> ChronoUnit.MINUTES;
            case "h" -> ChronoUnit.HOURS;
            default -> ChronoUnit.DAYS;
        };
    }

    /// Parses a size such as `512`, `512B`, `1.5 MiB`, `4Gi` or `1GB` (decimal), and returns it in whole bytes;
    /// empty if the text has another format or the size does not fit into a `long`.
    public static Optional<Long> parseBytes(String text) {
        Matcher parts = SIZE.matcher(UserText.value(text).toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            return Optional.empty();
        }
        if (parts.group(1) != null) {
            return Optional.of(Long.parseLong(parts.group(1)));
        }
        long unit = (long) Math.pow(parts.group(4).equals("B") ? 1000 : 1024, 1 + "KMGT".indexOf(parts.group(3)));
        if (isSmallInteger(parts.group(2))) {
            return Optional.of(Long.parseLong(parts.group(2)) * unit);
        }
        return exact(new BigDecimal(parts.group(2))
                .multiply(BigDecimal.valueOf(unit))
                .setScale(0, RoundingMode.DOWN));
    }

    /// Formats a duration: `0.4 ms`, `1.5 s`, `27 min`, `36 h` or `5 d`.
    public static String format(Duration time) {
        double seconds = time.getSeconds() + time.getNano() / 1e9;
        if (seconds < 0.9995) {
            return decimal(1000 * seconds) + " ms";
        } else if (seconds < 59.5) {
            return decimal(seconds) + " s";
        } else if (seconds < 59.5 * 60) {
            return Math.round(seconds / 60) + " min";
        } else if (seconds < 47.5 * 3600) {
            return Math.round(seconds / 3600) + " h";
        }
        return number(Math.round(seconds / 86_400)) + " d";
    }

    /// Formats numbers below 10 with one decimal place, unless this digit is 0.
    private static String decimal(double count) {
        long tenths = Math.round(10 * count);
        return tenths < 100 && tenths % 10 != 0 ? tenths / 10 + "." + tenths % 10 : String.valueOf(Math.round(count));
    }

    /// Formats a size: `512 B` or `1.5 MiB`.
    public static String bytes(long count) {
        int unit = 0;
        double size = count;
        while (size >= 1024 && unit < SIZES.size() - 1) {
            size /= 1024;
            unit++;
        }
        String number = size == Math.rint(size) ? number((long) size) : String.format(Locale.ROOT, "%.1f", size);
        return number + " " + SIZES.get(unit);
    }

    /// Formats a number of records: `1 record` or `12,345 records`.
    public static String records(long count) {
        return number(count) + (count == 1 ? " record" : " records");
    }

    /// Formats a number: `12,345`.
    public static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    private Quantity() {}
}
