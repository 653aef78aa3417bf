package dev.rumor.client.cli.common;

import dev.rumor.client.text.KeyPattern;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// An option that chooses keys, with the patterns of `rumor schema`.
@NullMarked
public record PatternOption(OptionSpec spec) {

    public static PatternOption of(String name, String purpose) {
        String help = purpose + " A pattern is a whole key, or a prefix that ends with /, and * matches any text."
                + " Commas separate patterns.";
        return new PatternOption(CommandBuilder.repeatable(name, "PATTERN", help));
    }

    /// @throws ParameterException if a pattern is invalid
    public List<String> patterns() {
        List<String> values = CommandBuilder.values(spec);
        try {
            return values.isEmpty() ? List.of() : KeyPattern.split(String.join(",", values));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.command().commandLine(), spec.longestName() + ": " + e.getMessage());
        }
    }
}
