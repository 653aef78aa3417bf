package dev.rumor.security;

import dev.rumor.client.security.CredentialFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/// A value that is loaded again when its files change. It compares the content, because times of modification are
/// unreliable for mounted secrets.
final class Reloaded<T> {

    interface Loader<T> {
        T load() throws IOException;
    }

    private final List<Path> files;
    private final String kind;
    private final Loader<T> loader;
    private volatile T value;
    private List<String> contents;
    private String problem = "";

    /// @param kind the kind of the files for messages
    Reloaded(List<Path> files, String kind, Loader<T> loader) throws IOException {
        this.files = files;
        this.kind = kind;
        this.loader = loader;
        this.contents = read();
        this.value = loader.load();
    }

    T get() {
        return value;
    }

    private List<String> read() throws IOException {
        List<String> all = new ArrayList<>();
        for (Path each : files) {
            all.add(CredentialFiles.read(each, kind));
        }
        return all;
    }

    /// Keeps the previous value if the files are invalid.
    ///
    /// @return whether the value has changed
    boolean refresh(Logger log) {
        try {
            List<String> current = read();
            boolean hasChanged = !current.equals(contents);
            if (hasChanged) {
                T loaded = loader.load();
                if (!current.equals(read())) {
                    return false; // another program is still writing
                }
                value = loaded;
                contents = current;
                log.info("reloaded {}", files.stream().map(Path::toString).collect(Collectors.joining(", ")));
            }
            problem = "";
            return hasChanged;
        } catch (IOException e) {
            if (!problem.equals(e.getMessage())) {
                problem = e.getMessage();
                log.warn("{}; this node continues with the previous content", problem);
            }
            return false;
        }
    }
}
