package dev.rumor.client.cli.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// Converts keys to the paths of files in a directory. A path never leaves the directory.
public final class FilePaths {

    /// No key can use this file or directory.
    public static final String RESERVED = ".rumor-watch";

    static final int MAX_NAME_BYTES = 255;

    /// Returns the values by relative path: the key without the prefix.
    ///
    /// @param refused called with each key that is not a valid path, and the reason
    public static SortedMap<String, byte[]> of(
            String prefix, SortedMap<String, byte[]> values, BiConsumer<String, String> refused) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        values.forEach((key, value) -> {
            String path = key.substring(prefix.length());
            String problem = problem(path, files);
            if (problem.isEmpty()) {
                files.put(path, value);
            } else {
                refused.accept(key, problem);
            }
        });
        return files;
    }

    /// @param files the files whose paths precede this one
    private static String problem(String path, SortedMap<String, byte[]> files) {
        if (path.isEmpty()) {
            return "the key has no name after the prefix";
        }
        if (path.chars().anyMatch(Character::isISOControl)) {
            return "the name contains a control character";
        }
        if (path.startsWith("/")) {
            return "the path '" + path + "' begins with '/'; does the prefix need a '/' at its end?";
        }
        for (String name : path.split("/", -1)) {
            if (name.isEmpty()) {
                return "the path '" + path + "' has an empty part";
            } else if (name.equals(".") || name.equals("..")) {
                return "the path '" + path + "' contains '" + name + "'";
            } else if (name.startsWith(RESERVED)) {
                return "names that begin with " + RESERVED + " are reserved";
            } else if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
                return "the name of the file has more than " + MAX_NAME_BYTES + " bytes";
            }
        }
        try {
            Path.of(path);
        } catch (InvalidPathException e) {
            return "the character set of this host does not support the name";
        }
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            if (files.containsKey(path.substring(0, end))) {
                return "'" + path.substring(0, end) + "' is a file, so it cannot be a directory too";
            }
        }
        return "";
    }

    /// Resolves the symbolic links in the part of the path that exists.
    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException absent) {
            Path parent = path.toAbsolutePath().getParent();
            return parent == null ? path : real(parent).resolve(path.getFileName());
        }
    }

    private FilePaths() {}
}
