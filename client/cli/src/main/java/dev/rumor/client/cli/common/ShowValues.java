package dev.rumor.client.cli.common;

import dev.rumor.client.text.HiddenValues;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Keeps values out of logs. Each command whose differences or errors can contain a value has this option, and
/// [CommandLineSetup] applies it to the errors.
@NullMarked
public final class ShowValues {

    private static final String NAME = "--show-values";

    private ShowValues() {}

    public static OptionSpec option() {
        return OptionSpec.builder(NAME)
                .type(boolean.class)
                .initialValue(false)
                .description("Print values, and details that can quote them, also without a terminal.")
                .build();
    }

    public static HiddenValues hidden(CommandSpec command, Stdio stdio) {
        OptionSpec option = command.findOption(NAME);
        boolean shows = option == null || Boolean.TRUE.equals(option.getValue()) || stdio.printsOnlyToPerson();
        return shows ? HiddenValues.NONE : HiddenValues.ALL;
    }
}
