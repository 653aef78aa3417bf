package dev.rumor.client.cli.common;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.TypeConversionException;

/// Defines a command and its options for picocli.
///
/// The commands do not use the annotations of picocli. For annotations, Java generates classes at run time,
/// which takes longer than the rest of a client command.
public final class CommandBuilder {

    private final CommandSpec spec;

    public CommandBuilder(String name, Callable<Integer> command, String... description) {
        spec = CommandSpec.wrapWithoutInspection(command).name(name);
        spec.usageMessage().sortOptions(false).description(description);
    }

    /// Adds an option without a value.
    public CommandBuilder flag(String name, String description, Consumer<Boolean> field) {
        spec.addOption(OptionSpec.builder(name)
                .type(boolean.class)
                .description(description)
                .hasInitialValue(false)
                .setter(new FieldSetter<>(field))
                .build());
        return this;
    }

    public CommandBuilder option(OptionSpec option) {
        spec.addOption(option);
        return this;
    }

    /// Adds an option with a value.
    ///
    /// @param parse throws an [IllegalArgumentException] with a message for the user if the value is invalid
    public <T> CommandBuilder option(OptionSpec.Builder option, Function<String, T> parse, Consumer<T> field) {
        return option(option.type(Object.class)
                .converters(new Converter<>(parse))
                .hasInitialValue(false)
                .setter(new FieldSetter<>(field))
                .build());
    }

    /// Adds an option whose value is any text.
    public CommandBuilder option(OptionSpec.Builder option, Consumer<String> field) {
        return option(option, text -> text, field);
    }

    /// Defines an option that can be repeated. [#values] returns its texts.
    public static OptionSpec repeatable(String name, String label, String description) {
        return named(name, label, description + " Can be repeated.")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .build();
    }

    public static List<String> values(OptionSpec repeatable) {
        List<String> values = repeatable.getValue();
        return values == null ? List.of() : values;
    }

    public static OptionSpec.Builder named(String name, String label, String description) {
        return OptionSpec.builder(name).paramLabel(label).description(description);
    }

    public static PositionalParamSpec.Builder positional(
            int index, String label, boolean isRequired, String description) {
        return PositionalParamSpec.builder()
                .index(String.valueOf(index))
                .arity(isRequired ? "1" : "0..1")
                .required(isRequired)
                .paramLabel(label)
                .description(description);
    }

    /// Adds an argument without a name.
    ///
    /// @param parse as for [#option]
    public <T> CommandBuilder parameter(
            PositionalParamSpec.Builder parameter, Function<String, T> parse, Consumer<T> field) {
        spec.addPositional(parameter
                .type(Object.class)
                .converters(new Converter<>(parse))
                .hasInitialValue(false)
                .setter(new FieldSetter<>(field))
                .build());
        return this;
    }

    /// Adds an argument that is any text.
    public CommandBuilder parameter(PositionalParamSpec.Builder parameter, Consumer<String> field) {
        return parameter(parameter, text -> text, field);
    }

    public CommandSpec spec() {
        return spec;
    }

    // The following classes are not lambdas, because the start-up cache cannot contain lambdas that implement an
    // interface of picocli. Java would need longer to generate such a lambda than to load a class.

    public record Converter<T>(Function<String, T> parse) implements ITypeConverter<T> {
        @Override
        public T convert(String text) {
            try {
                return parse.apply(text);
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage());
            }
        }
    }

    private record FieldSetter<T>(Consumer<T> field) implements ISetter {
        @Override
        @SuppressWarnings("unchecked")
        public <V> V set(V value) {
            field.accept((T) value);
            return null;
        }
    }
}
