package dev.rumor.settings;

import dev.rumor.client.Address;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.UserText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The definition of a setting. The option in `--help`, the environment variable, the key in a file, the
/// validation, the error message and the row in `docs/reference/configuration.md` are generated from it.
///
/// The definitions are created at each start of the program, so they store ranges and defaults as text and parse
/// them only when the setting is read.
public final class Setting<T> {

    static final String PREFIX = "RUMOR_";

    private final String name;
    private final String placeholder;
    private final String range;
    private final Function<String, T> parser;
    private final String description;
    /// Null if there is no default, or if it must be computed.
    private final String defaultValue;

    private final String defaultDescription;

    private Setting(
            String name,
            String placeholder,
            String range,
            Function<String, T> parser,
            String description,
            String defaultValue,
            String defaultDescription) {
        this.name = name;
        this.placeholder = placeholder;
        this.range = range;
        this.parser = parser;
        this.description = description;
        this.defaultValue = defaultValue;
        this.defaultDescription = defaultDescription;
    }

    /// A setting of any type, without a default.
    ///
    /// @param name as in a file, for example `gossip-interval`
    /// @param placeholder the name of the value in the help text; `FILE` or `DIR` for a path
    /// @param range the valid values in words; empty if the description explains them
    /// @param parser throws [IllegalArgumentException] with a sentence for the user if the text is not valid
    /// @param description one or more complete sentences
    public static <T> Setting<T> of(
            String name, String placeholder, String range, Function<String, T> parser, String description) {
        return new Setting<>(name, placeholder, range, parser, description, null, "none");
    }

    public static Setting<Integer> number(String name, int min, int max, int defaultValue, String description) {
        return number(name, min, max, description).withDefault(String.valueOf(defaultValue));
    }

    /// A number without a default.
    public static Setting<Integer> number(String name, int min, int max, String description) {
        String range = min + " to " + max;
        return of(name, "NUMBER", range, text -> parseNumber(text, min, max, range), description);
    }

    private static int parseNumber(String text, int min, int max, String range) {
        if (text.matches("[0-9]{1,9}")) {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        }
        throw outOfRange(text, range);
    }

    public static Setting<Duration> duration(
            String name, String min, String max, String defaultValue, String description) {
        String range = min + " to " + max;
        return of(name, "DURATION", range, text -> parseDuration(text, min, max, range), description)
                .withDefault(defaultValue);
    }

    /// A duration that can also be 0.
    public static Setting<Duration> durationOrZero(
            String name, String min, String max, String defaultValue, String description) {
        String range = "0, or " + min + " to " + max;
        Function<String, Duration> parser = text -> isZero(text) ? Duration.ZERO : parseDuration(text, min, max, range);
        return of(name, "DURATION", range, parser, description).withDefault(defaultValue);
    }

    private static boolean isZero(String text) {
        return text.equals("0") || Quantity.parseDuration(text).equals(Optional.of(Duration.ZERO));
    }

    private static Duration parseDuration(String text, String min, String max, String range) {
        return Quantity.parseDuration(text)
                .filter(time -> time.compareTo(Quantity.parseDuration(min).orElseThrow()) >= 0)
                .filter(time -> time.compareTo(Quantity.parseDuration(max).orElseThrow()) <= 0)
                .orElseThrow(() -> outOfRange(text, range + ", in ms, s, m, h or d"));
    }

    /// A number of bytes.
    public static Setting<Long> size(String name, String min, String max, String defaultValue, String description) {
        return size(name, min, max, description).withDefault(defaultValue);
    }

    /// A number of bytes, without a default.
    public static Setting<Long> size(String name, String min, String max, String description) {
        String range = min + " to " + max;
        return of(name, "SIZE", range, text -> parseSize(text, min, max, range), description);
    }

    private static long parseSize(String text, String min, String max, String range) {
        return Quantity.parseBytes(text)
                .filter(bytes -> bytes >= Quantity.parseBytes(min).orElseThrow())
                .filter(bytes -> bytes <= Quantity.parseBytes(max).orElseThrow())
                .orElseThrow(() -> outOfRange(text, range + ", in B, KiB, MiB, GiB or TiB"));
    }

