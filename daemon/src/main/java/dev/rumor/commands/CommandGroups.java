package dev.rumor.commands;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The list of commands in `rumor help`: grouped by task, in the order of the manual.
@NullMarked
final class CommandGroups implements IHelpSectionRenderer {

    private static final int NAME_WIDTH = 14;

    static void install(CommandLine rumor) {
        rumor.getCommandSpec().usageMessage().commandListHeading("");
        rumor.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, new CommandGroups());
    }

    @Override
    public String render(Help help) {
        return group(help, "Start", "cluster daemon status")
                + group(help, "Send and receive", "broadcast purge tail read consumers")
                + group(help, "Use keys", "set get list delete watch")
                + group(help, "Go to production", "init access doctor")
                + group(help, "Configure programs", "apply deploy rollout usage schema history revert import export")
                + group(help, "Find services", "service consul")
                + group(help, "Operate", "members leave evict backup restore data secret token authority")
                + group(help, "Measure", "simulate bench maelstrom")
                + group(help, "Get help", "help version completion");
    }

    /// Picocli's own list would give each group another column width.
    private static String group(Help help, String task, String names) {
        TextTable table = TextTable.forColumns(
                help.colorScheme(),
                new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
                new Column(help.commandSpec().usageMessage().width() - NAME_WIDTH, 0, Column.Overflow.WRAP));
        for (String name : names.split(" ")) {
            Help command = help.subcommands().get(name);
            if (command != null) {
                UsageMessageSpec usage = command.commandSpec().usageMessage();
                String summary = usage.header().length > 0 ? usage.header()[0] : usage.description()[0];
                table.addRowValues(name, summary.replace("%n", ""));
            }
        }
        return help.createHeading("%n" + task + ":%n") + table;
    }
}
