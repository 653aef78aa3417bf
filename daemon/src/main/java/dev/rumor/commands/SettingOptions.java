package dev.rumor.commands;

import dev.rumor.node.NodeSettings;
import dev.rumor.program.SettingArguments;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Offers settings as options of a command. Picocli passes the values as text, and [Setting] validates them.
final class SettingOptions {

    private SettingOptions() {}

    /// A command with an option for each of these settings.
    static CommandLine commandLine(Object command, Collection<Setting<?>> settings) {
        return commandLine(command, settings, Map.of());
    }

    private static CommandLine commandLine(
            Object command, Collection<Setting<?>> settings, Map<Setting<?>, String> defaults) {
        CommandSpec spec = CommandSpec.forAnnotatedObject(command);
        for (Setting<?> each : settings) {
            String help = defaults.containsKey(each)
                    ? each.withComputedDefault(defaults.get(each)).help()
                    : each.help();
            spec.addOption(option(each, help));
        }
        return new CommandLine(spec);
    }

    /// A command that also reads these settings from the environment and a file.
    static CommandLine configurableCommandLine(Object command, Collection<Setting<?>> settings) {
        return configurableCommandLine(command, settings, Map.of());
    }

    /// @param defaults the descriptions of the defaults that this command computes differently
    static CommandLine configurableCommandLine(
            Object command, Collection<Setting<?>> settings, Map<Setting<?>, String> defaults) {
        return withFile(
                commandLine(command, settings, defaults),
                "A properties file with these options, without the dashes, as in fanout=3.");
    }

    /// A command with the settings that choose the data directory of an existing node.
    static CommandLine dataDirectoryCommandLine(Object command) {
        CommandSpec spec = CommandSpec.forAnnotatedObject(command)
                .addOption(option(NodeSettings.DATA_DIR, "The data directory. Default: that of 'rumor daemon'."))
                .addOption(option(NodeSettings.NAME, "Name of the node, for the default of --data-dir."))
                .addOption(option(NodeSettings.CLUSTER, "Name of the cluster, for the default of --data-dir."));
        return withFile(new CommandLine(spec), "The properties file of the daemon.");
    }

    private static CommandLine withFile(CommandLine line, String description) {
        line.getCommandSpec()
                .addOption(OptionSpec.builder(SettingArguments.FILE)
                        .type(String.class)
                        .paramLabel("FILE")
                        .description(description)
                        .build());
        return line;
    }

    private static OptionSpec option(Setting<?> setting, String help) {
        OptionSpec.Builder option = OptionSpec.builder(setting.option())
                .userObject(setting)
                // Picocli uses the description as a format string.
                .description(help.replace("%", "%%"));
        if (setting.isFlag()) {
            return option.type(boolean.class).build();
        }
        option.paramLabel(setting.placeholder()).arity("1");
        return setting.isList()
                ? option.type(List.class).auxiliaryTypes(String.class).build()
                : option.type(String.class).build();
    }

    /// The error for an invalid command line.
    ///
    /// The return type is not [ParameterException], because the JVM would load picocli to verify each class that
    /// throws the result. That takes longer than the start of a node under Maelstrom.
    static RuntimeException usageError(CommandSpec spec, String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /// The settings on the command line.
    static Map<Setting<?>, String> values(ParseResult command) {
        Map<Setting<?>, String> values = new HashMap<>();
        for (OptionSpec each : command.matchedOptions()) {
            if (each.userObject() instanceof Setting<?> setting) {
                values.put(
                        setting,
                        setting.isList()
                                ? String.join(",", each.<List<String>>getValue())
                                : each.getValue().toString());
            }
        }
        return values;
    }

    /// The settings on the command line, without the environment and a file.
    static ConfigSources sources(CommandSpec spec) {
        Map<Setting<?>, String> values = values(spec.commandLine().getParseResult());
        return new ConfigSources(values.keySet()).addOptions(values);
    }

    /// The settings and the file on the command line.
    static SettingArguments arguments(CommandSpec spec) {
        ParseResult command = spec.commandLine().getParseResult();
        return new SettingArguments(
                values(command), Optional.ofNullable(command.<String>matchedOptionValue(SettingArguments.FILE, null)));
    }
}
