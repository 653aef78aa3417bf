package dev.rumor.client.cli.files;

import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Hard links to the files that the current change of a job replaces, so that an undo needs no free space.
@NullMarked
record PreviousFiles(FileJournal journal, FurtherDirectories further, FileTree tree, Consumer<String> log) {
    private static final String NAME = "previous";

    private FileCopies linksFor(String path) {
        return new FileCopies(
                further.privateDirectoryFor(journal, tree.file(path)).resolve(NAME));
    }

    void clear() throws IOException {
        new FileCopies(journal.own.resolve(NAME)).clear();
        for (FileJournal each : further.journals()) {
            new FileCopies(each.own.resolve(NAME)).clear();
        }
    }

    void link(List<String> paths) throws IOException {
        clear();
        for (String path : paths) {
            try {
                Files.createLink(linksFor(path).reserve(path), tree.file(path));
            } catch (FileSystemException e) {
                // A new file needs no link, and the journal restores a file of another file system.
                if (FileWrites.isDiskFull(e)) {
                    throw e;
                }
            }
        }
    }

    /// Also deletes the new files. A mounted file stays, because it must keep its inode.
    void moveBack() {
        tree.forgetMounts();
        for (String path : journal.paths()) {
            try {
                moveBack(path, tree.file(path));
            } catch (IOException blocked) {
                // KeyFiles restores the file from the journal, or reports the problem.
            }
        }
    }

    private void moveBack(String path, Path file) throws IOException {
        byte[] content = tree.read(path);
        if (Files.exists(FileWrites.temporary(file))) {
            Files.delete(FileWrites.temporary(file));
        }
        Path link = linksFor(path).of(path);
        if (Files.exists(link) && !tree.mounts().isMounted(file)) {
            new EditedFiles(journal, log).keep(path, content, null);
            Files.move(link, file, StandardCopyOption.ATOMIC_MOVE);
        } else if (content != null
                && Optional.empty().equals(journal.replaced.get(path))
                && Sha256.hex(content).equals(journal.planned.get(path))) {
            Files.delete(file);
        }
    }
}
