package dev.rumor.client.cli.common;

import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.KeyPattern;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The option of the commands that print differences or rollouts. [CommandLineSetup] applies it to their errors.
@NullMarked
public final class HideOption {

    private static final String NAME = "--hide-values";

    private final PatternOption option =
            PatternOption.of(NAME, "Print neither the values of these keys nor details that can quote them.");

    public OptionSpec spec() {
        return option.spec();
    }

    public HiddenValues values() {
        return new HiddenValues(option.patterns());
    }

    static HiddenValues valuesOf(CommandSpec command) {
        OptionSpec spec = command.findOption(NAME);
        return spec == null ? HiddenValues.NONE : new HiddenValues(new PatternOption(spec).patterns());
    }

    /// Refuses the name of a file or a directory in place of a key, which would hide nothing.
    ///
    /// @param keys those of the input, with their prefix
    public void check(String prefix, List<String> keys) {
        for (String text : option.patterns()) {
            KeyPattern pattern = KeyPattern.parse(text);
            if (keys.stream().anyMatch(pattern::matches)) {
                continue;
            }
            if (keys.stream().anyMatch(KeyPattern.parse(text + "/")::matches)) {
                throw option.invalid("'" + text + "' matches no key; for the keys below it, use '" + text + "/'");
            }
            if (!pattern.prefix().startsWith(prefix) && !prefix.startsWith(pattern.prefix())) {
                throw option.invalid("'" + text + "' matches no key; begin the pattern with " + prefix + " or *");
            }
        }
    }
}
