package dev.rumor.client.wire;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The protocol sends the constants of an enum as their names in lower case.
@NullMarked
public final class Labels {

    private Labels() {}

    public static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    public static <T extends Enum<T>> Optional<T> find(T[] values, String label) {
        return Stream.of(values).filter(each -> label(each).equals(label)).findAny();
    }

    public static <T extends Enum<T>> T parseInRollout(T[] values, String label, String field) {
        return find(values, label)
                .orElseThrow(() -> new IllegalArgumentException("in a rollout, the " + field + " must be one of "
                        + Stream.of(values).map(Labels::label).collect(Collectors.joining(", "))));
    }

    /// @param unknown stands for the labels of later releases
    public static <T extends Enum<T>> T parse(String label, T unknown) {
        return find(unknown.getDeclaringClass().getEnumConstants(), label).orElse(unknown);
    }
}
