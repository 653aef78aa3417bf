package dev.rumor.protocol.leases;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides when this node becomes a voter, and gives its votes.
final class Votes {

    /// The part of a silence that remains when a node has noticed its partition.
    private static final long HEIR_NANOS = 20_000_000_000L;

    private final LeaseHost host;
    private final Electorate electorate;
    private final Silences silences;
    private final EndedLeases ended;

    /// The last origin of this process that was a voter.
    private @Nullable Origin voter;

    /// The value of [Details#VOTER]; null until this process has set it.
    private @Nullable String detail;

    /// When the majority of this node was last beyond doubt.
    private long steadyNanos = Long.MIN_VALUE;

    Votes(LeaseHost host, Electorate electorate, Silences silences, EndedLeases ended) {
        this.host = host;
        this.electorate = electorate;
        this.silences = silences;
        this.ended = ended;
    }

    void wasFrozen() {
        steadyNanos = Long.MIN_VALUE;
    }

    /// A minority can remove a steady voter as absent, so one host that returns can replace all origins.
    /// The new origin is then an *heir*: it keeps the vote for its ballot, but loses it before a majority can
    /// have confirmed the removal.
    void review(Roll roll, boolean isReady, long now) {
        Origin self = roll.self();
        boolean isSteady = silences.isSteady(now);
        steadyNanos = isSteady ? now : steadyNanos;
        if (isVoter(self)) {
            return;
        }
        boolean needsNoBallot = isReady && (isSteady || !roll.hasVoters());
        if (roll.members().stream()
                .filter(each -> each.origin().equals(self) && each.isActive())
                .anyMatch(each -> needsNoBallot || Electorate.isVoter(each))) {
            becomeVoter(self);
        } else {
            setDetail(now - HEIR_NANOS < steadyNanos && wasRemovedAsAbsent(roll) ? Electorate.heirDetail(self) : "");
        }
    }

    private boolean wasRemovedAsAbsent(Roll roll) {
        return roll.removals().stream()
                .anyMatch(each -> each.origin().equals(voter) && each.reason() == Removal.Reason.ABSENT);
    }

    /// A majority knows this origin, and this node has caught up with that majority.
    void becomeVoter(Origin self) {
        voter = self;
        setDetail(Electorate.voterDetail(self));
    }

    private void setDetail(String value) {
        if (!value.equals(detail)) {
            detail = value;
            host.setVoter(value);
        }
    }

    boolean isVoter(Origin self) {
        return self.equals(voter);
    }

    boolean isHeir(Origin self) {
        return Electorate.heirDetail(self).equals(detail);
    }

    Ballot.Vote vote(Roll roll, Ballot.Request request) {
        boolean agrees = request.number() >= 0
                && silences.hasMajority()
                && electorate.contains(request.member())
                && host.has(request.member(), request.number());
        return new Ballot.Vote(
                agrees,
                agrees ? records(roll, request) : new LinkedHashMap<>(),
                request.suspects().stream().filter(ended::contains).toList(),
                electorate.removalsHash(),
                electorate.allUnconfirmed().stream()
                        .limit(Ballot.MAX_ITEMS)
                        .map(Removal::origin)
                        .toList());
    }

    /// There can be thousands of closed logs, and a member with the same removals knows their ends.
    private Map<Origin, Long> records(Roll roll, Ballot.Request request) {
        boolean needsClosed = request.isNew() && request.removalsHash() != electorate.removalsHash();
        Map<Origin, Long> closed = roll.closedLogs();
        Map<Origin, Long> records = needsClosed ? closed : new LinkedHashMap<>();
        for (Status.LogStatus each : host.logs()) {
            long last = each.stored().number();
            if ((request.isNew() || each.committed() < last) && closed.getOrDefault(each.origin(), 0L) < last) {
                records.put(each.origin(), last);
            }
        }
        return records;
    }
}
