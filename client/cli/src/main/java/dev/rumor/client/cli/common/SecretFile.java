package dev.rumor.client.cli.common;

import dev.rumor.client.RumorException;
import dev.rumor.client.security.CredentialFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.NullMarked;

/// A file that is about to receive a secret.
@NullMarked
public final class SecretFile {

    /// Does nothing for a terminal, a pipe or a device.
    ///
    /// @param name for the error message
    /// @throws RumorException if other users keep their access
    public static void makePrivate(Path file, String name) {
        try {
            if (Files.isRegularFile(file) && !isPrivate(file)) {
                Files.setPosixFilePermissions(
                        file, PosixFilePermissions.fromString(permissions(file).substring(0, 3) + "------"));
                if (!isPrivate(file)) {
                    throw new IOException("its file system ignores permissions");
                }
            }
        } catch (IOException e) {
            throw RumorException.failed("other users can access " + name + ", and its permissions cannot be changed: "
                    + CredentialFiles.reason(e) + "; use a file of your own, or a pipe");
        }
    }

    /// An operator can have chosen a group that needs the file, such as that of the daemon. A new file has the group
    /// of the user, which nobody has chosen.
    private static boolean isPrivate(Path file) throws IOException {
        String permissions = permissions(file);
        return permissions.endsWith("------")
                || permissions.endsWith("---") && (Files.size(file) > 0 || hasOtherGroup(file));
    }

    private static boolean hasOtherGroup(Path file) throws IOException {
        Path process = Path.of("/proc/self");
        Object group = Files.getAttribute(file, "unix:gid");
        return Files.exists(process)
                && !group.equals(Files.getAttribute(process, "unix:gid"))
                && !group.toString().equals(System.getenv("SUDO_GID"));
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private SecretFile() {}
}
