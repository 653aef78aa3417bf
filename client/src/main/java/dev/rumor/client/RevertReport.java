package dev.rumor.client;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The result of a [Revert] that may leave out keys, or of its dry run.
@NullMarked
public final class RevertReport extends ResultValue {

    private final RevertPlan plan;
    private final Skipped skipped;
    private final Optional<Acknowledgement> acknowledgement;

    RevertReport(RevertPlan plan, Skipped skipped, Optional<Acknowledgement> acknowledgement) {
        this.plan = plan;
        this.skipped = skipped;
        this.acknowledgement = acknowledgement;
    }

    public RevertPlan plan() {
        return plan;
    }

    public Skipped skipped() {
        return skipped;
    }

    /// That of the last record; empty if nothing was written.
    public Optional<Acknowledgement> acknowledgement() {
        return acknowledgement;
    }

    /// The keys that remain as they are, because their state at the time is unknown.
    public static final class Skipped extends ResultValue {

        private final List<String> keys;
        private final int count;
        private final boolean hasUnnamed;

        Skipped(List<String> keys, int count, boolean hasUnnamed) {
            this.keys = List.copyOf(keys);
            this.count = count;
            this.hasUnnamed = hasUnnamed;
        }

        /// The first [RevertPlan#MAX_STEPS] keys, sorted.
        public List<String> keys() {
            return keys;
        }

        /// The number of all keys whose names are known.
        public int count() {
            return count;
        }

        /// Whether the node may also have lost the names of keys that were deleted since the time.
        public boolean hasUnnamed() {
            return hasUnnamed;
        }

        public boolean isEmpty() {
            return count == 0 && !hasUnnamed;
        }

        @Override
        List<Object> content() {
            return List.of(keys, count, hasUnnamed);
        }
    }

    @Override
    List<Object> content() {
        return List.of(plan, skipped, acknowledgement);
    }
}
