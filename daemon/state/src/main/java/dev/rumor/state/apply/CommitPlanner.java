package dev.rumor.state.apply;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.history.Purges;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides when the replica commits, and which records the log may remove.
///
/// A commit follows each periodic update that has found changes. It begins at once if it is large, or if a part of
/// the replica waits for it. One commit runs at a time.
@NullMarked
public final class CommitPlanner {

    /// The map waits for the store when the next commit has reached this multiple of its normal size.
    private static final int MAX_BATCHES = 3;

    /// A purge copies the whole store, so a commit can take much longer than a write to the log.
    private static final Duration HANGING = Duration.ofSeconds(30);

    private final ReplicaContext context;

    /// The numbers of the last commits that have begun, that have ended, and that are durable.
    private long begun;

    private long ended;
    private long durable;

    /// The highest number for which a part of the replica waits.
    private long requested;

    /// After a failure, only the next periodic update tries again.
    private boolean isPaused;

    /// Whether the store needs a commit without any change: after a failure, and at the start for new limits.
    private boolean needsCommit;

    private MapProgress begunProgress;
    private MapProgress durableProgress;
    private Purges begunPurges = Purges.NONE;

    /// The trim that waits for the commit with this number.
    private Effect.@Nullable Trim trim;

    private long trimNumber;

    private DiskFault fault = DiskFault.NONE;

    /// When the running commit counts as hanging. It is set by an update, so a pause of the process rarely counts.
    private long hangsAt = Long.MAX_VALUE;

    public CommitPlanner(ReplicaContext context) {
        this.context = context;
        this.begunProgress = context.map().progress();
        this.durableProgress = begunProgress;
        this.needsCommit = context.options().isDurable();
    }

    /// Requests a commit of the current state, and returns its number. A store in memory needs none.
    public long request() {
        return context.options().isDurable() ? requestAlways() : 0;
    }

    public long requestAlways() {
        requested = begun + 1;
        return requested;
    }

    /// Returns the number of the commit that contains the current map.
    public long requestIfChanged() {
        StateMap map = context.map();
        boolean isSaved = map.unsavedKeys().isEmpty()
                && context.history().memory() == 0
                && map.progress().equals(begunProgress);
        return isSaved ? begun : request();
    }

    public boolean isDurable(long number) {
        return number <= durable;
    }

    public boolean hasEnded(long number) {
        return number <= ended;
    }

    /// Call this every few seconds.
    public void update() {
        if (ended < begun && context.nanos() >= hangsAt) {
            setFault(DiskFault.HANGING, "the disk has not finished a commit for " + HANGING.toSeconds() + " s");
        } else if (ended < begun && context.options().isDurable()) {
            hangsAt = Math.min(hangsAt, context.nanos() + HANGING.toNanos());
        } else if (!context.may(Phase.Action.COMMIT)) {
            setFault(DiskFault.NONE, ""); // no commit would show that the disk works again
        }
        isPaused = false;
        requestIfChanged();
        if (needsCommit && ended == begun) {
            requestAlways();
        }
    }

    private void setFault(DiskFault next, String problem) {
        if (fault != next) {
            fault = next;
            context.post(new Event.DiskChanged(false, next, hasFault() ? "the keys cannot be saved: " + problem : ""));
        }
    }

    /// Whether the last commit has failed, or the current one hangs.
    public boolean hasFault() {
        return fault != DiskFault.NONE;
    }

    /// Whether the map has stopped because of a commit that hangs.
    public boolean blocksMap() {
        return fault == DiskFault.HANGING && isBehind();
    }

    private long unsavedMemory() {
        return context.map().unsavedKeys().memory() + context.history().memory();
    }

    public boolean isDue() {
        if (!context.may(Phase.Action.COMMIT)) {
            return false;
        }
        boolean isUrgent = requested > begun || context.history().purges() != begunPurges;
        return ended == begun
                && (isUrgent && !isPaused
                        || unsavedMemory() > context.options().history().batchMemory());
    }

    /// Whether the map must not change until the current commit has ended, because their memory is limited.
    private boolean isBehind() {
        return ended < begun
                && unsavedMemory() > MAX_BATCHES * context.options().history().batchMemory();
    }

    public void begin(Commit.Notes notes) {
        begun++;
        begunProgress = context.map().progress();
        begunPurges = context.history().purges();
        context.emit(new ReplicaEffect.Save(
                new Commit(context.history().take(), context.map().takeUnsavedKeys(), notes)));
    }

    public void ended(Commit.Result result) {
        ended++;
        hangsAt = Long.MAX_VALUE;
        setFault(result.isDurable() ? DiskFault.NONE : DiskFault.ofError(result.problem()), result.problem());
        needsCommit = !result.problem().isEmpty();
        isPaused = !result.isDurable();
        if (result.isShrinking()) {
            requestAlways();
        }
        if (result.isDurable()) {
            durable = ended;
            durableProgress = begunProgress;
        }
    }

    /// The log removes these records when the store has their changes.
    ///
    /// @param applied contains only records that the map has applied
    public void trim(Effect.Trim applied) {
        trim = applied;
        trimNumber = context.options().isDurable() ? requestIfChanged() : 0;
    }

    /// Emits the effects that have waited for the store. If the commit has failed, the log still removes the
    /// records of earlier commits, because the disk may be full.
    public void releaseEffects() {
        if (!isBehind()) {
            context.releaseRequests();
        }
        Effect.Trim waiting = trim;
        if (waiting != null && (hasEnded(trimNumber) || isPaused || !context.may(Phase.Action.COMMIT))) {
            trim = null;
            context.emit(
                    new ReplicaEffect.Trim(isDurable(trimNumber) ? waiting : waiting.limitedTo(this::lastDurable)));
        }
    }

    /// The saved number of a divided log can belong to the other continuation.
    private long lastDurable(Origin origin) {
        return context.map().dividedOrigins().contains(origin)
                ? 0
                : durableProgress.of(origin).number();
    }
}
