package dev.rumor.state.rollout;

import dev.rumor.state.entry.InvalidStateException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps the [RolloutNote]s of this member, and saves them in the background.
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

    private final RolloutHost local;
    private final Runnable saveEnded;
    private final SortedMap<String, RolloutNote> notes = new TreeMap<>();
    private final SortedMap<String, Reservation> reservations = new TreeMap<>();
    private int unfinishedSaves;
    private boolean hasSaveFailed;
    private boolean wereDamaged;

    RolloutNotes(RolloutHost local, Runnable saveEnded) {
        this.local = local;
        this.saveEnded = saveEnded;
        RolloutHost.Saved saved = local.saved();
        try {
            if (saved.bytes().length > 0) {
                notes.putAll(RolloutNote.decode(saved.bytes()));
            }
        } catch (InvalidStateException damaged) {
            wereDamaged = true;
        }
        notes.replaceAll((id, note) -> afterRestart(note, saved.isComplete()));
    }

    private static RolloutNote afterRestart(RolloutNote note, boolean isComplete) {
        if (note.step() == RolloutNote.Step.SOAKING) { // the values can have caused the restart
            return RolloutNote.of(RolloutNote.Step.WITHDRAWN, "the member restarted during the soak time");
        }
        return note.hasLeft() || isComplete
                ? note
                : RolloutNote.of(RolloutNote.Step.WITHDRAWN, "the member restarted after a crash or a disk failure");
    }

    boolean wereDamaged() {
        return wereDamaged;
    }

    @Nullable
    RolloutNote get(String id) {
        return notes.get(id);
    }

    SortedMap<String, RolloutNote> copy() {
        return new TreeMap<>(notes);
    }

    /// Names a rollout on the disk. Repeat the call after each save, until the result is known.
    Reservation reserve(String id) {
        if (!reservations.containsKey(id) && unfinishedSaves == 0) { // limits the saves that wait for the disk
            reservations.put(id, Reservation.WAITING);
            save(isDurable -> reservations.replace(id, isDurable ? Reservation.DURABLE : Reservation.FAILED));
        }
        return reservations.getOrDefault(id, Reservation.WAITING);
    }

    void put(String id, RolloutNote note) {
        notes.put(id, note);
        reservations.remove(id);
        if (note.step() != RolloutNote.Step.SOAKING) { // the reservation has saved that step
            save(isDurable -> {});
        }
    }

    /// Forgets old rollouts, and repeats a failed save.
    void update(Set<String> known) {
        reservations.keySet().retainAll(known);
        if (notes.size() > MAX_NOTES) {
            notes.keySet().retainAll(known);
        }
        if (hasSaveFailed && unfinishedSaves == 0) {
            save(isDurable -> {});
        }
    }

    private void save(Consumer<Boolean> done) {
        SortedMap<String, RolloutNote> all = copy();
        reservations.keySet().forEach(id -> all.put(id, RolloutNote.of(RolloutNote.Step.SOAKING, "")));
        unfinishedSaves++;
        local.save(RolloutNote.encode(all), isDurable -> {
            unfinishedSaves--;
            hasSaveFailed = !isDurable;
            done.accept(isDurable);
            saveEnded.run();
        });
    }
}
