package dev.rumor.client.cli.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads and changes the files below a directory by their relative paths, and the further files of a [FileLayout]
/// by their absolute paths. It does not follow symbolic links.
@NullMarked
final class FileTree {

    private final Path root;
    private final Map<String, FileAccess> known;
    private @Nullable FileMounts mounts;

    /// @param known the last known access of each path; the path of a directory ends with `/`
    FileTree(Path root, Map<String, FileAccess> known) {
        this.root = root;
        this.known = known;
    }

    Path file(String path) {
        return root.resolve(path);
    }

    /// Returns the content, or null if there is no such file. Call this method before you change a path,
    /// because it refuses symbolic links.
    byte @Nullable [] read(String path) throws IOException {
        Path file = path.startsWith("/") ? Path.of("/") : root;
        for (Path name : Path.of(path)) {
            file = file.resolve(name);
            if (Files.isSymbolicLink(file)) {
                throw new FileSystemException(file.toString(), null, "it is a symbolic link");
            } else if (Files.isDirectory(file) && !Files.isExecutable(file)) {
                throw new AccessDeniedException(file.toString());
            }
        }
        if (!Files.exists(file) || Files.isDirectory(file)) {
            return null;
        }
        if (!Files.isRegularFile(file)) {
            throw new FileSystemException(file.toString(), null, "it is not a regular file");
        }
        return Files.readAllBytes(file);
    }

    FileAccess lastAccess(String path) {
        return known.getOrDefault(path, FileAccess.NONE);
    }

    /// Remembers the access of the file and of its directories, as far as they exist.
    void rememberAccess(String path) throws IOException {
        for (String parent : parents(path)) {
            if (Files.isDirectory(file(parent), LinkOption.NOFOLLOW_LINKS)) {
                known.put(parent, FileAccess.of(file(parent)));
            }
        }
        if (Files.isRegularFile(file(path), LinkOption.NOFOLLOW_LINKS)) {
            known.put(path, FileAccess.of(file(path)));
        }
    }

    private static List<String> parents(String path) {
        List<String> parents = new ArrayList<>();
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            parents.add(path.substring(0, end + 1));
        }
        return parents;
    }

    void write(String path, byte[] content, FileAccess access) throws IOException {
        for (String parent : parents(path)) {
            if (!Files.isDirectory(file(parent), LinkOption.NOFOLLOW_LINKS)) {
                lastAccess(parent).applyTo(Files.createDirectory(file(parent)));
            }
        }
        if (Files.isDirectory(file(path), LinkOption.NOFOLLOW_LINKS)) {
            deleteEmptyDirectories(file(path));
        }
        if (Files.isRegularFile(file(path), LinkOption.NOFOLLOW_LINKS) && mounts().isMounted(file(path))) {
            FileWrites.overwriteOwn(file(path), content, access);
        } else {
            FileWrites.replace(file(path), content, access);
        }
    }

    FileMounts mounts() {
        if (mounts == null) {
            mounts = FileMounts.read(Path.of("/proc"));
        }
        return mounts;
    }

    /// Call this before a series of writes, because a container can start at any time.
    void forgetMounts() {
        mounts = null;
    }

    /// Deletes nothing if there is a file at any depth.
    private void deleteEmptyDirectories(Path top) throws IOException {
        List<Path> all = new ArrayList<>(List.of(top));
        for (int k = 0; k < all.size(); k++) {
            if (!Files.isDirectory(all.get(k), LinkOption.NOFOLLOW_LINKS)) {
                throw new DirectoryNotEmptyException(top.toString());
            }
            try (Stream<Path> children = Files.list(all.get(k))) {
                children.forEach(all::add);
            }
        }
        Collections.reverse(all);
        for (Path each : all) {
            known.put((each.startsWith(root) ? root.relativize(each) : each) + "/", FileAccess.of(each));
            Files.delete(each);
        }
    }
}
