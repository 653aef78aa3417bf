package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/// Decides whether the keys are *current*: the node reaches a majority of the members, and has caught up since it has
/// regained that majority. It belongs to the event loop.
@NullMarked
public final class MajorityContact {

    private final BooleanSupplier reachesMajority;
    private final BooleanSupplier isAlone;
    private final Supplier<Map<Origin, Long>> known;
    private final ToLongFunction<Origin> applied;
    private final Executor afterRound;
    private boolean hasMajority;
    private boolean isCurrent;

    /// When the node has started, or has last gained or lost the majority. It also identifies the rounds since then.
    private long changedNanos = System.nanoTime();

    /// @param known the last record of each origin that this node has, or that a peer has offered
    /// @param applied the last record of an origin that the map contains
    /// @param afterRound runs a task when the members have had the time to offer their records
    public MajorityContact(
            BooleanSupplier reachesMajority,
            BooleanSupplier isAlone,
            Supplier<Map<Origin, Long>> known,
            ToLongFunction<Origin> applied,
            Executor afterRound) {
        this.reachesMajority = reachesMajority;
        this.isAlone = isAlone;
        this.known = known;
        this.applied = applied;
        this.afterRound = afterRound;
    }

    /// Call this after each event of the node, because even a short loss of the majority can hide a write.
    public void update() {
        if (reachesMajority.getAsBoolean() != hasMajority) {
            hasMajority = !hasMajority;
            isCurrent = hasMajority && isAlone.getAsBoolean();
            long since = changedNanos = Math.max(System.nanoTime(), changedNanos + 1);
            if (hasMajority && !isCurrent) {
                afterRound.execute(() -> catchUp(since, known.get()));
            }
        }
    }

    /// A busy node always lacks the newest records, so the goal is one round old. It is no older, because the only
    /// member with a record can vanish.
    private void catchUp(long since, Map<Origin, Long> goal) {
        if (since == changedNanos) {
            isCurrent =
                    goal.entrySet().stream().allMatch(each -> applied.applyAsLong(each.getKey()) >= each.getValue());
            if (!isCurrent) {
                Map<Origin, Long> next = known.get();
                afterRound.execute(() -> catchUp(since, next));
            }
        }
    }

    public boolean isCurrent() {
        update();
        return isCurrent;
    }

    /// Whether the node has been without a majority for so long that a request need not wait for one.
    public boolean isCutOffFor(Duration time) {
        return !hasMajority && System.nanoTime() - changedNanos >= time.toNanos();
    }

    /// The answer to a condition while the keys are not current.
    public NodeException refusal() {
        return new NodeException(
                ErrorCode.NOT_READY,
                "nothing was written, because a condition needs current keys, and this node "
                        + (hasMajority
                                ? "is still catching up with its cluster; repeat the request"
                                : "cannot reach a majority of the members; repeat the request later or on another"
                                        + " node, omit the condition, or remove lost members with 'rumor evict'"));
    }
}
