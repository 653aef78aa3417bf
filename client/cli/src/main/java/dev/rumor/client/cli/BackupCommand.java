package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.shared.BackupContent;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

@NullMarked
public final class BackupCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Save the keys, their history and the rollouts of a running node in a file.",
        "",
        "The file contains the keys of one moment, and exists only when it is complete. It is not encrypted, and only "
                + "you can read it. The command prints its SHA-256 like sha256sum, and needs the right admin. "
                + "'rumor restore' reads the file. Broadcasts and services are not in it.",
        "",
        "With --json, the object has the keys node, time, keys, history_entries, rollouts, bytes, sha256, and "
                + "out_of_contact_ms if the node has no connection to another member.",
        ""
    };

    private Path file = Path.of("");
    private boolean force;
    private boolean json;

    public BackupCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("backup", this, DESCRIPTION)
                .parameter(
                        positional(0, "FILE", true, "The file to create, or - for standard output."),
                        BackupText::parseFile,
                        path -> file = path)
                .flag("--force", "Replace an existing file, when the new backup is complete.", on -> force = on)
                .flag("--json", "Print JSON.", on -> json = on);
    }

    @Override
    public Integer call() {
        return file.equals(BackupContent.STREAM) ? saveToOutput() : saveToFile();
    }

    /// Unlike other commands, this one fails if the reader closes the pipe, because a part of a backup is useless.
    private int saveToOutput() {
        if (json || stdio.printsToTerminal()) {
            return stdio.printUsageError(
                    "rumor backup",
                    json
                            ? "--json needs a file, because the backup uses standard output"
                            : "standard output is a terminal; redirect it, and omit -t in docker and kubectl");
        }
        stdio.makeOutputPrivate();
        BackupSummary backup;
        try {
            backup = download(stdio.rawOut());
            stdio.rawOut().flush();
        } catch (IOException e) {
            throw RumorException.failed("cannot write to standard output: " + reason(e));
        }
        stdio.printError("saved " + BackupText.content(backup) + " of " + BackupText.source(backup) + ", SHA-256 "
                + backup.sha256());
        BackupText.warnIfOutOfContact(backup, stdio);
        return ExitCode.DONE.number();
    }

    private int saveToFile() {
        BackupSummary backup;
        try {
            backup = save();
        } catch (IOException e) {
            throw RumorException.failed("cannot write " + file + ": " + reason(e));
        }
        if (json) {
            stdio.out().println(BackupText.json(backup));
            stdio.out().flush();
        } else {
            BackupText.printChecksum(backup, file, stdio);
            stdio.printError("saved " + BackupText.content(backup) + " of " + BackupText.source(backup));
        }
        BackupText.warnIfOutOfContact(backup, stdio);
        return ExitCode.DONE.number();
    }

    private static String reason(IOException failure) {
        if (failure instanceof FileAlreadyExistsException) {
            return "it exists; choose another name, or add --force";
        } else if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        return failure instanceof NoSuchFileException
                ? "its directory does not exist"
                : String.valueOf(failure.getMessage());
    }

    private BackupSummary save() throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("it is not a regular file");
            } else if (!force) {
                throw new FileAlreadyExistsException(file.toString());
            }
        }
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        // Only the owner can read a temporary file.
        Path partial = Files.createTempFile(directory, ".rumor-backup-", ".partial");
        partial.toFile().deleteOnExit(); // for Ctrl-C
        try {
            BackupSummary backup = download(partial);
            publish(partial);
            sync(directory);
            return backup;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private BackupSummary download(Path partial) throws IOException {
        try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
            BackupSummary backup = download(Channels.newOutputStream(channel));
            channel.force(true);
            return backup;
        }
    }

    private BackupSummary download(OutputStream target) throws IOException {
        try (RumorClient client = node.connect();
                Progress progress = new Progress(stdio, "entries", "saved", false)) {
            return client.backup(target, progress::advance);
        }
    }

    /// Unlike a rename, a link cannot replace a file that another process has just created.
    private void publish(Path partial) throws IOException {
        if (force) {
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            return;
        }
        try {
            Files.createLink(file, partial);
            Files.delete(partial);
        } catch (IOException | UnsupportedOperationException existsOrHasNoLinks) {
            Files.move(partial, file);
        }
    }

    private static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (AccessDeniedException notReadable) {
            // A directory that collects backups can allow only writing.
        }
    }
}
