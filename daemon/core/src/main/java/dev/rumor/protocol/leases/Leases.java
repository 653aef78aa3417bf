package dev.rumor.protocol.leases;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.liveness.Timing;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides whether this node may grant leases, and whether those of another member have ended.
///
/// A node grants leases in *terms*. A term ends when the node loses its majority or its origin, or is frozen. Its
/// entries name the term, and a [Ballot] confirms them. A term never continues, so the leases of an entry have ended
/// for good when half of the members have missed its writer for [#silenceMillis].
public final class Leases {

    /// How long a process is current after it has asked for a lease.
    public static final long LEASE_MILLIS = 6_000;

    /// A node whose events are further apart was frozen. Even a node without peers has one every five seconds.
    private static final long MAX_PAUSE_MILLIS = 8_000;

    private static final long MILLI = 1_000_000;
    private static final long REVIEW_NANOS = 1_000 * MILLI;
    private static final long CATCH_UP_NANOS = 20 * MILLI;
    private static final long REJOIN_NANOS = 10_000 * MILLI;

    /// With this many voters, a newcomer without leases spares the cluster its ballot, and waits for its vote instead.
    private static final int ENOUGH_VOTERS = 16;

    public enum Refusal {
        NOT_SYNCHRONISED,
        OLD_CLUSTER,
        NO_MAJORITY,
        /// The entries are not written yet, or a majority has not confirmed them.
        UNCONFIRMED,
        CATCHING_UP
    }

    private final LeaseHost host;
    private final long silenceNanos;
    private final Electorate electorate = new Electorate();
    private final Silences silences = new Silences();

    /// When this node has first seen each entry, by its hash.
    private Map<Long, Long> seen = new LinkedHashMap<>();

    /// The hashes of the entries whose leases have ended, and of those about which this node has asked.
    private final Set<Long> ended = new LinkedHashSet<>();

    private final Set<Long> asked = new LinkedHashSet<>();

    private @Nullable Roll roll;
    private List<LeasedEntry> entries = List.of();
    private boolean isReady;
    private long lastNanos;
    private long lastMillis;
    private long reviewNanos;
    private long confirmedUntil;

    /// The origin for which this node has claimed its vote, and until when its majority has been beyond doubt.
    private @Nullable Origin voter;

    private long steadyNanos = Long.MIN_VALUE;

    private long term;
    private boolean isInTerm;
    private Set<Long> confirmed = new LinkedHashSet<>();
    private @Nullable Ballot ballot;
    private int attempts;
    private long askNanos;
    private long timerNanos = Long.MAX_VALUE;

    /// @param stored the entries of the member list on the disk
    /// @param confirmedUntil from [LeaseHost#saveConfirmedUntil]; [Long#MAX_VALUE] if there is none
    public Leases(LeaseHost host, Timing timing, List<Entry> stored, long confirmedUntil) {
        this.host = host;
        // The slowest reports of an overloaded cluster take ten timeouts. The rest is a reserve.
        this.silenceNanos = 10 * timing.timeout()
                + Duration.ofMillis(MAX_PAUSE_MILLIS + 2 * LEASE_MILLIS).toNanos();
        this.confirmedUntil = confirmedUntil;
        this.lastNanos = this.reviewNanos = this.askNanos = host.nanos();
        this.lastMillis = host.wallMillis();
        for (Entry each : stored) {
            if (each instanceof Removal removal && removal.removedMillis() < confirmedUntil) {
                electorate.restore(removal.origin());
            }
        }
    }

    /// The time in which a node certainly notices that it has lost its majority, and its last lease ends.
    public long silenceMillis() {
        return silenceNanos / MILLI;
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
        return confirmed.contains(hash);
    }

    /// Why an entry is not confirmed.
    public Refusal refusal() {
        Ballot open = ballot;
        if (roll == null || !isReady) {
            return Refusal.NOT_SYNCHRONISED;
        } else if (!isInTerm) {
            return roll.hasLeases() ? Refusal.NO_MAJORITY : Refusal.OLD_CLUSTER;
        }
        return open != null && electorate.margin(each -> open.hasAgreed(each.origin())) > 0
                ? Refusal.CATCHING_UP
                : Refusal.UNCONFIRMED;
    }

    public boolean isInTerm() {
        return isInTerm;
    }

    /// Whether a wait needs the result of this entry. Neither a removal nor a silence ends a lease by itself.
    ///
    /// @param isCache whether its processes use no data without a lease
    /// @param mayRun whether a wait would need its result if it had no leases
    public boolean isAwaited(long hash, boolean isCache, boolean mayRun) {
        update();
        return !ended.contains(hash) || mayRun && !isCache;
    }

    /// An operator says that the members with unconfirmed removals are gone. The other members learn it by a ballot.
    public void confirmRemovals() {
        electorate.confirm(_ -> true);
        review();
    }

