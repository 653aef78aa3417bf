package dev.rumor.simulation.script;

import dev.rumor.simulation.time.Delay;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts the arguments of actions to text and back, without rounding.
public final class Values {

    private Values() {}

    public static String format(Object value) {
        return switch (value) {
            case Duration time -> formatNanos(time.toNanos());
            case Double number -> BigDecimal.valueOf(number).toPlainString();
            case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
            case Collection<?> all -> all.stream().map(Values::format).collect(Collectors.joining(","));
            case Delay.Constant(long nanos) -> formatNanos(nanos);
            case Delay.Uniform(long min, long max) -> "uniform:" + formatNanos(min) + ":" + formatNanos(max);
            case Delay.Exponential(long min, long mean) -> "exponential:" + formatNanos(min) + ":" + formatNanos(mean);
            case Delay.Pareto(long min, double shape) -> "pareto:" + formatNanos(min) + ":" + shape;
            default -> value.toString();
        };
    }

    private static String formatNanos(long nanos) {
        return nanos % 1_000_000_000 == 0
                ? nanos / 1_000_000_000 + "s"
                : BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString() + "ms";
    }

    /// An action leaves out empty arguments.
    public static String flag(String name, boolean isSet) {
        return isSet ? name : "";
    }

    /// @param value null to leave the option out
    public static String option(String name, Object value) {
        return value == null ? "" : name + "=" + format(value);
    }

    public static Duration time(String text) {
        boolean isMillis = text.endsWith("ms");
        BigDecimal number = new BigDecimal(text.substring(0, text.length() - (isMillis ? 2 : 1)));
        return Duration.ofNanos(number.movePointRight(isMillis ? 6 : 9).longValueExact());
    }

    public static Delay delay(String text) {
        String[] parts = text.split(":");
        return switch (parts[0]) {
            case "uniform" -> Delay.uniform(time(parts[1]), time(parts[2]));
            case "exponential" -> Delay.exponential(time(parts[1]), time(parts[2]));
            case "pareto" -> Delay.pareto(time(parts[1]), Double.parseDouble(parts[2]));
            default -> Delay.constant(time(text));
        };
    }

    /// The host `n1` has the number 0.
    public static int host(String name) {
        return Integer.parseInt(name.substring(1)) - 1;
    }

    public static String hostName(int number) {
        return "n" + (number + 1);
    }

    public static List<String> list(String text) {
        return List.of(text.split(","));
    }

    public static <T extends Enum<T>> T constant(T[] all, String text) {
        return Stream.of(all)
                .filter(each -> format(each).equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown word '" + text + "'; use one of " + format(List.of(all))));
    }
}
