package dev.rumor.client.cli.common;

import dev.rumor.client.text.Suggestion;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Converts the exceptions of picocli to messages that name the invalid argument and the valid choices.
final class UsageError {

    static String message(ParameterException error) {
        CommandLine command = error.getCommandLine();
        ArgSpec argument = error.getArgSpec();
        if (error instanceof UnmatchedArgumentException unmatched) {
            return unmatched(command, unmatched.getUnmatched().get(0));
        } else if (error instanceof MissingParameterException missing) {
            ArgSpec required = missing.getMissing().get(0);
            return required.isOption()
                    ? name(required) + " needs a value: " + required.paramLabel()
                    : command.getCommandName() + " needs " + required.paramLabel();
        } else if (error instanceof OverwrittenOptionException repeated) {
            return name(repeated.getOverwritten()) + " is given more than once";
        } else if (argument != null && argument.arity().max() == 0) {
            return name(argument) + " takes no value";
        } else if (argument != null && error.getCause() instanceof TypeConversionException invalid) {
            return name(argument) + ": " + invalid.getMessage();
        } else if (command.getSubcommands().containsKey("help") && error.getValue() != null) {
            return unknownCommand(error.getValue(), command);
        }
        return error.getMessage();
    }

    private static String unmatched(CommandLine command, String word) {
        String name = command.getCommandName();
        String parameters = command.getCommandSpec().positionalParameters().stream()
                .map(ArgSpec::paramLabel)
                .collect(Collectors.joining(" and one "));
        boolean takesText = parameters.equals("TEXT");
        if (word.startsWith("-")) {
            List<String> options = command.getCommandSpec().optionsMap().entrySet().stream()
                    .filter(each -> !each.getValue().hidden())
                    .map(Map.Entry::getKey)
                    .toList();
            String suggestion = Suggestion.of(word, options);
            String hint = takesText ? ": put -- before a text that starts with a dash" : "";
            return name + " has no option " + word + (suggestion.isEmpty() ? hint : suggestion);
        } else if (!command.getSubcommands().isEmpty()) {
            return unknownCommand(word, command);
        } else if (parameters.isEmpty()) {
            return "unexpected argument '" + word + "': " + name + " takes only options";
        }
        String quotes = takesText || parameters.endsWith("VALUE") ? "; put text with spaces in quotes" : "";
        return "unexpected argument '" + word + "': " + name + " takes only one " + parameters + quotes;
    }

    private static String unknownCommand(String word, CommandLine command) {
        List<String> commands = command.getSubcommands().entrySet().stream()
                .filter(each -> !each.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey)
                .toList();
        String suggestion = Suggestion.of(word, commands);
        return "unknown command '" + word + "'"
                + (suggestion.isEmpty() ? ": the commands are " + String.join(", ", commands) : suggestion);
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private UsageError() {}
}
