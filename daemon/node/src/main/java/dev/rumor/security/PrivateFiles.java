package dev.rumor.security;

import dev.rumor.client.security.CredentialFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/// Writes files that, by default, only the user of the node can read.
public final class PrivateFiles {

    /// @throws IOException with a sentence for the user
    public static void write(Path file, String text) throws IOException {
        write(file, text, "rw-------");
    }

    /// Renames a complete temporary file, so that a crash leaves no partial file behind.
    ///
    /// @throws IOException with a sentence for the user
    public static void write(Path file, String text, String permissions) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(temporary);
            Files.createFile(
                    temporary, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(temporary, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString(permissions));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel directory = FileChannel.open(file.getParent())) {
                directory.force(true);
            }
        } catch (IOException e) {
            throw new IOException("cannot write " + file + ": " + CredentialFiles.reason(e), e);
        }
    }

    private PrivateFiles() {}
}
