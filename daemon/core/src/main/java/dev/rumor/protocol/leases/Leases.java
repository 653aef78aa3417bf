package dev.rumor.protocol.leases;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.liveness.Timing;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides whether this node may grant leases, and whether those of another member have ended.
///
/// A node grants leases in *terms*. A term ends when the node loses its majority or its origin, or is frozen. Its
/// entries name the term, and a [Ballot] confirms them.
public final class Leases {

    /// How long a process is current after it has asked for a lease.
    public static final long LEASE_MILLIS = 6_000;

    /// A purge fails after five seconds without a majority. A silent link needs two of them to count as down.
    private static final long PATIENCE_MILLIS = 3_000;

    private static final long MILLI = 1_000_000;
    private static final long REVIEW_NANOS = 1_000 * MILLI;

    public enum Refusal {
        NOT_SYNCHRONISED,
        OLD_CLUSTER,
        NO_MAJORITY,
        /// The node has recently paused for seconds, again and again.
        TOO_SLOW,
        /// The entries are not written yet, or a majority has not confirmed them.
        UNCONFIRMED,
        CATCHING_UP
    }

    private final LeaseHost host;
    private final Electorate electorate = new Electorate();
    private final Silences silences;
    private final Pauses pauses;
    private final EndedLeases ended;
    private final Votes votes;
    private final Canvass canvass;

    private @Nullable Roll roll;
    private boolean isReady;
    private long lastNanos;
    private long reviewNanos;
    private long timerNanos = Long.MAX_VALUE;
    private long confirmedUntil;
    private long term;
    private boolean isInTerm;

    /// @param stored the entries of the member list on the disk
    /// @param confirmedUntil from [LeaseHost#saveConfirmedUntil]; [Long#MAX_VALUE] if there is none
    public Leases(LeaseHost host, Timing timing, List<Entry> stored, long confirmedUntil) {
        this.host = host;
        // The slowest reports of an overloaded cluster take ten timeouts. The rest is a reserve.
        this.silences = new Silences(10 * timing.timeout() + (Pauses.MAX_MILLIS + 2 * LEASE_MILLIS) * MILLI);
        this.pauses = new Pauses(timing, silences.nanos(), host.nanos(), host.wallMillis());
        this.ended = new EndedLeases(silences);
        this.votes = new Votes(host, electorate, silences, ended);
        this.canvass = new Canvass(host, electorate, silences, ended, votes, () -> reviewAt(host.nanos()));
        this.confirmedUntil = confirmedUntil;
        this.lastNanos = this.reviewNanos = host.nanos();
        for (Entry each : stored) {
            if (each instanceof Removal removal && removal.removedMillis() < confirmedUntil) {
                electorate.restore(removal.origin());
            }
        }
    }

    /// The time in which a node certainly notices that it has lost its majority, and its last lease ends.
    public long silenceMillis() {
        return silences.nanos() / MILLI;
    }

    /// 0 until this node first has a majority.
    public long term() {
        return term;
    }

    public Electorate electorate() {
        update();
        return electorate;
    }

    /// Whether the processes of this entry of this node may get a lease now.
    public boolean grants(long hash) {
        update();
        return canvass.isConfirmed(hash);
    }

    /// Why an entry is not confirmed.
    public Refusal refusal() {
        if (roll == null || !isReady) {
            return Refusal.NOT_SYNCHRONISED;
        } else if (pauses.isSlow()) {
            return Refusal.TOO_SLOW;
        } else if (!isInTerm) {
            return roll.hasLeases() ? Refusal.NO_MAJORITY : Refusal.OLD_CLUSTER;
        }
        return canvass.isCatchingUp() ? Refusal.CATCHING_UP : Refusal.UNCONFIRMED;
    }

    public boolean isInTerm() {
        return isInTerm;
    }

    /// How long a purge may still wait for members that this node has lost together. They are absent only much later.
    public long patienceMillis() {
        return silences.halfLost().stream()
                .map(lost -> PATIENCE_MILLIS - (host.nanos() - lost) / MILLI)
                .findAny()
                .orElse(Long.MAX_VALUE);
    }

    /// Whether a wait needs the result of this entry. Neither a removal nor a silence ends a lease by itself.
    ///
    /// @param isCache whether its processes use no data without a lease
    /// @param mayRun whether a wait would need its result if it had no leases
    public boolean isAwaited(long hash, boolean isCache, boolean mayRun) {
        update();
        return !ended.contains(hash) || mayRun && !isCache;
    }

