package dev.rumor.client.cli.formats;

import dev.rumor.client.text.SmallFiles;
import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the submodules that are not checked out. Only `.gitmodules` distinguishes them from directories whose files
/// were deleted. The program `git` is missing in many containers.
@NullMarked
final class GitSubmodules {

    private static final Pattern PATH = Pattern.compile("(?im)^\\h*+(?:\\[[^\\]\\n]*+\\]\\h*+)?path\\h*+=(.*)");

    private final Map<Path, List<Path>> missing = new HashMap<>();

    /// @param directory a real path; it can be such a submodule itself
    List<Path> missingIn(Path directory) throws IOException {
        List<Path> found = missing.get(directory);
        if (found == null) {
            Path parent = directory.getParent();
            found = new ArrayList<>(parent == null ? List.of() : missingIn(parent));
            for (Path each : declaredIn(directory)) {
                if (hasNoFiles(each)) {
                    found.add(each);
                }
            }
            found.removeIf(each -> !each.startsWith(directory));
            missing.put(directory, found);
        }
        return found;
    }

    private static List<Path> declaredIn(Path directory) throws IOException {
        Path file = directory.resolve(".gitmodules");
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        try {
            Matcher paths = PATH.matcher(Utf8.withoutMarks(SmallFiles.readText(file)));
            return paths.results()
                    .map(each -> directory.resolve(value(each.group(1))).normalize())
                    .toList();
        } catch (IOException | InvalidPathException e) {
            String cause = Files.isReadable(file) ? e.getMessage() : "Permission denied";
            throw new IOException(file + ": " + cause, e);
        }
    }

    /// Removes the quotes, escapes and comments of git's configuration files.
    private static String value(String text) {
        StringBuilder value = new StringBuilder();
        boolean isQuoted = false;
        int end = 0;
        for (int k = 0; k < text.length() && (isQuoted || "#;".indexOf(text.charAt(k)) < 0); k++) {
            char next = text.charAt(k);
            if (next == '"') {
                isQuoted = !isQuoted;
            } else if (isQuoted || next > ' ') {
                value.append(next == '\\' && k + 1 < text.length() ? text.charAt(++k) : next);
                end = value.length();
            } else if (end > 0) {
                value.append(next);
            }
        }
        return value.substring(0, end);
    }

    /// An interrupted checkout leaves only `.git`, and many archives omit an empty directory.
    private static boolean hasNoFiles(Path directory) throws IOException {
        if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
            return !Files.exists(directory);
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.allMatch(each -> String.valueOf(each.getFileName()).startsWith("."));
        }
    }
}
