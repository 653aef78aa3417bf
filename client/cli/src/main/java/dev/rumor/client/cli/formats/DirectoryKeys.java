package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads each file below a directory as one key. An unreadable file is an error, because `--prune` would
/// otherwise delete its key.
@NullMarked
public final class DirectoryKeys {

    private final Path root;
    private final List<InputKey> keys = new ArrayList<>();
    private final List<String> hidden = new ArrayList<>();
    private final Set<Path> openDirectories = new HashSet<>();
    private final GitSubmodules submodules = new GitSubmodules();
    private final Set<String> missingSubmodules = new TreeSet<>();
    private final SkippedKeys skipped;

    private DirectoryKeys(Path root, SkippedKeys skipped) {
        this.skipped = skipped;
        this.root = root;
    }

    static List<InputKey> read(Path directory, SkippedKeys skipped, Consumer<String> notes) throws IOException {
        DirectoryKeys reader = new DirectoryKeys(directory.toRealPath(), skipped);
        reader.addDirectory(reader.root, "");
        if (!reader.hidden.isEmpty()) {
            notes.accept("skipped hidden files: " + KeyWording.shorten(String.join(", ", reader.hidden)));
        }
        for (String prefix : reader.missingSubmodules) {
            skipped.addPrefix(prefix);
            notes.accept("warning: skipped the submodule ./" + prefix + ", which is not checked out, so its keys do not"
                    + " change; run 'git submodule update --init --recursive'");
        }
        return reader.keys;
    }

    /// The values that an import with this prefix would set.
    public static Map<String, byte[]> values(Path directory, String prefix, Consumer<String> notes) throws IOException {
        Map<String, byte[]> values = new TreeMap<>();
        read(directory, new SkippedKeys(), notes)
                .forEach(each -> values.put(prefix + each.key(), each.change().value()));
        return values;
    }

    private void addDirectory(Path directory, String prefix) throws IOException {
        if (!openDirectories.add(directory)) {
            throw RumorException.failed(prefix + " is a link to a directory that contains it");
        }
        for (Path each : submodules.missingIn(directory)) {
            missingSubmodules.add(each.equals(directory) ? prefix : prefix + directory.relativize(each) + "/");
        }
        List<Path> children;
        try (Stream<Path> listed = Files.list(directory)) {
            children = listed.sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        for (Path child : children) {
            String name = String.valueOf(child.getFileName());
            if (!name.startsWith(".")) {
                add(child, prefix + name);
            } else {
                skip(child, prefix + name);
            }
        }
        openDirectories.remove(directory);
    }

    private void skip(Path path, String key) {
        skipped.add(key);
        if (!Files.isRegularFile(path)) {
            skipped.addPrefix(key + "/");
        }
        if (!String.valueOf(path.getFileName()).startsWith(".git")) {
            hidden.add(key);
        }
    }

    private void add(Path path, String key) throws IOException {
        if (key.indexOf('\uFFFD') >= 0) {
            throw RumorException.failed("the name of " + key + " is not valid in this locale: use UTF-8");
        }
        if (Files.isSymbolicLink(path) && !Files.exists(path)) {
            throw RumorException.failed(key + " is a link to a missing file");
        }
        // A link in a repository must not publish other files of this host, or the credentials of git.
        Path file = path.toRealPath();
        if (!file.startsWith(root) || file.startsWith(root.resolve(".git"))) {
            throw RumorException.failed(key + " is a link that leaves the imported files: replace it with a copy");
        }
        if (Files.isDirectory(file)) {
            addDirectory(file, key + "/");
        } else if (!Files.isRegularFile(file)) {
            throw RumorException.failed(key + " is not a regular file");
        } else if (Files.size(file) > RumorClient.MAX_PAYLOAD_BYTES) {
            throw RumorException.failed(key + " has " + Quantity.number(Files.size(file))
                    + " bytes, and no node accepts more than " + Quantity.bytes(RumorClient.MAX_PAYLOAD_BYTES));
        } else {
            keys.add(InputKey.set(key, Files.readAllBytes(file), 0));
        }
    }
}
