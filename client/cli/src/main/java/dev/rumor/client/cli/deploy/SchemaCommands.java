package dev.rumor.client.cli.deploy;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.RumorClient;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CommandGroup;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.MissingReceipts;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.ShowValues;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.cli.common.WaitOptions;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.cli.formats.ValueArgument;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.json.SchemaJson;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.ShortList;
import dev.rumor.client.text.TerminalText;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The subcommands of `rumor schema`. Each of them has an instance of its own.
@NullMarked
public final class SchemaCommands {

    private static final String[] SET_DESCRIPTION = {
        "Set the rule for the keys that match a pattern.",
        "",
        "The nodes then refuse to write a value that breaks the rule. Existing values remain, and the command lists "
                + "those that break it. The command needs the right admin.",
        ""
    };

    private final Stdio stdio;
    private final NodeOptions node = new NodeOptions();
    private final WaitOptions waitOptions = new WaitOptions();
    private CommandSpec spec = CommandSpec.create();
    private String pattern = "";
    private String format = "";
    private @Nullable File schemaFile;
    private boolean json;

    private SchemaCommands(Stdio stdio) {
        this.stdio = stdio;
    }

    public static CommandSpec spec(Stdio stdio) {
        List<CommandSpec> commands = List.of(
                new SchemaCommands(stdio).defineSet(),
                new SchemaCommands(stdio).defineList(),
                new SchemaCommands(stdio).defineDelete());
        return CommandGroup.of("schema", commands, "Manage the rules that refuse invalid values.");
    }

    private CommandSpec defineSet() {
        return defineWrite(new CommandBuilder("set", this::set, SET_DESCRIPTION)
                .option(
                        named("--format", "FORMAT", "The syntax: " + String.join(", ", SchemaRule.FORMATS) + "."),
                        SchemaCommands::parseFormat,
                        text -> format = text)
                .option(
                        named("--json-schema", "FILE", "A JSON Schema without remote references."),
                        File::new,
                        file -> schemaFile = file)
                .option(ShowValues.option()));
    }

    private CommandSpec defineList() {
        return define(new CommandBuilder("list", this::list, "List the rules. --json includes the schemas."));
    }

    private CommandSpec defineDelete() {
        return defineWrite(new CommandBuilder("delete", this::delete, "Delete the rule with exactly this pattern."));
    }

    private CommandSpec defineWrite(CommandBuilder command) {
        String help = "A key, or a prefix that ends with /. A * matches any characters, as in 'apps/*.json'.";
        command.parameter(positional(0, "PATTERN", true, help), text -> pattern = text);
        return define(waitOptions.addTo(command));
    }

    private CommandSpec define(CommandBuilder command) {
        spec = node.addTo(command.flag("--json", "Print JSON.", on -> json = on));
        return spec;
    }

    private static String parseFormat(String text) {
        String name = text.toLowerCase(Locale.ROOT);
        if (!SchemaRule.FORMATS.contains(name)) {
            throw new IllegalArgumentException(
                    "must be one of " + String.join(", ", SchemaRule.FORMATS) + ", not '" + text + "'");
        }
        return name;
    }

    private int set() throws IOException {
        if (format.isEmpty() == (schemaFile == null)) {
            throw new ParameterException(spec.commandLine(), "set needs either --format or --json-schema");
        }
        Wait wait = waitOptions.toWait(spec);
        SchemaRule rule = schemaFile == null
                ? SchemaRule.ofFormat(pattern, format)
                : SchemaRule.ofJsonSchema(pattern, ValueArgument.readText(schemaFile));
        try (RumorClient client = node.connect()) {
            SchemaReport report = client.setSchema(rule, "", wait);
            HiddenValues hidden = ShowValues.hidden(spec, stdio);
            if (json) {
                stdio.out().println(SchemaJson.report(report, !wait.isLocal(), hidden));
            } else {
                describe(report, hidden).forEach(line -> stdio.out().println(TerminalText.escape(line)));
            }
            stdio.out().flush();
            return MissingReceipts.report(report.acknowledgement(), wait, stdio);
        }
    }

    private List<String> describe(SchemaReport report, HiddenValues hidden) {
        List<String> lines = new ArrayList<>();
        lines.add("set the rule for " + pattern + "; checked " + KeyWording.count(report.checked()) + ", "
                + Quantity.number(report.invalid()) + " invalid");
        report.violations()
                .forEach(each -> lines.add("  " + each.key() + ": " + hidden.problem(each.key(), each.problem())));
        if (report.invalid() > report.violations().size()) {
            lines.add(
                    " " + ShortList.more(report.invalid() - report.violations().size()));
        }
        if (report.unchecked() > 0) {
            lines.add("not checked within the time limit: " + KeyWording.count(report.unchecked()));
        }
        return lines;
    }

    private int list() {
        try (RumorClient client = node.connect()) {
            List<SchemaRule> rules = client.schemas();
            if (json) {
                stdio.out()
                        .println(JsonObject.array(
                                rules.stream().map(SchemaJson::rule).toList()));
            } else {
                Table table = new Table().row("PATTERN", "FORMAT");
                rules.forEach(rule -> table.row(rule.pattern(), rule.format()));
                table.print(stdio.out());
            }
        }
        stdio.out().flush();
        return ExitCode.DONE.number();
    }

    private int delete() {
        Wait wait = waitOptions.toWait(spec);
        try (RumorClient client = node.connect()) {
            Optional<Acknowledgement> result = client.deleteSchema(pattern, "", wait);
            if (result.isEmpty()) {
                stdio.printError("no rule has the pattern " + pattern + "; see 'rumor schema list'");
                return ExitCode.NOT_FOUND.number();
            }
            stdio.out()
                    .println(
                            json
                                    ? JsonFormat.acknowledgement(result.get(), 0, !wait.isLocal())
                                    : TerminalText.escape("deleted the rule for " + pattern));
            stdio.out().flush();
            return MissingReceipts.report(result.get(), wait, stdio);
        }
    }
}
