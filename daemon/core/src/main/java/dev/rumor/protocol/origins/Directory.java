package dev.rumor.protocol.origins;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// The identity of this node's data directory.
///
/// A start asks the first peers what they know about the directory, for at most two seconds. The directory gets
/// a new tag if it is empty, if it was removed from the cluster, or if peers have records that it has lost.
/// Otherwise it continues its old log. Therefore no record number is ever used twice.
public final class Directory implements Timed {

    /// The numbers after this time remain for records, even if the wall clock is wrong.
    private static final long MAX_MILLIS =
            (Position.MAX_NUMBER >> Position.CLOCK_SHIFT) - Duration.ofDays(365).toMillis();

    private static final long QUERY_NANOS = Duration.ofSeconds(2).toNanos();

    private enum State {
        CLOSED,
        QUERYING,
        OPENING,
        OPEN
    }

    private final Context context;
    private final Settings settings;
    private final RandomGenerator random;
    private final Logs logs;
    private State state = State.CLOSED;
    private Origin origin;
    private boolean isNew;
    private boolean hasJoined;
    private long queryDeadline;

    /// Whether the seeds of a new directory are only this node, so that nobody answers its query.
    private boolean isOwnSeed;

    private boolean isAwaited;

    public Directory(Context context, Settings settings, RandomGenerator random, Logs logs) {
        this.context = context;
        this.settings = settings;
        this.random = random;
        this.logs = logs;
    }

    public void start(Event.Started started) {
        if (state != State.CLOSED) {
            throw new IllegalStateException("the node was started twice");
        }
        origin = started.origin().orElse(null);
        isNew = origin == null;
        for (Entry entry : started.entries()) {
            if (entry instanceof Removal removal && removal.origin().equals(origin)) {
                replace("was removed from the cluster");
            } else if (entry instanceof Member member && isOwn(member.origin()) && hasOtherKey(member)) {
                replace("has lost its key");
            }
        }
        if (origin == null) {
            origin = randomOrigin();
        }
        state = State.QUERYING;
        queryDeadline = context.now() + QUERY_NANOS;
        if (!settings.hasSeeds()) {
            open();
        }
    }

    private boolean hasOtherKey(Member member) {
        String key = member.proof().key();
        return context.hasSecurity()
                && !key.isEmpty()
                && !key.equals(context.signatures().key());
    }

    private Origin randomOrigin() {
        return new Origin(settings.name(), random.nextInt() & Origin.MAX_TAG);
    }

    private void replace(String reason) {
        Origin replaced = origin;
        isNew = true;
        origin = randomOrigin();
        context.warn("the data directory " + replaced + " " + reason + "; its node continues as " + origin
                + " and keeps all stored records");
    }

    /// A peer has answered the query of a starting node.
    public void received(Message.DirectoryStatus status) {
        if (state != State.QUERYING) {
            return;
        }
        hasJoined = true;
        // With security, the word of one peer is not enough. The node learns the same later from verified messages.
        boolean isChecked = !isNew && !context.hasSecurity();
        if (isChecked && status.isRemoved()) {
            replace("was removed from the cluster");
        } else if (isChecked && !logs.contains(origin, status.stored())) {
            replace("has lost records that other members have");
        }
        open();
    }

    public void seedsReached(List<String> names) {
        isOwnSeed = isNew && names.stream().allMatch(settings.name()::equals);
        openForPeer();
    }

    /// A peer has sent its hello message, and waits until the directory is open.
    public void peerWaits() {
        isAwaited = true;
        openForPeer();
    }

    /// Without a peer, the node uses the whole time of the query: if it has lost its disk, its cluster needs this time
    /// to connect again, and the node should not begin with an empty map.
    private void openForPeer() {
        if (state == State.QUERYING && isOwnSeed && isAwaited) {
            open();
        }
    }

    private void open() {
        state = State.OPENING;
        context.add(new Effect.OpenOrigin(origin));
    }

    /// Continues with a new tag, because the log of the old one was continued elsewhere, or this node was
    /// removed.
    public void renew(String reason) {
        if (state == State.OPEN) {
            replace(reason);
            hasJoined = true;
            open();
        }
    }

    /// The map would ignore new records with lower numbers than those that it has applied.
    public void applied(Event.ChangesApplied applied) {
        if (isOwn(applied.origin()) && applied.upTo() > logs.received(origin).number()) {
            lostRecords();
        }
    }

    public void lostRecords() {
        renew("has lost records that other members have");
    }

    public void opened() {
        if (state != State.OPENING) {
            throw new IllegalStateException("the store has opened an origin that nobody has requested");
        }
        state = State.OPEN;
        context.add(new Effect.Ready(origin));
    }

    /// The number of the next record. It is at least the wall clock, so that it is higher than all numbers of records
    /// that were lost with the newest writes, with a disk that was restored from a backup, or with a copy of the
    /// directory.
    public long nextNumber(Position last) {
        long millis = Math.min(context.wallMillis(), MAX_MILLIS);
        return Math.max(last.number() + 1, millis << Position.CLOCK_SHIFT);
    }

    @Override
    public void expired() {
        if (context.now() >= alarm()) {
            open();
        }
    }

    @Override
    public long alarm() {
        return state == State.QUERYING ? queryDeadline : Context.NEVER;
    }

    public boolean isQuerying() {
        return state == State.QUERYING;
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    /// Null before [#start].
    public Origin origin() {
        return origin;
    }

    public boolean isOwn(Origin other) {
        return other.equals(origin);
    }

    /// Whether this node has met other members before it has opened the directory.
    public boolean hasJoined() {
        return hasJoined;
    }
}
