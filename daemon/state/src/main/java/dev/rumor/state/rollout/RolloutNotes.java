package dev.rumor.state.rollout;

import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.CommitPlanner;
import dev.rumor.state.entry.InvalidStateException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps the [RolloutNote]s of this member, for the commits.
///
/// A member shows the values of a rollout for at most one period, although it leaves them without waiting for its
/// disk. Two rules ensure this: the disk names a rollout before the member shows its values, and a member
/// leaves all named rollouts at its start if a save can be missing.
@NullMarked
final class RolloutNotes {

    /// The state of the save that precedes the first note of a rollout.
    enum Reservation {
        WAITING,
        DURABLE,
        FAILED
    }

    /// More than the rollouts that a map keeps. After a restart, a map can lack a rollout for a moment.
    private static final int MAX_NOTES = 128;

    private static final RolloutNote RESERVED = RolloutNote.of(RolloutNote.Step.SOAKING, "reserved");

    private final CommitPlanner commits;
    private final SortedMap<String, RolloutNote> notes = new TreeMap<>();

    /// The number of the commit that names each rollout without a note.
    private final SortedMap<String, Long> reservations = new TreeMap<>();

    private boolean wereDamaged;

    RolloutNotes(CommitPlanner commits, Commit.Notes saved) {
        this.commits = commits;
        try {
            if (saved.rollouts().length > 0) {
                notes.putAll(RolloutNote.decode(saved.rollouts()));
            }
        } catch (InvalidStateException damaged) {
            wereDamaged = true;
        }
        notes.values().removeIf(note -> saved.areFinal() && note.equals(RESERVED));
        notes.replaceAll((id, note) -> afterRestart(note, saved.areFinal()));
    }

    private static RolloutNote afterRestart(RolloutNote note, boolean isComplete) {
        if (note.step() == RolloutNote.Step.SOAKING && !isComplete) { // the values can have caused the crash
            return RolloutNote.of(RolloutNote.Step.WITHDRAWN, "the member restarted during the soak time");
        }
        return note.hasLeft() || isComplete
                ? note
                : RolloutNote.of(RolloutNote.Step.WITHDRAWN, "the member restarted after a crash or a disk failure");
    }

    /// Whether the saved notes were damaged. Only the first call reports this.
    boolean takeDamage() {
        boolean taken = wereDamaged;
        wereDamaged = false;
        return taken;
    }

    @Nullable
    RolloutNote get(String id) {
        return notes.get(id);
    }

    /// Whether a restart without a final save would make the member leave a rollout.
    boolean hasOpenSteps() {
        return !reservations.isEmpty() || notes.values().stream().anyMatch(note -> !note.hasLeft());
    }

    SortedMap<String, RolloutNote> copy() {
        return new TreeMap<>(notes);
    }

    /// Names a rollout on the disk. Repeat the call after each save, until the result is known.
    Reservation reserve(String id) {
        long commit = reservations.computeIfAbsent(id, any -> commits.request());
        return commits.isDurable(commit)
                ? Reservation.DURABLE
                : commits.hasEnded(commit) ? Reservation.FAILED : Reservation.WAITING;
    }

    void put(String id, RolloutNote note) {
        notes.put(id, note);
        reservations.remove(id);
        if (note.step() != RolloutNote.Step.SOAKING) { // the reservation has saved that step
            commits.request();
        }
    }

    /// Forgets old rollouts.
    void update(Set<String> known) {
        reservations.keySet().retainAll(known);
        if (notes.size() > MAX_NOTES) {
            notes.keySet().retainAll(known);
        }
    }

    byte[] encode() {
        SortedMap<String, RolloutNote> all = copy();
        reservations.keySet().forEach(id -> all.put(id, RESERVED));
        return RolloutNote.encode(all);
    }
}
