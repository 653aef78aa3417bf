package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.MessageOption;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.ShowValues;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.TerminalText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

@NullMarked
public final class RestoreCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Restore a file of 'rumor backup': as a new cluster, or a prefix into a running one.",
        "",
        "With --data-dir, the command needs no daemon, and creates the data directory of the first node of a new "
                + "cluster, with the keys, their history and the rollouts. The other nodes start empty, and copy the "
                + "keys. Open rollouts are aborted. The restored cluster refuses old hosts.",
        "",
        "With --prefix, it prints the differences, asks for confirmation, and writes the values of the backup like "
                + "'rumor import'. Keys that the backup lacks remain, unless you add --prune.",
        "",
        "With only --dry-run, it checks the file. A damaged file is always refused before anything changes. Values "
                + "with --while-up are never restored.",
        ""
    };

    private static final List<String> OF_PREFIX = List.of("--prune", "--force", "--yes", "--message", "--node");

    private Path file = Path.of("");
    private @Nullable Path directory;
    private @Nullable String prefix;
    private String name = "";
    private boolean dryRun;
    private boolean prune;
    private boolean force;
    private boolean yes;
    private boolean json;
    private final MessageOption message = new MessageOption();
    private final BackupContent backups;

    private RestoreCommand(Stdio stdio, BackupContent backups) {
        super(stdio);
        this.backups = backups;
    }

    public static CommandSpec spec(Stdio stdio, BackupContent backups) {
        return new RestoreCommand(stdio, backups).spec();
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("restore", this, DESCRIPTION)
                .parameter(
                        positional(0, "FILE", true, "A file of 'rumor backup', or - for standard input."),
                        BackupText::parseFile,
                        path -> file = path)
                .option(
                        named("--data-dir", "DIR", "Create this data directory. It must be new or empty."),
                        BackupText::parsePath,
                        path -> directory = path)
                .option(
                        named("--name", "NAME", "With --data-dir: the name of the node. Default: the host name."),
                        backups::nodeName,
                        text -> name = text)
                .option(
                        named("--prefix", "PREFIX", "Restore the keys that begin with this text; '' for all keys."),
                        text -> prefix = text)
                .flag("--dry-run", "Print what the command would do, and write nothing.", on -> dryRun = on)
                .flag(
                        "--prune",
                        "Delete the keys below --prefix that are not in the backup and have no lifetime.",
                        on -> prune = on)
                .flag(
                        "--force",
                        "Prune even more than half of the keys, or on a node that is out of contact.",
                        on -> force = on)
                .flag("--yes", "With --prefix: do not ask for confirmation.", on -> yes = on)
                .option(ShowValues.option())
                .flag("--json", "Print JSON.", on -> json = on);
        return message.addTo(command);
    }

    private boolean has(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    @Override
    public Integer call() throws IOException {
        require(directory == null || prefix == null, "--data-dir and --prefix cannot be combined");
        require(
                directory != null || prefix != null || dryRun,
                "restore needs --data-dir for a new cluster,"
                        + " --prefix for a running one, or --dry-run to check the file");
        require(directory != null || !has("--name"), "--name needs --data-dir");
        OF_PREFIX.forEach(option -> require(prefix != null || !has(option), option + " needs --prefix"));
        require(prune || !force, "--force needs --prune");
        require(
                !file.equals(BackupContent.STREAM) || !stdio.readsFromTerminal(),
                "standard input is a terminal; redirect a backup to it, and omit -t in docker and kubectl");
        if (prefix != null) {
            require(!prune || !prefix.isEmpty(), "--prune needs a --prefix that is not empty");
            require(yes || dryRun || stdio.isInteractive(), "not a terminal; use --yes to confirm, or --dry-run");
            PrefixRestore.Options options =
                    new PrefixRestore.Options(prefix, message.text(), dryRun, prune, force, yes, json);
            return new PrefixRestore(options, hidden(), stdio)
                    .run(backups, file, node)
                    .number();
        } else if (directory != null) {
            createDirectory(directory);
        } else {
            check();
        }
        stdio.out().flush();
        return ExitCode.DONE.number();
    }

    private void check() {
        BackupSummary backup;
        try (Progress progress = new Progress(stdio, "entries", "checked", false)) {
            backup = backups.read(file, value -> {}, progress::advance);
        }
        if (json) {
            stdio.out().println(BackupText.json(backup));
        } else {
            BackupText.printChecksum(backup, file, stdio);
            stdio.printError("the file is intact: " + BackupText.content(backup) + " of " + BackupText.source(backup));
        }
        BackupText.warnIfOutOfContact(backup, stdio);
    }

    private void createDirectory(Path path) {
        String chosen = backups.nodeName(name);
        BackupContent.Restored restored;
        try (Progress progress = new Progress(stdio, "entries", "read", false)) {
            restored = backups.restore(file, path, chosen, dryRun, progress::advance);
        }
        BackupSummary backup = restored.backup();
        // A backup without statements can lack revocations too, but a program that reads JSON expects no other text.
        if (!json || restored.statements() > 0) {
            stdio.printError("revocations after the backup are missing;"
                    + " with security, check 'rumor access list', and repeat them");
        }
        BackupText.warnIfOutOfContact(backup, stdio);
        if (json) {
            JsonObject result = BackupText.json(backup);
            if (!dryRun) {
                result.put("cluster", restored.cluster());
            }
            result.put("name", chosen)
                    .put("skipped", restored.whileUpValues())
                    .put("aborted", restored.abortedRollouts())
                    .put("statements", restored.statements());
            stdio.out().println(result);
            return;
        }
        stdio.printError((dryRun ? "would restore " : "restored ") + BackupText.content(backup) + " of "
                + BackupText.source(backup));
        if (restored.whileUpValues() > 0) {
            stdio.printError("left out " + KeyWording.count(restored.whileUpValues())
                    + " that old members had set with --while-up");
        }
        for (String id : restored.abortedRollouts()) {
            stdio.printError((dryRun ? "would abort" : "aborted") + " the open rollout " + id);
        }
        if (!dryRun) {
            stdio.printError("start this node first, with your usual settings: rumor daemon --name " + chosen
                    + " --data-dir " + TerminalText.shellWord(path.toString()));
            stdio.printError("start the other nodes with empty directories, and name this node in their --seeds");
        }
    }
}
