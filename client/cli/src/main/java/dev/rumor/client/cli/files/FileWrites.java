package dev.rumor.client.cli.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Replaces the content of single files, and explains the errors.
@NullMarked
public final class FileWrites {

    /// Replaces the file atomically if possible. A file that is a mount point, or is in a read-only directory,
    /// can only be overwritten.
    static void replace(Path file, byte[] content, FileAccess access) throws IOException {
        try {
            replaceAtomically(file, content, access);
        } catch (FileSystemException e) {
            if (isDiskFull(e) || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new FileSystemException(file.toString(), null, reason(e));
            }
            overwrite(file, content, access);
        }
    }

    /// Keeps the inode, so a reader can see a part of the content.
    private static void overwrite(Path file, byte[] content, FileAccess access) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            FileAccess before = FileAccess.of(file);
            if (!access.isMetBy(before)) {
                // The old and the new content have different readers. The chmod fails first if the file is foreign.
                Files.setAttribute(file, "unix:mode", before.mode() & 0700, LinkOption.NOFOLLOW_LINKS);
                out.truncate(0);
                access.or(before).applyTo(file);
            }
            write(out, content, file);
        }
    }

    /// Like [#overwrite], also for a file that this user owns but may not write.
    static void overwriteOwn(Path file, byte[] content, FileAccess access) throws IOException {
        FileAccess before = FileAccess.withoutAcl(file);
        if (!Files.isWritable(file)) {
            new FileAccess(FileAccess.UNSET, FileAccess.UNSET, before.mode() | 0200).applyTo(file);
        }
        overwrite(file, content, access.or(before));
    }

    /// Atomically replaces a file that only this user may read.
    public static void replacePrivately(Path file, byte[] content) throws IOException {
        replaceAtomically(
                file,
                content,
                FileAccess.IS_SUPPORTED ? new FileAccess(FileAccess.UNSET, FileAccess.UNSET, 0600) : FileAccess.NONE);
    }

    static void replaceAtomically(Path file, byte[] content, FileAccess access) throws IOException {
        Path temporary = temporary(file);
        Files.deleteIfExists(temporary);
        // A reader that opens the file before it has its permissions could read the content later.
        FileAttribute<?>[] initial = access.mode() == FileAccess.UNSET
                ? new FileAttribute<?>[0]
                : new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                };
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            try (FileChannel out = FileChannel.open(temporary, options, initial)) {
                access.applyTo(temporary);
                write(out, content, file);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    static Path temporary(Path file) {
        return file.resolveSibling(FilePaths.RESERVED + "-new");
    }

    private static void write(FileChannel out, byte[] content, Path file) throws IOException {
        try {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                out.write(rest);
            }
            out.truncate(content.length);
            out.force(true);
        } catch (IOException e) {
            throw new IOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /// Java does not provide the number of the error.
    static boolean isDiskFull(FileSystemException e) {
        return reason(e).matches("(?i).*(no space left|quota exceeded).*");
    }

    /// Returns a message for users.
    public static String message(IOException e) {
        if (e instanceof FileSystemException problem) {
            return "cannot write " + problem.getFile() + ": " + reason(problem);
        }
        return Objects.requireNonNullElse(e.getMessage(), e.toString());
    }

    static String reason(FileSystemException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        } else if (e instanceof DirectoryNotEmptyException) {
            return "it is a directory";
        } else if (e instanceof FileAlreadyExistsException) {
            return "it is not a directory";
        }
        return e.getReason() == null ? e.getClass().getSimpleName() : e.getReason();
    }

    private FileWrites() {}
}
