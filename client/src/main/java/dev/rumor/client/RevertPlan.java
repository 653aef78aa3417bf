package dev.rumor.client;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The changes of a [Revert].
///
/// @param id changes with any of the steps, see [Revert#plan]
/// @param steps the first [#MAX_STEPS] changes, sorted by key
/// @param changes the number of all changes; 0 if the keys already have the earlier values
/// @param deletions how many of the changes delete a key
/// @param records how many records the changes need
@NullMarked
public record RevertPlan(String id, List<Step> steps, int changes, int deletions, int records) {

    public static final int MAX_STEPS = 1_000;

    /// @param current the value that is replaced; empty if the key does not exist
    /// @param restored the write whose value returns; empty if the key is deleted
    public record Step(String key, Optional<RecordId> current, Optional<RecordId> restored) {}

    public RevertPlan {
        steps = List.copyOf(steps);
    }

    /// Whether all changes become visible at the same time.
    public boolean isAtomic() {
        return records <= 1;
    }
}
