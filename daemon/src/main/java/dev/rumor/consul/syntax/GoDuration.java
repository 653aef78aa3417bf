package dev.rumor.consul.syntax;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and prints durations in the format of Go, for example `1m30s` or `0.5s`.
public final class GoDuration {

    private static final int MAX_LENGTH = 64;
    private static final Pattern PART = Pattern.compile("([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(ns|[uµμ]s|ms|s|m|h)");

    private GoDuration() {}

    /// Empty if the text is malformed or out of range. The result can be negative.
    public static Optional<Duration> parse(String text) {
        String parts = text.startsWith("-") || text.startsWith("+") ? text.substring(1) : text;
        if (parts.equals("0")) {
            return Optional.of(Duration.ZERO);
        } else if (parts.isEmpty() || parts.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        BigDecimal nanos = BigDecimal.ZERO;
        Matcher part = PART.matcher(parts);
        for (int start = 0; start < parts.length(); start = part.end()) {
            if (!part.region(start, parts.length()).lookingAt()) {
                return Optional.empty();
            }
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(nanosOf(part.group(2)))));
        }
        return nanos.toBigInteger().bitLength() < Long.SIZE
                ? Optional.of(Duration.ofNanos(text.startsWith("-") ? -nanos.longValue() : nanos.longValue()))
                : Optional.empty();
    }

    /// @param value positive
    public static String format(Duration value) {
        if (value.toSeconds() == 0) {
            return decimal(value.toNanos(), 6) + "ms";
        }
        return (value.toHours() > 0 ? value.toHours() + "h" : "")
                + (value.toMinutes() > 0 ? value.toMinutesPart() + "m" : "")
                + decimal(value.minusMinutes(value.toMinutes()).toNanos(), 9) + "s";
    }

    private static String decimal(long digits, int scale) {
        return BigDecimal.valueOf(digits, scale).stripTrailingZeros().toPlainString();
    }

    private static long nanosOf(String unit) {
        return switch (unit) {
            case "h" -> TimeUnit.HOURS.toNanos(1);
            case "m" -> TimeUnit.MINUTES.toNanos(1);
            case "s" -> TimeUnit.SECONDS.toNanos(1);
            case "ms" -> TimeUnit.MILLISECONDS.toNanos(1);
            case "ns" -> 1;
            default -> TimeUnit.MICROSECONDS.toNanos(1);
        };
    }
}