    /// The hashes of the entries whose leases have ended. An entry outlasts its member by days, so the host saves them.
    /// Otherwise all waits would fail for a silence after each restart of the whole cluster.
    public Set<Long> ended() {
        return Collections.unmodifiableSet(ended.all());
    }

    /// Call this before the first [#update].
    public void restoreEnded(List<Long> hashes) {
        ended.all().addAll(hashes);
    }

    /// An operator says that the removed members are gone. Call this after each forced eviction. The other members
    /// learn it when they ask.
    public void confirmRemovals() {
        update();
        electorate.confirm(_ -> true);
        review();
    }

    /// The answer of this node to [LeaseHost#ask]; empty if it cannot know one.
    public Optional<Ballot.Vote> vote(Ballot.Request request) {
        update();
        return Optional.ofNullable(roll)
                .filter(each -> isReady && each.hasLeases())
                .map(each -> votes.vote(each, request));
    }

    // --- time and changes

    /// Call this after each event of the node, because even a short loss of the majority can hide a wait.
    public void update() {
        long now = host.nanos();
        boolean wasFrozen = pauses.eventOccurred(
                now, host.wallMillis(), electorate.members().size());
        lastNanos = now;
        if (wasFrozen) {
            votes.wasFrozen();
            interrupt();
        }
        if (wasFrozen
                || now >= reviewNanos
                || host.roll() != roll
                || host.entries() != ended.entries()
                || host.isReady() != isReady) {
            review();
        }
    }

    private void interrupt() {
        silences.setMargin(-1, lastNanos);
        ended.review(lastNanos);
        setInTerm(false);
    }

    private void review() {
        long now = lastNanos;
        reviewNanos = now + REVIEW_NANOS;
        isReady = host.isReady();
        if (host.entries() != ended.entries()) {
            ended.setEntries(host.entries(), now);
        }
        Roll before = roll;
        Roll current = host.roll();
        roll = current;
        if (current == null || before != null && !before.self().equals(current.self())) {
            interrupt();
        }
        if (current == null) {
            return;
        } else if (current != before) {
            electorate.update(current, now);
            silences.update(current, now);
        }
        reviewMajority(current, now);
        ended.review(now);
        setInTerm(isReady && current.hasLeases() && silences.hasMajority() && !pauses.isSlow());
        votes.review(current, isReady, now);
        if (isReady && current.hasLeases() && !pauses.isSlow()) {
            askMembers(current, now);
        }
    }

    /// A removal is confirmed when a majority has had the time to learn it. None of them then counts the old origin, so
    /// the removed host cannot form another majority with them.
    private void reviewMajority(Roll current, long now) {
        if (silences.isSteady(now)) {
            electorate.confirmSeenBy(now - silences.nanos());
        }
        silences.setMargin(electorate.margin(silences::reaches), now);
        if (current.hasVoters() && confirmedUntil != electorate.confirmedUntil()) {
            confirmedUntil = electorate.confirmedUntil();
            host.saveConfirmedUntil(confirmedUntil);
        }
    }

    private void setInTerm(boolean isIn) {
        if (isIn == isInTerm) {
            return;
        }
        isInTerm = isIn;
        canvass.restart();
        if (isIn) {
            term = host.randomId() | 1;
            host.termChanged();
        }
        host.grantsChanged();
    }

    private void askMembers(Roll current, long now) {
        if (isInTerm) {
            Set<Long> own = ended.entries().stream()
                    .filter(each -> each.term() == term && each.writer().equals(current.self()))
                    .map(LeasedEntry::hash)
                    .collect(Electorate.toSet());
            canvass.retain(own);
            canvass.startBallot(current, own);
        }
        reviewAt(canvass.proceed(current, now));
    }

    private void reviewAt(long nanos) {
        reviewNanos = Math.min(reviewNanos, nanos);
        if (nanos < timerNanos) {
            timerNanos = nanos;
            host.schedule(Math.max(0, nanos - host.nanos()), () -> {
                if (timerNanos == nanos) {
                    timerNanos = Long.MAX_VALUE;
                    reviewNanos = Math.min(reviewNanos, nanos);
                    update();
                }
            });
        }
    }
}
