package dev.rumor.client.cli.files;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The results of earlier changes that affect the next one. The [FileJournal] saves them.
@NullMarked
public final class PastAttempts {

    private static final String FAILED = "failed/";
    private static final String REFUSED = "refused/";
    private static final String APPLIED = "applied";

    /// The changed keys of the last command, unless it has succeeded.
    public final SortedSet<String> failedKeys = new TreeSet<>();

    /// The reverts that the command has refused while it accepted the previous files: the id of the write by key.
    public final Map<String, String> refusedReverts = new HashMap<>();

    /// Whether there is a last good version, which can be an empty directory.
    public boolean hasAppliedAny;

    public void clearFailures() {
        failedKeys.clear();
        refusedReverts.clear();
    }

    void saveTo(Properties notes) {
        failedKeys.forEach(key -> notes.setProperty(FAILED + key, ""));
        refusedReverts.forEach((key, id) -> notes.setProperty(REFUSED + key, id));
        notes.setProperty(APPLIED, String.valueOf(hasAppliedAny));
    }

    /// Ignores the notes of other classes.
    void load(String name, String value) {
        if (name.startsWith(FAILED)) {
            failedKeys.add(name.substring(FAILED.length()));
        } else if (name.startsWith(REFUSED)) {
            refusedReverts.put(name.substring(REFUSED.length()), value);
        } else if (name.equals(APPLIED)) {
            hasAppliedAny |= Boolean.parseBoolean(value);
        }
    }
}
