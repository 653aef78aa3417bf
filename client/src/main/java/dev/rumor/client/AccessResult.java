package dev.rumor.client;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Where a change of access holds.
@NullMarked
public final class AccessResult extends ResultValue {

    private final int members;
    private final Map<String, String> missing;
    private final boolean isRefused;

    AccessResult(int members, Map<String, String> missing, boolean isRefused) {
        this.members = members;
        this.missing = Collections.unmodifiableMap(new TreeMap<>(missing));
        this.isRefused = isRefused;
    }

    /// The number of members.
    public int members() {
        return members;
    }

    /// The members that have not saved the change, each with a reason for people.
    public Map<String, String> missing() {
        return missing;
    }

    /// Whether one of them refuses the change, and so will not get it later either.
    public boolean isRefused() {
        return isRefused;
    }

    public boolean isComplete() {
        return missing.isEmpty();
    }

    @Override
    List<Object> content() {
        return List.of(members, missing, isRefused);
    }
}
