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

    LostWriteCheck(Simulation simulation, KeyHistory history, Holders holders, Lifetimes lifetimes) {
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
        return write.isAcknowledged && !holders.isDestroyed(write) && (current == null || current.original != write);
    }

    private boolean isExplained(KeyWrite write, KeyWrite current, BooleanSupplier rule) {
        return simulation.exemptions().accept(() -> !needsExplanation(write, current) || rule.getAsBoolean());
    }

    private boolean mayReplace(KeyWrite current, KeyWrite write) {
        return current.isNewerThan(write) && !undoes(current, write);
    }

    /// A node repeats a deletion whose record is lost. Such a deletion can win a conflict, which the nodes then report.
    private void checkAbsent(KeyWrite write) {
        BooleanSupplier isEnded = () -> history.of(write.key()).stream()
                .anyMatch(other -> !write.isNewerThan(other)
                        && lifetimes.canEnd(other)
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

    /// A repeated write must not undo a deletion of this value.
    private static boolean undoes(KeyWrite current, KeyWrite write) {
        return write.isDeletion() && write.follows(current.original);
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

    private boolean replacesKnowingly(KeyWrite other, KeyWrite write) {
        return other.isOfClient()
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
