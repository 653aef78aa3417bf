package dev.rumor.client;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Where a change of access holds.
///
/// @param members the number of members
/// @param missing the members that have not saved the change, each with a reason for people
/// @param isRefused whether one of them refuses the change, and so will not get it later either
@NullMarked
public record AccessResult(int members, Map<String, String> missing, boolean isRefused) {

    public AccessResult {
        missing = Collections.unmodifiableMap(new TreeMap<>(missing));
    }

    public boolean isComplete() {
        return missing.isEmpty();
    }
}
