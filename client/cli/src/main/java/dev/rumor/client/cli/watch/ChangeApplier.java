package dev.rumor.client.cli.watch;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WorkGate;
import dev.rumor.client.cli.files.ChangeTarget;
import dev.rumor.client.cli.files.FileWrites;
import dev.rumor.client.cli.files.KeyFiles;
import dev.rumor.client.cli.files.PastAttempts;
import dev.rumor.client.cli.state.InstanceList;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyStateReader;
import dev.rumor.client.cli.watch.ChangeCommand.FailedException;
import dev.rumor.client.cli.watch.CommandGate.Failure;
import dev.rumor.client.cli.watch.RevertRepair.Outcome;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Applies each new state of the keys on this host: writes the files, runs the command, and restores the files if
/// the command fails.
final class ChangeApplier {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

    private final ChangeTarget target;
    private final Optional<ChangeCommand> command;
    private final Optional<HostResults> results;
    private final Stdio stdio;
    private final InstanceFallback fallback;
    private final RevertedKeys reverts;
    private final PastAttempts past;

    /// Empty without files.
    private final Optional<RevertRepair> repair;

    /// The published result of the current change; empty before the first attempt.
    private Optional<ChangeResult> published = Optional.empty();

    /// The [KeyState#withdrawals] of the state before the current one.
    private int withdrawals;

    /// Whether the current state withdraws a staged value. The target forgets this after the first attempt.
    private boolean isReturn;

    /// The last lines of the command, if it has failed in the current attempt.
    private String output = "";

    /// @param results empty to ignore the results of other hosts
    ChangeApplier(
            ChangeTarget target,
            Optional<ChangeCommand> command,
            Optional<HostResults> results,
            RevertedKeys reverts,
            Stdio stdio) {
        this.target = target;
        this.command = command;
        this.results = results;
        this.stdio = stdio;
        this.reverts = reverts;
        this.past = target.pastAttempts();
        this.repair = target instanceof KeyFiles files
                ? Optional.of(new RevertRepair(files, command, reverts, stdio::printError))
                : Optional.empty();
        this.fallback = new InstanceFallback(this::applyPart, HostLookups::unresolved, stdio::printError);
    }

    /// Applies the newest state again and again, until the watch ends.
    ///
    /// @param delay waits before each change
    /// @param retries whether to repeat a change that was not applied completely
    /// @param work lets a stop wait for the current change
    /// @param gate receives each attempt, with the reason if it has failed
    /// @return whether the directory has moved, so that the caller must continue with a new target
    boolean run(
            KeyStateReader reader,
            Runnable delay,
            boolean retries,
            ApplyStatus status,
            WorkGate work,
            BiConsumer<KeyState, Optional<Failure>> gate)
            throws IOException {
        KeyState last = null;
        Optional<Duration> pause = Optional.empty();
        boolean awaitsNames = false;
        for (KeyState next = reader.next(pause); next != null; next = next(reader, pause, awaitsNames)) {
            boolean isNew = last == null || !next.repeats(last);
            if (isNew && last != null) {
                withdrawals = last.withdrawals();
            }
            isReturn = isNew ? target.isReturn(next) : isReturn;
            // Halted hosts must not all continue at the same time.
            if ((isNew || published.filter(ChangeResult::isHalted).isPresent()) && !isWithdrawal(next)) {
                delay.run();
                next = reader.newest();
            }
            if (!target.whyMoved().isEmpty()) {
                reader.repeat();
                return true;
            }
            if (last == null || !next.repeats(last)) {
                published = Optional.empty();
                pause = Optional.empty();
            }
            last = next;
            status.started(command.map(ChangeCommand::timeout).orElse(Duration.ZERO), reader::hasNewer);
            if (!work.enter()) {
                return false;
            }
            try {
                ChangeResult result = change(next);
                InstanceFallback.Result part =
                        result.isFailed() ? fallBack(next.instances(), reader) : InstanceFallback.Result.NONE;
                if (part.isApplied()) {
                    past.clearFailures();
                    result = success().without(part.omitted(), "rejected instance", "rejected instances");
                }
                boolean isComplete = result.isOk() && target.blockedFiles() == 0;
                pause = (retries && !isComplete) || part.needsRetry()
                        ? Optional.of(pause.map(ChangeApplier::longer).orElse(FIRST_PAUSE))
                        : Optional.empty();
                awaitsNames = part.needsRetry() && !(retries && !isComplete);
                status.finished(problem(result, isComplete, part));
                gate.accept(next, isComplete ? Optional.empty() : Optional.of(new Failure(reason(result), output)));
                report(next.id(), result, awaitsNames ? Optional.empty() : pause);
            } finally {
                work.leave();
            }
        }
        return false;
    }

    /// @param awaitsNames whether the fallback decides about a retry after each pause
    private KeyState next(KeyStateReader reader, Optional<Duration> firstPause, boolean awaitsNames) {
        Optional<Duration> pause = firstPause;
        while (!reader.await(pause)) {
            if (!awaitsNames || fallback.takeRetry()) {
                return reader.newest();
            }
            pause = pause.map(ChangeApplier::longer);
        }
        return reader.next(pause);
    }

    private InstanceFallback.Result fallBack(InstanceList list, KeyStateReader reader) throws IOException {
        Optional<String> file =
                list.lines().isEmpty() || past.failedKeys.isEmpty() ? Optional.empty() : target.goodText(list.key());
        return file.isEmpty() ? InstanceFallback.Result.NONE : fallback.apply(list, file.get(), reader::hasNewer);
    }

