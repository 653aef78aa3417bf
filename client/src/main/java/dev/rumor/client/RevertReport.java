package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The result of a [Revert] that may leave out keys, or of its dry run.
@NullMarked
public final class RevertReport extends WrappedResult<Contents.OfRevertReport> {

    RevertReport(Contents.OfRevertReport content) {
        super(content);
    }

    public RevertPlan plan() {
        return content.plan();
    }

    public Skipped skipped() {
        return content.skipped();
    }

    /// That of the last record; empty if nothing was written.
    public Optional<Acknowledgement> acknowledgement() {
        return content.acknowledgement();
    }

    /// The keys that remain as they are, because their state at the time is unknown.
    public static final class Skipped extends WrappedResult<Contents.OfSkipped> {

        Skipped(Contents.OfSkipped content) {
            super(content);
        }

        /// The first [RevertPlan#MAX_STEPS] keys, sorted.
        public List<String> keys() {
            return content.keys();
        }

        /// The number of all keys whose names are known.
        public int count() {
            return content.count();
        }

        /// Whether the node may also have lost the names of keys that were deleted since the time.
        public boolean hasUnnamed() {
            return content.hasUnnamed();
        }

        public boolean isEmpty() {
            return content.count() == 0 && !content.hasUnnamed();
        }
    }
}
