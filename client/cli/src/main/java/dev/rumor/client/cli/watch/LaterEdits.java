package dev.rumor.client.cli.watch;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Finds the files that another program has edited or deleted since the end of a change. Edits by the command itself
/// do not count. Any thread can use this class.
@NullMarked
final class LaterEdits {
    private record Applied(String path, byte[] value, List<Long> stamp) {}

    private final FileTree tree;
    private final List<Applied> files = new ArrayList<>();

    /// @param values by relative path
    LaterEdits(FileTree tree, Map<String, byte[]> values) {
        this.tree = tree;
        values.forEach((path, value) -> files.add(new Applied(path, value, stamp(path))));
    }

    /// Empty if there is no such file.
    String problem() {
        return files.stream()
                .filter(this::isEdited)
                .findFirst()
                .map(each -> "another program has edited or deleted the file '" + each.path() + "'")
                .orElse("");
    }

    private boolean isEdited(Applied file) {
        try {
            return !stamp(file.path()).equals(file.stamp()) && !Arrays.equals(tree.read(file.path()), file.value());
        } catch (IOException unreadable) {
            return true;
        }
    }

    private List<Long> stamp(String path) {
        File file = tree.file(path).toFile();
        return List.of(file.lastModified(), file.length());
    }
}