    /// Runs the command even for an unchanged file, which shows whether the other instances have caused its failure.
    private boolean applyPart(InstanceList part) throws IOException {
        try {
            target.prepare(KeyState.of(part));
            target.write();
            command.orElseThrow().run(past.failedKeys, stdio::printError);
            requireUnmoved();
        } catch (FailedException | IOException | RumorException e) {
            target.restore();
            return false;
        }
        target.commit();
        return true;
    }

    /// Unlike a gate, the doctor also learns of problems that the current change has not caused.
    private Supplier<String> problem(ChangeResult result, boolean isComplete, InstanceFallback.Result part) {
        if (!isComplete) {
            return () -> "its last change is not applied: " + reason(result);
        }
        return part.isApplied() && part.omitted() > 0
                ? () -> "the command has rejected " + part.omitted() + " of the instances"
                : target.whyOutdated();
    }

    private static String reason(ChangeResult result) {
        return switch (result.kind()) {
            case OK -> "a file cannot be written";
            case FAILED -> result.explanation();
            case HALTED -> result.text();
        };
    }

    /// The return to the stable values protects this host, so neither a delay nor other hosts may prevent it.
    private boolean isWithdrawal(KeyState next) {
        return isReturn || next.withdrawals() != withdrawals;
    }

    private static Duration longer(Duration pause) {
        return Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
    }

    private void report(String change, ChangeResult result, Optional<Duration> pause) {
        if (!result.isOk()) {
            stdio.printError("change " + change + " " + result.text()
                    + pause.map(time -> "; next attempt in " + Quantity.format(time))
                            .orElse(""));
        }
        // Other hosts count the failures, so a halted retry must not withdraw one.
        boolean hidesFailure =
                result.isHalted() && published.filter(ChangeResult::isFailed).isPresent();
        if (!published.equals(Optional.of(result)) && !hidesFailure) {
            published = Optional.of(result);
            results.ifPresent(all -> all.publish(change, result.text()));
        }
    }

    private ChangeResult change(KeyState next) throws IOException {
        output = "";
        try {
            return attempt(next);
        } catch (IOException | RumorException e) {
            target.restore();
            runForReturnedKeys();
            return ChangeResult.failed(message(e), Outcome.NONE);
        }
    }

    private ChangeResult attempt(KeyState next) throws IOException {
        boolean mustRepair = mustRepair(next);
        if (!target.prepare(next) && !target.isUncertain() && !mustRepair) {
            return success();
        }
        Optional<String> reasonToHalt = published.equals(Optional.of(ChangeResult.OK)) || isWithdrawal(next)
                ? Optional.empty()
                : results.flatMap(all -> all.reasonToHalt(next.id()));
        if (reasonToHalt.isEmpty()) {
            return apply(next, mustRepair);
        }
        // A host whose program is down fails with any files, which must not prevent the repair of other hosts.
        boolean allowsReverts = results.flatMap(
                        all -> all.reasonToHalt(next.id(), other -> other.revert() == Outcome.REFUSED))
                .isEmpty();
        if (allowsReverts && repair.isPresent() && repair.get().hasOnlyReverts(next)) {
            return apply(next, mustRepair);
        }
        target.repair();
        runForReturnedKeys();
        return ChangeResult.halted(reasonToHalt.get(), allowsReverts ? applyReverts(next) : Outcome.NONE);
    }

    /// A failed command may have stopped its program, so it runs again when the cause of the failure is taken back.
    private boolean mustRepair(KeyState next) {
        return !past.failedKeys.isEmpty()
                && (isWithdrawal(next)
                        || !next.instances().lines().isEmpty()
                        || !reverts.among(past.failedKeys, next).isEmpty());
    }

    private ChangeResult apply(KeyState next, boolean mustRepair) throws IOException {
        SortedSet<String> changed = new TreeSet<>(target.write());
        if (mustRepair) {
            changed.addAll(past.failedKeys);
        }
        if (command.isPresent() && (!changed.isEmpty() || target.isUncertain())) {
            past.failedKeys.clear();
            past.failedKeys.addAll(changed);
            try {
                command.get().run(changed, stdio::printError);
            } catch (FailedException e) {
                return recover(next, e);
            }
            past.clearFailures();
        }
        requireUnmoved();
        target.commit();
        return success();
    }

    /// The command may have checked the files of another directory.
    private void requireUnmoved() throws IOException {
        String problem = target.whyMoved();
        if (!problem.isEmpty()) {
            throw new IOException(problem);
        }
    }

    private ChangeResult recover(KeyState next, FailedException failure) throws IOException {
        output = failure.lastLines;
        target.restore();
        Outcome outcome = applyReverts(next);
        if (outcome == Outcome.NONE) {
            runForReturnedKeys();
        }
        return ChangeResult.failed(failure.getMessage(), outcome);
    }

    private Outcome applyReverts(KeyState next) throws IOException {
        return repair.isPresent() ? repair.get().apply(next) : Outcome.NONE;
    }

    /// The program must leave a withdrawn value, also if the change that should replace this value is not applied.
    private void runForReturnedKeys() {
        SortedSet<String> keys = target.returnedKeys();
        if (keys.isEmpty() || command.isEmpty()) {
            return;
        }
        try {
            command.get().run(keys, stdio::printError);
            target.confirmReturn();
        } catch (FailedException | IOException | RumorException e) {
            stdio.printError("restored the files from before the rollout, but " + message(e));
        }
    }

    private static String message(Exception e) {
        return e instanceof IOException io ? FileWrites.message(io) : e.getMessage();
    }

    private ChangeResult success() {
        return ChangeResult.OK
                .without(target.refusedKeys(), "key that is no valid path", "keys that are no valid path")
                .without(target.blockedFiles(), "file that cannot be written", "files that cannot be written");
    }
}