    // --- time and changes

    /// Call this after each event of the node, because even a short loss of the majority can hide a wait.
    public void update() {
        long now = host.nanos();
        long millis = host.wallMillis();
        // The monotonic clock stands still while the host is suspended.
        boolean wasFrozen = Math.max((now - lastNanos) / MILLI, millis - lastMillis) > MAX_PAUSE_MILLIS;
        lastNanos = now;
        lastMillis = millis;
        if (wasFrozen) {
            steadyNanos = Long.MIN_VALUE;
            interrupt();
        }
        if (wasFrozen
                || now >= reviewNanos
                || host.roll() != roll
                || host.entries() != entries
                || host.isReady() != isReady) {
            review();
        }
    }

    private void interrupt() {
        silences.setMargin(-1, lastNanos);
        setInTerm(false);
    }

    private void review() {
        long now = lastNanos;
        reviewNanos = now + REVIEW_NANOS;
        isReady = host.isReady();
        updateEntries(now);
        Roll before = roll;
        Roll current = host.roll();
        roll = current;
        if (current == null || before != null && !before.self().equals(current.self())) {
            interrupt();
        }
        if (current == null) {
            return;
        } else if (current != before) {
            electorate.update(current);
            silences.update(current, now);
        }
        long since = now - silenceNanos;
        electorate.confirm(each -> silences.hasMajoritySince(since) && silences.missesSince(each, since));
        silences.setMargin(electorate.margin(silences::reaches), now);
        entries.stream().filter(each -> isSilent(each, now)).forEach(each -> ended.add(each.hash()));
        saveConfirmedUntil(current);
        setInTerm(isReady && current.hasLeases() && silences.hasMajority());
        if (isReady) {
            reviewVote(current, now);
            proceed(current, now);
        }
    }

    private void updateEntries(long now) {
        if (host.entries() != entries) {
            entries = host.entries();
            Map<Long, Long> before = seen;
            seen = new LinkedHashMap<>();
            entries.forEach(each -> seen.put(each.hash(), before.getOrDefault(each.hash(), now)));
            ended.retainAll(seen.keySet());
            asked.retainAll(seen.keySet());
        }
    }

    private boolean isSilent(LeasedEntry entry, long now) {
        long since = now - Math.max(silenceNanos, entry.silenceMillis() * MILLI);
        return silences.hasHalfSince(since)
                && silences.missesSince(entry.writer(), since)
                && seen.getOrDefault(entry.hash(), now) <= since;
    }

    /// The time is on the disk before a minority removes a member, so that no crash confirms that removal.
    private void saveConfirmedUntil(Roll current) {
        boolean mayRemove = !silences.hasMajority()
                && current.unreachable().stream().anyMatch(each -> each.isEphemeral() || each.hasStopped());
        long until = electorate.unconfirmed().stream()
                .mapToLong(Removal::removedMillis)
                .reduce(mayRemove ? Math.min(confirmedUntil, lastMillis) : Long.MAX_VALUE, Math::min);
        if (until != confirmedUntil) {
            confirmedUntil = until;
            host.saveConfirmedUntil(until);
        }
    }

    private void setInTerm(boolean isIn) {
        if (isIn == isInTerm) {
            return;
        }
        isInTerm = isIn;
        confirmed = new LinkedHashSet<>();
        ballot = null;
        attempts = 0;
        askNanos = lastNanos;
        if (isIn) {
            term = host.randomId() | 1;
            asked.clear();
            host.termChanged();
        }
        host.grantsChanged();
    }

    // --- the vote of this node

    private Optional<Member> own(Roll current) {
        return electorate.members().stream()
                .filter(each -> each.origin().equals(current.self()))
                .findAny();
    }

    private void reviewVote(Roll current, long now) {
        boolean isSteady = silences.hasMajoritySince(now - silenceNanos);
        // A minority has removed this node. The members that do not know its new origin still count the old one.
        boolean wasRemovedInError = voter != null
                && !voter.equals(current.self())
                && now - REJOIN_NANOS < steadyNanos
                && current.removals().stream()
                        .anyMatch(each -> each.origin().equals(voter) && each.reason() == Removal.Reason.ABSENT);
        steadyNanos = isSteady ? now : steadyNanos;
        if (wasRemovedInError
                || own(current)
                        .filter(each ->
                                each.isActive() && (isSteady || !current.hasLeases()) || Electorate.isVoter(each))
                        .isPresent()) {
            becomeVoter(current);
        }
    }

    private void becomeVoter(Roll current) {
        if (!current.self().equals(voter)) {
            voter = current.self();
            host.setVoter(Electorate.voterDetail(current.self()));
        }
    }

    // --- ballots

