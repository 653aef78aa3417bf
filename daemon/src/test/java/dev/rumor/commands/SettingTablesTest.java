package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.deploy.Checkout;
import dev.rumor.node.NodeSettings;
import dev.rumor.program.ProgramSettings;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import dev.rumor.settings.SettingGroup;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// Generates the tables of settings in the documentation from the definitions.
class SettingTablesTest {

    private static final String UPDATE = "updateDocs";
    private static final String CODE =
            "(?<![\\w`/-])(--[a-z-]*[a-z]|[$~A-Z_]*/([A-Za-z0-9/_.]*[A-Za-z0-9])?|[$][A-Z_]+)";

    @Test
    void thePageIsUpToDate() throws IOException {
        String name = "docs/reference/configuration.md";
        String page = Checkout.read(name);
        String current = page;
        for (SettingGroup each : ProgramSettings.GROUPS) {
            current = replaceTable(name, current, each);
        }
        if (Boolean.getBoolean(UPDATE)) {
            Files.writeString(Checkout.ROOT.resolve(name), current);
            return;
        }
        assertThat(page)
                .as(name + " is out of date. To update it, run: mvn test -pl daemon -am -Dtest=SettingTablesTest "
                        + "-Dsurefire.failIfNoSpecifiedTests=false -D" + UPDATE + "=true")
                .isEqualTo(current);
    }

    private static String replaceTable(String name, String page, SettingGroup group) {
        String begin = "<!-- settings: " + group.title() + " -->\n";
        String end = "<!-- end of settings -->";
        assertThat(page)
                .as("Add this line and '" + end + "' to " + name + " where the settings of the group belong")
                .contains(begin);
        int start = page.indexOf(begin) + begin.length();
        return page.substring(0, start) + "\n" + table(group) + "\n" + page.substring(page.indexOf(end, start));
    }

    private static String table(SettingGroup group) {
        StringBuilder table = new StringBuilder("| Option | Values | Default | Description |\n|---|---|---|---|\n");
        for (Setting<?> each : group.settings()) {
            String values = each.range().isEmpty() ? code(each.placeholder()) : each.range();
            String rest =
                    each.isFlag() ? "| | | " : "| " + values + " | " + defaultValue(each.defaultDescription()) + " | ";
            table.append("| ")
                    .append(code(each.option()))
                    .append(" ")
                    .append(rest)
                    .append(markdown(each.description()))
                    .append(" |\n");
        }
        return table.toString();
    }

    private static String defaultValue(String text) {
        return text.contains(" ") || text.equals("none") ? markdown(text) : code(text);
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    /// Marks options, variables, paths and commands as code.
    private static String markdown(String text) {
        return text.replaceAll("'(rumor [^']+)'", "`$1`").replaceAll(CODE, "`$0`");
    }

    /// A change of one definition is enough to add a setting.
    @Test
    void aSettingAppearsInTheHelpTheEnvironmentTheFileAndThePage(@TempDir Path directory) throws IOException {
        SettingGroup group = new SettingGroup("Colours");
        Setting<Integer> colours = group.add(Setting.number("colour-count", 1, 9, 3, "Number of colours."));

        CommandLine command = SettingOptions.configurableCommandLine(new Paint(), group.settings());
        assertThat(command.getUsageMessage().replaceAll("\\s+", " "))
                .contains("--colour-count=NUMBER Number of colours. Values: 1 to 9. Default: 3.");

        assertThat(new ConfigSources(group.settings())
                        .addEnvironment(Map.of("RUMOR_COLOUR_COUNT", "4"))
                        .get(colours))
                .isEqualTo(4);

        Path file = Files.writeString(directory.resolve("rumor.properties"), "colour-count=5");
        assertThat(new ConfigSources(group.settings()).addFile(file).get(colours))
                .isEqualTo(5);

        assertThat(table(group)).endsWith("| `--colour-count` | 1 to 9 | `3` | Number of colours. |\n");
    }

    @Command(name = "paint")
    private static final class Paint {}

    /// The manual refers to this help instead of a table.
    @Test
    void theHelpOfTheSimulationContainsAllItsSettings() {
        String help = SimulateCommand.commandLine(Stdio.system()).getUsageMessage();
        assertThat(SettingGroup.join(SimulateCommand.GROUPS))
                .allSatisfy(each -> assertThat(help).containsIgnoringWhitespaces(each.option(), each.description()))
                .filteredOn(each -> !each.isFlag())
                .allSatisfy(each -> assertThat(help).containsIgnoringWhitespaces(each.range()));
    }

    @Test
    void theHelpOfTheDaemonContainsAllItsSettings() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Stdio stdio = Stdio.of(new ByteArrayInputStream(new byte[0]), out, out);
        assertThat(RumorCommand.commandLine(stdio, Map.of()).execute("daemon", "--help"))
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains(ProgramSettings.DAEMON.stream().map(Setting::option).toList());
        assertThat(ProgramSettings.DAEMON).containsAll(NodeSettings.ALL);
    }
}
