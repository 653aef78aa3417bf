package dev.rumor.client;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The result of a [Revert] that may leave out keys, or of its dry run.
///
/// @param acknowledgement that of the last record; empty if nothing was written
@NullMarked
public record RevertReport(RevertPlan plan, Skipped skipped, Optional<Acknowledgement> acknowledgement) {

    /// The keys that remain as they are, because their state at the time is unknown.
    ///
    /// @param keys the first [RevertPlan#MAX_STEPS] keys, sorted
    /// @param count the number of all keys whose names are known
    /// @param hasUnnamed whether the node may also have lost the names of keys that were deleted since the time
    public record Skipped(List<String> keys, int count, boolean hasUnnamed) {

        public Skipped {
            keys = List.copyOf(keys);
        }

        public boolean isEmpty() {
            return count == 0 && !hasUnnamed;
        }
    }
}
