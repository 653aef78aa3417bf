package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.RevertReply;
import dev.rumor.proto.client.v2.RevertStep;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The changes of a [Revert].
@NullMarked
public final class RevertPlan extends WrappedResult<RevertReply> {

    public static final int MAX_STEPS = 1_000;

    RevertPlan(RevertReply content) {
        super(content);
    }

    /// Changes with any of the steps, see [Revert#plan].
    public String id() {
        return content.getPlan();
    }

    /// The first [#MAX_STEPS] changes, sorted by key.
    public List<Step> steps() {
        return content.getStepsList().stream().map(Step::new).toList();
    }

    /// The number of all changes; 0 if the keys already have the earlier values.
    public int changes() {
        return content.getChanges();
    }

    /// How many of the changes delete a key.
    public int deletions() {
        return content.getDeletions();
    }

    /// How many records the changes need.
    public int records() {
        return content.getRecords();
    }

    public static final class Step extends WrappedResult<RevertStep> {

        Step(RevertStep content) {
            super(content);
        }

        public String key() {
            return content.getKey();
        }

        /// The value that is replaced; empty if the key does not exist.
        public Optional<RecordId> current() {
            return Optional.of(content.getCurrent()).filter(id -> !id.isEmpty()).map(RecordId::parse);
        }

        /// The write whose value returns; empty if the key is deleted.
        public Optional<RecordId> restored() {
            return Optional.of(content.getRestored())
                    .filter(id -> !id.isEmpty())
                    .map(RecordId::parse);
        }
    }

    /// Whether all changes become visible at the same time.
    public boolean isAtomic() {
        return records() <= 1;
    }
}
