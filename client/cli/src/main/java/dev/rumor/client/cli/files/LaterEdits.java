package dev.rumor.client.cli.files;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Finds the files that another program has edited or deleted since the end of a change, or that no longer have the
/// chosen mode and owner. Edits by the command itself do not count. Any thread can use this class.
@NullMarked
final class LaterEdits {
    private record Applied(String path, byte[] value, List<Long> stamp) {}

    private record Protected(String path, FileAccess chosen, FileAccess applied) {}

    private final FileTree tree;
    private final List<Applied> files = new ArrayList<>();
    private final List<Protected> protectedPaths = new ArrayList<>();

    /// @param values by path
    /// @param chosen the access that the options demand for a path
    LaterEdits(FileTree tree, Map<String, byte[]> values, Function<String, FileAccess> chosen) {
        this.tree = tree;
        values.forEach((path, value) -> {
            files.add(new Applied(path, value, stamp(path)));
            protect(path, chosen.apply(path));
        });
        if (!protectedPaths.isEmpty()) {
            protect(FilePaths.RESERVED, FileAccess.PRIVATE_DIRECTORY);
        }
    }

    private void protect(String path, FileAccess chosen) {
        if (!chosen.equals(FileAccess.NONE)) {
            protectedPaths.add(new Protected(path, chosen, access(path)));
        }
    }

    /// Empty if there is no such file.
    String problem() {
        return files.stream()
                .filter(this::isEdited)
                .findFirst()
                .map(each -> "another program has edited or deleted the file '" + each.path() + "'")
                .or(() -> protectedPaths.stream()
                        .flatMap(each -> wrongAccess(each).stream())
                        .findFirst())
                .orElse("");
    }

    private boolean isEdited(Applied file) {
        try {
            return !stamp(file.path()).equals(file.stamp()) && !Arrays.equals(tree.read(file.path()), file.value());
        } catch (IOException unreadable) {
            return true;
        }
    }

    private Optional<String> wrongAccess(Protected file) {
        FileAccess actual = access(file.path());
        FileAccess right = file.chosen().or(actual);
        if (actual.equals(FileAccess.NONE) || actual.equals(file.applied()) || actual.equals(right)) {
            return Optional.empty();
        }
        String change = actual.mode() != right.mode()
                ? "mode of '%s' from %03o to %03o".formatted(file.path(), right.mode(), actual.mode())
                : "owner of '%s' from %s to %s".formatted(file.path(), right.owner(), actual.owner());
        return Optional.of("another program has changed the " + change);
    }

    private FileAccess access(String path) {
        try {
            return FileAccess.withoutAcl(tree.file(path));
        } catch (IOException deleted) {
            return FileAccess.NONE;
        }
    }

    private List<Long> stamp(String path) {
        File file = tree.file(path).toFile();
        return List.of(file.lastModified(), file.length());
    }
}
