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

    RevertPlan(RevertReply message) {
        super(message);
    }

    /// Changes with any of the steps, see [Revert#plan].
    public String id() {
        return message.getPlan();
    }

    /// The first [#MAX_STEPS] changes, sorted by key.
    public List<Step> steps() {
        return message.getStepsList().stream().map(Step::new).toList();
    }

    /// The number of all changes; 0 if the keys already have the earlier values.
    public int changes() {
        return message.getChanges();
    }

    /// How many of the changes delete a key.
    public int deletions() {
        return message.getDeletions();
    }

    /// How many records the changes need.
    public int records() {
        return message.getRecords();
    }

    public static final class Step extends WrappedResult<RevertStep> {

        Step(RevertStep message) {
            super(message);
        }

        public String key() {
            return message.getKey();
        }

        /// The value that is replaced; empty if the key does not exist.
        public Optional<RecordId> current() {
            return Optional.of(message.getCurrent()).filter(id -> !id.isEmpty()).map(RecordId::parse);
        }

        /// The write whose value returns; empty if the key is deleted.
        public Optional<RecordId> restored() {
            return Optional.of(message.getRestored())
                    .filter(id -> !id.isEmpty())
                    .map(RecordId::parse);
        }
    }

    /// Whether all changes become visible at the same time.
    public boolean isAtomic() {
        return records() <= 1;
    }
}
