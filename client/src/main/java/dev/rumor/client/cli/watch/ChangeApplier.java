package dev.rumor.client.cli.watch;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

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

    /// The published result of the current change; empty before the first attempt.
    private String published = "";

    /// The [KeyState#withdrawals] of the state before the current one.
    private int withdrawals;

    /// Whether the current state withdraws a staged value. The target forgets this after the first attempt.
    private boolean isReturn;

    /// The changed keys of the last command, if it has failed.
    private SortedSet<String> failedKeys = Collections.emptySortedSet();

    /// @param results empty to ignore the results of other hosts
    ChangeApplier(ChangeTarget target, Optional<ChangeCommand> command, Optional<HostResults> results, Stdio stdio) {
        this.target = target;
        this.command = command;
        this.results = results;
        this.stdio = stdio;
        this.fallback = new InstanceFallback(this::applyPart, HostLookups::unresolved, stdio::printError);
    }

    /// Applies the newest state again and again, until the watch ends.
    ///
    /// @param delay waits before each change
    /// @param retries whether to repeat a change that was not applied completely
    /// @param gate receives each attempt, with the reason if it has failed
    void run(KeyStateReader reader, Runnable delay, boolean retries, BiConsumer<KeyState, Optional<String>> gate)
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
            if ((isNew || published.startsWith(HostResults.HALTED)) && !isWithdrawal(next)) {
                delay.run();
                next = reader.newest();
            }
            if (last == null || !next.repeats(last)) {
                published = "";
                pause = Optional.empty();
            }
            last = next;
            String result = change(next);
            InstanceFallback.Result part = result.startsWith(HostResults.FAILED)
                    ? fallBack(next.instances(), reader)
                    : InstanceFallback.Result.NONE;
            if (part.isApplied()) {
                failedKeys = Collections.emptySortedSet();
                result = success() + without(part.omitted(), "rejected instance", "rejected instances");
            }
            boolean isComplete = result.startsWith(HostResults.OK) && target.blockedFiles() == 0;
            pause = (retries && !isComplete) || part.needsRetry()
                    ? Optional.of(pause.map(ChangeApplier::longer).orElse(FIRST_PAUSE))
                    : Optional.empty();
            awaitsNames = part.needsRetry() && !(retries && !isComplete);
            gate.accept(next, isComplete ? Optional.empty() : Optional.of(reason(result)));
            report(next.id(), result, awaitsNames ? Optional.empty() : pause);
        }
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
                list.lines().isEmpty() || failedKeys.isEmpty() ? Optional.empty() : target.goodText(list.key());
        return file.isEmpty() ? InstanceFallback.Result.NONE : fallback.apply(list, file.get(), reader::hasNewer);
    }

    /// Runs the command even for an unchanged file, which shows whether the other instances have caused its failure.
    private boolean applyPart(InstanceList part) throws IOException {
        try {
            target.prepare(KeyState.of(part));
            target.write();
            command.orElseThrow().run(failedKeys, stdio::printError);
        } catch (IOException | RumorException e) {
            target.restore();
            return false;
        }
        target.commit();
        return true;
    }

    private static String reason(String result) {
        return result.startsWith(HostResults.OK)
                ? "a file cannot be written"
                : result.replaceFirst("^" + HostResults.FAILED, "");
    }

    /// The return to the stable values protects this host, so neither a delay nor other hosts may prevent it.
    private boolean isWithdrawal(KeyState next) {
        return isReturn || next.withdrawals() != withdrawals;
    }

    private static Duration longer(Duration pause) {
        return Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
    }

    private void report(String change, String result, Optional<Duration> pause) {
        if (!result.startsWith(HostResults.OK)) {
            stdio.printError("change " + change + " " + result
                    + pause.map(time -> "; next attempt in " + Quantity.format(time))
                            .orElse(""));
        }
        // Other hosts count the failures, so a halted retry must not withdraw one.
        boolean hidesFailure = result.startsWith(HostResults.HALTED) && published.startsWith(HostResults.FAILED);
        if (!result.equals(published) && !hidesFailure) {
            published = result;
            results.ifPresent(all -> all.publish(change, result));
        }
    }

    /// Returns the result for [HostResults#publish].
    private String change(KeyState next) throws IOException {
        // A command that has failed with a staged value or with other instances may have stopped its program.
        boolean mustRepair = (isWithdrawal(next) || !next.instances().lines().isEmpty()) && !failedKeys.isEmpty();
        try {
            if (!target.prepare(next) && !target.isUncertain() && !mustRepair) {
                return success();
            }
            Optional<String> reasonToHalt = published.equals(HostResults.OK) || isWithdrawal(next)
                    ? Optional.empty()
                    : results.flatMap(all -> all.reasonToHalt(next.id()));
            if (reasonToHalt.isPresent()) {
                target.repair();
                runForReturnedKeys();
                return HostResults.HALTED + reasonToHalt.get();
            }
            SortedSet<String> changed = new TreeSet<>(target.write());
            if (mustRepair) {
                changed.addAll(failedKeys);
            }
            if (command.isPresent() && (!changed.isEmpty() || target.isUncertain())) {
                failedKeys = changed;
                command.get().run(changed, stdio::printError);
                failedKeys = Collections.emptySortedSet();
            }
        } catch (IOException | RumorException e) {
            target.restore();
            runForReturnedKeys();
            return HostResults.FAILED + message(e);
        }
        target.commit();
        return success();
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
        } catch (IOException | RumorException e) {
            stdio.printError("restored the files from before the rollout, but " + message(e));
        }
    }

    private static String message(Exception e) {
        return e instanceof IOException io ? FileWrites.message(io) : e.getMessage();
    }

    private String success() {
        return HostResults.OK
                + without(target.refusedKeys(), "key that is no valid path", "keys that are no valid path")
                + without(target.blockedFiles(), "file that cannot be written", "files that cannot be written");
    }

    private static String without(int count, String one, String many) {
        return count == 0 ? "" : ", without " + count + " " + (count == 1 ? one : many);
    }
}
