package dev.rumor.protocol.leases;

import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Asks all members: for the [Ballot] of this node, and for the ended leases and confirmed removals that it has missed.
/// Each request costs all members a message, so a node that has had its majority for a while needs none.
final class Canvass {

    private static final long MILLI = 1_000_000;
    private static final long CATCH_UP_NANOS = 20 * MILLI;

    /// With this margin, a newcomer without leases waits until it is steady, instead of asking.
    private static final int SAFE_MARGIN = 16;

    private final LeaseHost host;
    private final Electorate electorate;
    private final Silences silences;
    private final EndedLeases ended;
    private final Votes votes;
    private final Runnable answered;

    /// The hashes of the own entries that a majority has confirmed in this term.
    private Set<Long> confirmed = new LinkedHashSet<>();

    private @Nullable Ballot ballot;
    private long removalsHash;
    private int attempts;
    private long askedNanos;

    Canvass(
            LeaseHost host,
            Electorate electorate,
            Silences silences,
            EndedLeases ended,
            Votes votes,
            Runnable answered) {
        this.host = host;
        this.electorate = electorate;
        this.silences = silences;
        this.ended = ended;
        this.votes = votes;
        this.answered = answered;
        this.askedNanos = host.nanos();
    }

    boolean isConfirmed(long hash) {
        return confirmed.contains(hash);
    }

    /// Whether a majority has agreed, and this node lacks some of its records.
    boolean isCatchingUp() {
        Ballot open = ballot;
        return open != null && electorate.margin(each -> open.hasAgreed(each.origin())) > 0;
    }

    /// A term begins or ends.
    void restart() {
        confirmed = new LinkedHashSet<>();
        ballot = null;
        attempts = 0;
    }

    /// An entry that returns needs another ballot, because a wait can have missed it in between.
    void retain(Set<Long> own) {
        confirmed.retainAll(own);
        if (ballot != null && !own.containsAll(ballot.entries)) {
            ballot = null;
        }
    }

    /// Call this during a term.
    ///
    /// @param own the hashes of the entries of this node for this term
    void startBallot(Roll roll, Set<Long> own) {
        boolean needsVote = !votes.isVoter(roll.self()) && (votes.isHeir(roll.self()) || isMarginThin());
        if (ballot == null && (needsVote || !confirmed.containsAll(own)) && electorate.contains(roll.self())) {
            long number = host.logs().stream()
                    .filter(each -> each.origin().equals(roll.self()) && !own.isEmpty())
                    .mapToLong(each -> each.stored().number())
                    .sum();
            ballot = new Ballot(number, own);
            askedNanos = host.nanos();
            attempts = 0;
        }
    }

    private boolean isMarginThin() {
        return silences.margin() < SAFE_MARGIN;
    }

    /// Returns when to call it again.
    long proceed(Roll roll, long now) {
        Ballot open = ballot;
        boolean isBehind = open != null && open.catchUp(host::has);
        if (open != null && electorate.margin(each -> open.counts(each.origin())) > 0) {
            ballot = null;
            confirmed = open.entries;
            votes.becomeVoter(roll.self());
            host.grantsChanged();
            return now;
        }
        List<Long> suspects = ended.suspects(now);
        boolean doubtsRemovals = !electorate.allUnconfirmed().isEmpty() && isMarginThin() && !silences.isSteady(now);
        if (open == null && suspects.isEmpty() && !doubtsRemovals) {
            attempts = 0;
            return Long.MAX_VALUE;
        }
        if (removalsHash != electorate.removalsHash()) {
            removalsHash = electorate.removalsHash();
            attempts = Math.min(attempts, 2);
        }
        if (now >= nextRequest()) {
            attempts++;
            askedNanos = now;
            ask(roll, suspects);
        }
        return isBehind ? Math.min(nextRequest(), now + CATCH_UP_NANOS) : nextRequest();
    }

    /// The first request waits a moment, because it would overtake the record with the entries.
    private long nextRequest() {
        long pause = (50 + 5L * electorate.members().size()) * MILLI;
        return askedNanos + (attempts == 0 ? pause / 8 : pause << Math.min(attempts - 1, 6));
    }

    private void ask(Roll roll, List<Long> suspects) {
        Ballot open = ballot;
        boolean isNew = !votes.isVoter(roll.self());
        if (open != null && isNew) {
            open.require(roll.closedLogs());
        }
        Set<Origin> members = new LinkedHashSet<>();
        var request = new Ballot.Request(roll.self(), open == null ? -1 : open.number, isNew, removalsHash, suspects);
        host.ask(request, (member, vote) -> {
            members.add(member);
            if (!suspects.isEmpty()) {
                ended.answered(suspects, vote.ended(), electorate.margin(each -> members.contains(each.origin())) >= 0);
            }
            if (open != null) {
                open.add(member, vote);
            }
            // A confirmation is a fact, so one member that knows the same removals can pass it on.
            if (vote.removalsHash() == electorate.removalsHash()
                    && vote.unconfirmed().size() < Ballot.MAX_ITEMS) {
                electorate.confirm(each -> !vote.unconfirmed().contains(each));
            }
            answered.run();
        });
    }
}
