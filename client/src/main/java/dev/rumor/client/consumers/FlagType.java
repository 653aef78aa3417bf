package dev.rumor.client.consumers;

import dev.rumor.client.text.Utf8;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The type of a default, which decides how to parse the value of its flag.
@NullMarked
enum FlagType {
    BOOLEAN(Boolean.class, "true, false, on or off"),
    INT(Integer.class, "an integer of 32 bits"),
    LONG(Long.class, "an integer of 64 bits"),
    DOUBLE(Double.class, "a finite decimal number"),
    STRING(String.class, "text in UTF-8");

    /// The parsers of Java also accept other digits, and forms such as `0x1p3` and `1d`.
    private static final String DECIMAL = "[+-]?([0-9]++(\\.[0-9]*+)?|\\.[0-9]++)([eE][+-]?[0-9]++)?";

    final String form;
    private final Class<?> type;

    FlagType(Class<?> type, String form) {
        this.type = type;
        this.form = form;
    }

    static FlagType of(String name, @Nullable Object value) {
        return Stream.of(values())
                .filter(each -> each.type.isInstance(value))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the flag '" + name + "' needs a Boolean, Integer, Long, Double or String, not "
                                + (value == null ? "null" : value.getClass().getName())));
    }

    /// Whether a value of the other type can stand for one of this type.
    boolean includes(FlagType other) {
        return other == this || other == INT && this == LONG || (other == INT || other == LONG) && this == DOUBLE;
    }

    /// Empty if the text does not have the [#form].
    Optional<?> parse(String text) {
        String word = Utf8.withoutMark(text).strip().toLowerCase(Locale.ROOT);
        Optional<String> number = Optional.of(word).filter(each -> each.matches(DECIMAL));
        try {
            return switch (this) {
                case BOOLEAN ->
                    Optional.of(word.matches("true|on")).filter(isTrue -> isTrue || word.matches("false|off"));
                case INT -> number.map(Integer::valueOf);
                case LONG -> number.map(Long::valueOf);
                case DOUBLE -> number.map(Double::valueOf).filter(Double::isFinite);
                case STRING -> Optional.of(text);
            };
        } catch (NumberFormatException noInteger) {
            return Optional.empty();
        }
    }
}