    private void proceed(Roll current, long now) {
        if (ballot == null && isInTerm) {
            ballot = nextBallot(current);
            attempts = ballot == null ? attempts : 0;
            askNanos = ballot == null ? askNanos : now;
        }
        List<Long> suspects = suspects(now);
        if (!current.hasLeases()
                || ballot == null
                        && suspects.isEmpty()
                        && electorate.unconfirmed().isEmpty()) {
            attempts = 0;
            return;
        }
        if (now >= askNanos) {
            // Each attempt costs all members a message.
            long pause = (50 + 5L * current.members().size() << Math.min(attempts++, 6)) * MILLI;
            askNanos = now + pause;
            ask(current, suspects);
        }
        Ballot open = ballot;
        boolean isBehind = open != null && open.catchUp(host::has);
        if (open != null && electorate.margin(each -> open.counts(each.origin())) > 0) {
            ballot = null;
            confirmed = open.entries;
            becomeVoter(current);
            host.grantsChanged();
            reviewAt(now);
        } else {
            reviewAt(isBehind ? Math.min(askNanos, now + CATCH_UP_NANOS) : askNanos);
        }
    }

    private @Nullable Ballot nextBallot(Roll current) {
        Set<Long> own = entries.stream()
                .filter(each -> each.term() == term && each.writer().equals(current.self()))
                .map(LeasedEntry::hash)
                .collect(Electorate.toSet());
        boolean needsVote = !current.self().equals(voter) && electorate.voters() < ENOUGH_VOTERS;
        if (confirmed.containsAll(own) && !needsVote || own(current).isEmpty()) {
            return null;
        }
        long number = host.logs().stream()
                .filter(each -> each.origin().equals(current.self()) && !own.isEmpty())
                .mapToLong(each -> each.stored().number())
                .sum();
        return new Ballot(number, own);
    }

    /// A node that has just got its majority cannot know yet which leases have ended, but other members can.
    private List<Long> suspects(long now) {
        return !silences.hasHalfSince(now) || silences.hasHalfSince(now - silenceNanos)
                ? List.of()
                : entries.stream()
                        .filter(each -> !silences.reaches(each.writer()))
                        .map(LeasedEntry::hash)
                        .filter(each -> !ended.contains(each) && !asked.contains(each))
                        .limit(Ballot.MAX_ITEMS)
                        .toList();
    }

    private void ask(Roll current, List<Long> suspects) {
        Ballot open = ballot;
        Set<Origin> answered = new LinkedHashSet<>();
        var request = new Ballot.Request(
                current.self(), open == null ? -1 : open.number, !current.self().equals(voter), suspects);
        host.ask(request, (member, vote) -> {
            vote.ended().stream().filter(suspects::contains).forEach(ended::add);
            answered.add(member);
            if (electorate.margin(each -> answered.contains(each.origin())) >= 0) {
                asked.addAll(suspects);
            }
            if (open != null) {
                open.add(member, vote);
            }
            adoptRemovals(vote);
            reviewAt(host.nanos());
        });
    }

    /// A confirmation is a fact, so one member that knows the same removals can pass it on.
    private void adoptRemovals(Ballot.Vote vote) {
        if (vote.removalsHash() == electorate.removalsHash()
                && vote.unconfirmed().size() < Ballot.MAX_ITEMS) {
            electorate.confirm(each -> !vote.unconfirmed().contains(each));
        }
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

    /// The answer of this node to [LeaseHost#ask]; empty if it cannot know one.
    public Optional<Ballot.Vote> vote(Ballot.Request request) {
        update();
        Roll current = roll;
        if (current == null || !isReady || !current.hasLeases()) {
            return Optional.empty();
        }
        boolean agrees = request.number() >= 0
                && silences.hasMajority()
                && electorate.members().stream().anyMatch(each -> each.origin().equals(request.member()))
                && host.has(request.member(), request.number());
        return Optional.of(new Ballot.Vote(
                agrees,
                agrees && request.number() > 0 ? records(current, request.isNew()) : new LinkedHashMap<>(),
                request.suspects().stream().filter(ended::contains).toList(),
                electorate.removalsHash(),
                electorate.unconfirmed().stream()
                        .limit(Ballot.MAX_ITEMS)
                        .map(Removal::origin)
                        .toList()));
    }

    /// A member has caught up with the closed logs before it has become active.
    private Map<Origin, Long> records(Roll current, boolean withCommitted) {
        Set<Origin> closed = current.removals().stream()
                .filter(each -> each.storedUpTo() > 0)
                .map(Removal::origin)
                .collect(Electorate.toSet());
        Map<Origin, Long> records = new LinkedHashMap<>();
        for (Status.LogStatus each : host.logs()) {
            if ((withCommitted || each.committed() < each.stored().number()) && !closed.contains(each.origin())) {
                records.put(each.origin(), each.stored().number());
            }
        }
        return records;
    }
}
