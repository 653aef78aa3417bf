package dev.rumor.simulation.keys;

import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.KeyEntry;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Checks the final map against the history: no acknowledged write is lost without a report, and no deleted key
/// returns. A write is exempt only if faults have destroyed it on every disk that had it.
final class LostWriteCheck {

    private final Simulation simulation;
    private final KeyHistory history;
    private final Holders holders;
    private final Lifetimes lifetimes;
    private final Strangers strangers;

    LostWriteCheck(
            Simulation simulation, KeyHistory history, Holders holders, Lifetimes lifetimes, Strangers strangers) {
        this.strangers = strangers;
        this.simulation = simulation;
        this.history = history;
        this.holders = holders;
        this.lifetimes = lifetimes;
    }

    /// All maps must be equal.
    void run() {
        for (String key : history.keys()) {
            KeyEntry entry = simulation.host(0).replica().map().get(key);
            KeyWrite current = entry == null ? null : history.find(entry);
            for (KeyWrite write : history.of(key)) {
                if (current == null) {
                    checkAbsent(write);
                } else {
                    checkReplaced(write, current);
                }
                checkReported(write, current);
            }
        }
    }

    /// Whether another write is lost if this value remains.
    boolean isOutdated(KeyEntry entry) {
        KeyWrite current = history.find(entry);
        return history.of(entry.key()).stream()
                .anyMatch(write -> needsExplanation(write, current) && !mayReplace(current, write));
    }

    private boolean needsExplanation(KeyWrite write, KeyWrite current) {
        return write.isAcknowledged
                && !holders.isDestroyed(write)
                && (current == null || current.original != write)
                && !isUndecidable(write);
    }

    private boolean isExplained(KeyWrite write, KeyWrite current, BooleanSupplier rule) {
        return simulation.exemptions().accept(() -> !needsExplanation(write, current) || rule.getAsBoolean());
    }

    private boolean mayReplace(KeyWrite current, KeyWrite write) {
        return current.isNewerThan(write) ? !undoes(current, write) : hasOutlivedTombstone(current, write);
    }

    /// After a fork, the number of a write does not show whether a node has applied it. If the node has also removed
    /// a newer tombstone, it has the same state whether it has missed the write or has applied its deletion.
    private boolean isUndecidable(KeyWrite write) {
        return strangers.isForgottenBefore(write, write)
                && (hasMoved(write) || history.bypassing(write).findAny().isPresent())
                && simulation.exemptions().allow(Exemption.OLDER_RELEASE);
    }

    /// A node that had trimmed the record knows it only under its former id.
    private boolean hasMoved(KeyWrite write) {
        KeyEntry entry = simulation.host(0).replica().map().get(write.key());
        return entry != null && write.has(entry.version()) && !entry.version().equals(write.version);
    }

    /// A node repeats a deletion whose record is lost. Such a deletion can win a conflict, which the nodes then report.
    /// If a fork has lost a write, the value that its client has replaced does not return.
    private void checkAbsent(KeyWrite write) {
        BooleanSupplier isEnded = () -> history.of(write.key()).stream()
                .anyMatch(other -> !write.isNewerThan(other)
                        && (lifetimes.canEnd(other) || isUndecidable(other) && replacesKnowingly(other, write))
                        && (other.original != null || write.isReported));
        Violation.unless(
                isExplained(write, null, isEnded),
                write.change.lifetime().isWhileUp()
                        ? "the value %s has not returned with its writer; the writes are %s"
                        : "the write %s was lost: its key is absent; the writes are %s",
                write,
                lastWrites(write));
    }

    private void checkReplaced(KeyWrite write, KeyWrite current) {
        Violation.unless(
                isExplained(write, current, () -> mayReplace(current, write)),
                write.isDeletion()
                        ? "a deleted key has returned: %s was followed by %s"
                        : "the write %s was lost: its key has the older value %s",
                write,
                current);
    }

    /// A repeated write must not undo a deletion of this value. Before the cluster version 0.5, it lacks the rank of
    /// the original. A while-up value can then win a reported conflict, or follow a forgotten deletion.
    private boolean undoes(KeyWrite current, KeyWrite write) {
        return write.isDeletion()
                && write.follows(current.original)
                && !(current.change.lifetime().isWhileUp()
                        && (hasLostConflict(write) || strangers.isForgottenBefore(write, current))
                        && simulation.exemptions().allow(Exemption.OLDER_RELEASE));
    }

    private boolean hasLostConflict(KeyWrite write) {
        return history.of(write.key()).stream()
                .anyMatch(other -> other.isReported && (other == write || other.follows(write)));
    }

    /// Tombstones cannot wait forever for a node that is not a member. If an older write of such a node arrives
    /// later, nobody knows any more that its key was deleted.
    private boolean hasOutlivedTombstone(KeyWrite current, KeyWrite write) {
        return history.of(write.key()).stream()
                .filter(other -> !write.isNewerThan(other) && lifetimes.canBeAbsent(other))
                .filter(strangers::precedesRemovedTombstone)
                .anyMatch(other ->
                        isUndecidable(current) || strangers.hasWritten(current) && !other.follows(current.original));
    }

    private void checkReported(KeyWrite write, KeyWrite current) {
        BooleanSupplier isKnown = () -> write.isReported
                || lifetimes.canBeAbsent(write)
                || history.of(write.key()).stream().anyMatch(other -> replacesKnowingly(other, write))
                || holders.isInTrimmedFork(write) && simulation.exemptions().allow(Exemption.UNDETECTED_FORK);
        Violation.unless(
                isExplained(write, current, isKnown),
                "the write %s was lost in a conflict that no node has reported; the writes are %s",
                write,
                lastWrites(write));
    }

    /// A node that has removed a tombstone assumes that it has received all older writes. This is wrong only for
    /// the writes of a node that is not a member.
    private boolean replacesKnowingly(KeyWrite other, KeyWrite write) {
        return (other.isOfClient() || strangers.hasWritten(write))
                && other.isNewerThan(write)
                && (other.disk == write.disk
                        || other.follows(write)
                        || other.change.seen().covers(write.version));
    }

    private List<KeyWrite> lastWrites(KeyWrite write) {
        return history.of(write.key()).stream()
                .filter(other -> other.isNewerThan(write))
                .limit(5)
                .toList();
    }
}
