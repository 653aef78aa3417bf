package dev.rumor.client.cli.files;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The mode and the owner that a watcher or a job gives to its files.
@NullMarked
public final class AccessOptions {

    private record Owner(
            String text,
            @Nullable UserPrincipal user,
            @Nullable GroupPrincipal group) {}

    private int mode = FileAccess.UNSET;
    private @Nullable Owner owner;

    /// An empty text chooses nothing.
    ///
    /// @throws IllegalArgumentException with the cause
    public static AccessOptions of(String mode, String owner) {
        AccessOptions options = new AccessOptions();
        options.mode = mode.isEmpty() ? FileAccess.UNSET : parseMode(mode);
        options.owner = owner.isEmpty() ? null : parseOwner(owner);
        return options;
    }

    public CommandBuilder addTo(CommandBuilder builder) {
        return builder.option(
                        named(
                                "--mode",
                                "MODE",
                                "The permissions of the files of --write, for example 640. Default: "
                                        + "each file keeps its permissions."),
                        AccessOptions::parseMode,
                        value -> mode = value)
                .option(
                        named(
                                "--owner",
                                "USER[:GROUP]",
                                "The owner of the files of --write, as names or numbers. Default: each "
                                        + "file keeps its owner."),
                        AccessOptions::parseOwner,
                        value -> owner = value);
    }

    /// The watcher reads its files to compare them with the values.
    private static Integer parseMode(String text) {
        if (!text.matches("0?[4-7][0-7]{2}")) {
            throw new IllegalArgumentException("must be an octal number from 400 to 777, not '" + text + "'");
        }
        return Integer.valueOf(text, 8);
    }

    private static Owner parseOwner(String text) {
        if (!text.matches("[^:-][^:]*|([^:-][^:]*)?:[^:-][^:]*")) {
            throw new IllegalArgumentException("must be USER, USER:GROUP or :GROUP, not '" + text + "'");
        }
        String[] names = text.split(":");
        UserPrincipalLookupService lookup = FileSystems.getDefault().getUserPrincipalLookupService();
        UserPrincipal user;
        try {
            user = names[0].isEmpty() ? null : lookup.lookupPrincipalByName(names[0]);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot find the user '" + names[0] + "'", e);
        }
        try {
            return new Owner(text, user, names.length == 1 ? null : lookup.lookupPrincipalByGroupName(names[1]));
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot find the group '" + names[1] + "'", e);
        }
    }

    public boolean areUsed() {
        return mode != FileAccess.UNSET || owner != null;
    }

    /// Gives a scratch file to the owner. This proves that the process may do so, and reveals the numbers of the
    /// user and the group, for which Java has no other API.
    FileAccess resolve(FileJournal journal) throws IOException {
        Path scratch = journal.createScratch();
        try {
            return resolve(scratch);
        } finally {
            Files.delete(scratch);
        }
    }

    private FileAccess resolve(Path scratch) throws IOException {
        if (areUsed() && !FileAccess.IS_SUPPORTED) {
            throw RumorException.failed("--mode and --owner need a system with POSIX permissions");
        }
        Owner chosen = owner;
        if (chosen == null) {
            return new FileAccess(FileAccess.UNSET, FileAccess.UNSET, mode);
        }
        try {
            if (chosen.group() != null) {
                Files.setAttribute(scratch, "posix:group", chosen.group(), LinkOption.NOFOLLOW_LINKS);
            }
            if (chosen.user() != null) {
                Files.setAttribute(scratch, "posix:owner", chosen.user(), LinkOption.NOFOLLOW_LINKS);
            }
        } catch (FileSystemException e) {
            throw RumorException.failed("cannot give files to '" + chosen.text() + "': " + FileWrites.reason(e)
                    + "; run as root, or omit --owner");
        }
        FileAccess actual = FileAccess.withoutAcl(scratch);
        return new FileAccess(
                chosen.user() == null ? FileAccess.UNSET : actual.user(),
                chosen.group() == null ? FileAccess.UNSET : actual.group(),
                mode);
    }
}
