package dev.rumor.state.history;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Finds the folders that use a large part of the history, at any depth. A large folder does not count for its parents,
/// so `config/sessions/` is separate from the rest of `config/`. The memory does not grow with the number of folders.
@NullMarked
final class LargeFolders {

    private static final int MAX_FOLDERS = 32;

    private static final class Folder {
        private final int length;
        private long bytes;

        Folder(int length) {
            this.length = length;
        }
    }

    private final long minBytes;

    /// A folder precedes its parents.
    private final List<String> large = new ArrayList<>();

    /// The folders of the last key, beginning with the root.
    private final List<Folder> open = new ArrayList<>(List.of(new Folder(0)));

    private String last = "";

    LargeFolders(long historyBytes) {
        this.minBytes = historyBytes / MAX_FOLDERS;
    }

    /// The keys must arrive in their order.
    void add(String key, long bytes) {
        while (!key.regionMatches(0, last, 0, open.getLast().length)) {
            Folder ended = open.removeLast();
            if (ended.bytes >= minBytes && large.size() < MAX_FOLDERS) {
                large.add(last.substring(0, ended.length));
            } else {
                open.getLast().bytes += ended.bytes;
            }
        }
        for (int slash = key.indexOf('/', open.getLast().length); slash >= 0; slash = key.indexOf('/', slash + 1)) {
            open.add(new Folder(slash + 1));
        }
        open.getLast().bytes += bytes;
        last = key;
    }

    void finish() {
        add("", 0);
    }

    /// The innermost large folder of the key, or an empty string.
    String of(String key) {
        return large.stream().filter(key::startsWith).findFirst().orElse("");
    }
}
