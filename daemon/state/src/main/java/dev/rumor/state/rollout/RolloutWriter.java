package dev.rumor.state.rollout;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.OwnRecords;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateEvent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Writes the entries that advance, end, undo and delete rollouts.
///
/// Each write follows from the map and the saved notes, so a write that is refused or lost is repeated. Two members
/// can make the same write without harm.
@NullMarked
final class RolloutWriter {

    /// If any member can make a write, the members try one after the other in this interval.
    private static final long TURN_NANOS = Duration.ofSeconds(2).toNanos();

    private static final String CLEANUP = "";
    private static final String UNKNOWN_RACE = "a concurrent abort, failure or write has undone the completion";

    private final ReplicaContext context;
    private final OwnRecords records;
    private final RolloutIndex index;
    private final RolloutParticipant participant;

    /// The writer that has won against the final write of each rollout.
    private final TreeMap<String, Origin> conflicts = new TreeMap<>();

    /// When this member makes the write that a rollout, or the cleanup, needs.
    private final TreeMap<String, Long> turns = new TreeMap<>();

    /// The keys of [#turns] that the current round has asked for.
    private final Set<String> needed = new TreeSet<>();

    RolloutWriter(ReplicaContext context, OwnRecords records, RolloutIndex index, RolloutParticipant participant) {
        this.context = context;
        this.records = records;
        this.index = index;
        this.participant = participant;
    }

    /// The definition can arrive after the conflict.
    void conflicted(StateEvent.Conflict conflict) {
        String id = conflict.lost().attributes().rollout();
        if (Rank.of(conflict.lost()).isFinalWriteOf(id)
                && !conflict.winner().attributes().rollout().equals(id)) {
            noteConflict(id, conflict.winner());
        }
        for (Rollout each : index.all()) {
            if (each.hasLostWithSuccessor(conflict)) {
                noteConflict(each.id, conflict.winner());
            }
        }
    }

    private void noteConflict(String id, KeyEntry winner) {
        if (conflicts.size() > 2 * RolloutIndex.MAX_ENDED) {
            conflicts.keySet().retainAll(index.ids());
        }
        conflicts.put(id, winner.writer());
    }

    boolean isWaiting() {
        return !turns.isEmpty();
    }

    void proceed(Origin own) {
        needed.clear();
        participant.report(index.running(), own).ifPresent(this::write);
        for (Rollout each : index.all()) {
            if (!isEnding(each)) {
                proceed(each, own);
            }
        }
        List<Draft> cleanup = needed.isEmpty() ? index.cleanup() : List.of();
        if (!cleanup.isEmpty() && hasTurn(CLEANUP, own)) {
            write(cleanup, Attributes.NONE);
        }
        turns.keySet().retainAll(needed);
    }

    /// Whether this member is writing an end.
    boolean isEnding(Rollout rollout) {
        return Stream.of(RolloutEnd.Cause.values())
                .anyMatch(each -> records.isWriting(RolloutKeys.end(rollout.id, each)));
    }

    private void proceed(Rollout rollout, Origin own) {
        RolloutEnd.Cause cause = rollout.cause();
        RolloutNote note = participant.note(rollout);
        boolean isAdvancer = rollout.advancer().equals(own.name());
        if (cause != null && cause.undoesFinalWrite()) {
            List<Draft> undo = rollout.undo(index);
            if (!undo.isEmpty() && (isAdvancer || hasTurn(rollout.id, own))) {
                undo.add(Draft.put(RolloutKeys.undone(rollout.id), new byte[0]));
                write(undo, Attributes.NONE);
            }
        } else if (note != null && note.step() == RolloutNote.Step.GATE_FAILED) {
            write(tally(rollout)
                    .end(RolloutEnd.Cause.FAILED, Explanation.of(note.reason().ofMember(own.name()))));
        } else if (conflicts.containsKey(rollout.id)
                || cause == RolloutEnd.Cause.COMPLETED && rollout.hasLostToEarlierWrite(index.all())) {
            if (isAdvancer || own.equals(conflicts.get(rollout.id)) || hasTurn(rollout.id, own)) {
                write(tally(rollout).end(RolloutEnd.Cause.CONFLICT, "a concurrent write has changed one of the keys"));
            }
        } else if (rollout.isUndone()) {
            // The end that has caused the undo can be lost with the log of another member. If an abort or a failure
            // is only late, it takes precedence over this end.
            if (hasTurn(rollout.id, own)) {
                write(tally(rollout).end(RolloutEnd.Cause.CONFLICT, UNKNOWN_RACE));
            }
        } else if (rollout.isRunning()) {
            boolean isOverdue = rollout.isOverdue(own, context.nanos(), context.wallMillis());
            if (isOverdue && (isAdvancer || hasTurn(rollout.id, own))) {
                write(tally(rollout).expiry());
            } else if (isAdvancer) {
                advance(rollout);
            }
        } else if (cause == null && (isAdvancer || hasTurn(rollout.id, own))) {
            write(tally(rollout).end(RolloutEnd.Cause.SUPERSEDED, rollout.whySuperseded()));
        }
    }

    private void advance(Rollout rollout) {
        RolloutTally tally = tally(rollout);
        if (!tally.failure().isEmpty()) {
            write(tally.end(RolloutEnd.Cause.FAILED, Explanation.of(tally.failure())));
        } else if (rollout.hasAllBases() && context.status().isCaughtUp()) {
            tally.substitute().ifPresent(position -> write(rollout.substitution(position)));
            if (tally.isWaveComplete()) {
                write(tally.selection(rollout.stage()));
            } else if (tally.isStageHealthy() && !rollout.lacksApproval()) {
                endStage(rollout, tally);
            }
        }
    }

    private void endStage(Rollout rollout, RolloutTally tally) {
        if (rollout.stage() + 1 < rollout.definition.stages().size()) {
            write(tally.selection(rollout.stage() + 1));
        } else if (!tally.untestedKeys().isEmpty()) {
            write(tally.end(RolloutEnd.Cause.FAILED, tally.whyUntested()));
        } else {
            String problem = write(tally.finalWrite(Explanation.NONE), rollout.entry.attributes());
            if (!problem.isEmpty()) {
                write(tally.end(RolloutEnd.Cause.FAILED, "cannot write the stable values: " + problem));
            }
        }
    }

    RolloutTally tally(Rollout rollout) {
        return participant.tally(rollout);
    }

    private boolean hasTurn(String task, Origin own) {
        needed.add(task);
        return context.nanos() >= turns.computeIfAbsent(task, any -> context.nanos() + delay(own));
    }

    private long delay(Origin own) {
        long before = Rollout.presentMembers(context.status()).stream()
                .filter(each -> each.compareTo(own) < 0)
                .count();
        return (before + 1) * TURN_NANOS;
    }

    private void write(Draft draft) {
        write(List.of(draft), Attributes.NONE);
    }

    /// Returns why the write is refused, or an empty string.
    private String write(List<Draft> drafts, Attributes attributes) {
        if (drafts.stream().anyMatch(each -> records.isWriting(each.key()))) {
            return "";
        }
        return records.write(drafts, attributes) instanceof Preparation.Rejected rejected ? rejected.reason() : "";
    }
}