    /// One of several values, which are written in lower case.
    public static <T> Setting<T> choice(
            String name, String placeholder, List<T> values, T defaultValue, String description) {
        return choice(name, placeholder, values, description).withDefault(word(defaultValue));
    }

    /// One of several values, without a default.
    public static <T> Setting<T> choice(String name, String placeholder, List<T> values, String description) {
        List<String> words = values.stream().map(Setting::word).toList();
        String range = String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
        Function<String, T> parser = text -> {
            int index = words.indexOf(text.toLowerCase(Locale.ROOT));
            if (index < 0) {
                throw outOfRange(text, range);
            }
            return values.get(index);
        };
        return of(name, placeholder, range, parser, description);
    }

    private static String word(Object value) {
        return value.toString().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// An option without a value on the command line; `true` or `false` elsewhere.
    public static Setting<Boolean> flag(String name, String description) {
        Function<String, Boolean> parser = text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            default -> throw outOfRange(text, "true or false");
        };
        return of(name, "", "true or false", parser, description).withDefault("false");
    }

    /// @param defaultPort used if the value is only a host
    public static Setting<Address> address(String name, int defaultPort, String description) {
        return of(name, "HOST[:PORT]", "", text -> Address.parse(text, defaultPort), description);
    }

    /// The parts of a list that is separated by commas.
    public static Stream<String> split(String text) {
        return UserText.list(text);
    }

    /// The error for a value that is not valid.
    ///
    /// @param range the valid values in words
    public static IllegalArgumentException outOfRange(String text, String range) {
        return new IllegalArgumentException("must be " + range + ", not '" + text + "'");
    }

    /// @param value as a user writes it
    public Setting<T> withDefault(String value) {
        String text = value.isEmpty() ? "none" : value;
        return new Setting<>(name, placeholder, range, parser, description, value, text);
    }

    /// For a default that depends on other settings or on the host. The code that reads the setting computes it.
    public Setting<T> withComputedDefault(String text) {
        return new Setting<>(name, placeholder, range, parser, description, null, text);
    }

    public String name() {
        return name;
    }

    /// The option on the command line.
    public String option() {
        return "--" + name;
    }

    /// The environment variable.
    public String variable() {
        return PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /// The name of the value in the help text.
    public String placeholder() {
        return placeholder;
    }

    public boolean isFlag() {
        return placeholder.isEmpty();
    }

    /// Whether the setting has several values, which are separated by commas. Its option can be repeated.
    public boolean isList() {
        return placeholder.endsWith("...]");
    }

    public String description() {
        return description;
    }

    /// The valid values in words; empty if the description explains them.
    public String range() {
        return range;
    }

    /// The default in words.
    public String defaultDescription() {
        return defaultDescription;
    }

    /// The text in `--help`.
    public String help() {
        return isFlag()
                ? description
                : Stream.of(
                                description,
                                range.isEmpty() ? "" : "Values: " + range + ".",
                                "Default: " + defaultDescription + ".")
                        .filter(each -> !each.isEmpty())
                        .collect(Collectors.joining(" "));
    }

    /// @throws IllegalArgumentException with a sentence for the user if the text is not valid
    public T parse(String text) {
        return parser.apply(isPath() ? UserText.path(text.strip()).toString() : UserText.value(text));
    }

    /// Removes a comment from a value in a file or in the environment.
    String withoutComment(String text) {
        return isPath() ? UserText.pathWithoutComment(text) : UserText.withoutComment(text);
    }

    private boolean isPath() {
        return placeholder.equals("FILE") || placeholder.equals("DIR");
    }

    /// The default in the form of user input. Empty for a setting without a default or with a computed one.
    String defaultText() {
        return defaultValue == null ? "" : defaultValue;
    }

    Optional<T> defaultValue() {
        return Optional.ofNullable(defaultValue).map(this::parse);
    }

    @Override
    public String toString() {
        return name;
    }
}
