package dev.rumor.client.cli;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/// Applies each new state of the keys on this host: writes the files, runs the command, and restores the files if
/// the command fails.
final class ChangeApplier {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

    private final ChangeTarget target;
    private final Optional<ChangeCommand> command;
    private final Optional<HostResults> results;
    private final Stdio stdio;

    /// The published result of the current change; empty before the first attempt.
    private String published = "";

    /// @param results empty to ignore the results of other hosts
    ChangeApplier(ChangeTarget target, Optional<ChangeCommand> command, Optional<HostResults> results, Stdio stdio) {
        this.target = target;
        this.command = command;
        this.results = results;
        this.stdio = stdio;
    }

    /// Applies the newest state again and again, until the watch ends.
    ///
    /// @param delay waits before each change
    /// @param retries whether to repeat a change that was not applied completely
    void run(KeyStateReader reader, Runnable delay, boolean retries) throws IOException {
        KeyState last = null;
        Optional<Duration> pause = Optional.empty();
        for (KeyState next = reader.next(pause); next != null; next = reader.next(pause)) {
            // Halted hosts must not all continue at the same time.
            if (last == null || !next.repeats(last) || published.startsWith(HostResults.HALTED)) {
                delay.run();
                next = reader.newest();
            }
            if (last == null || !next.repeats(last)) {
                published = "";
                pause = Optional.empty();
            }
            last = next;
            String result = change(next);
            boolean isComplete = result.startsWith(HostResults.OK) && target.blockedFiles() == 0;
            pause = retries && !isComplete
                    ? Optional.of(pause.map(ChangeApplier::longer).orElse(FIRST_PAUSE))
                    : Optional.empty();
            report(next.id(), result, pause);
        }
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
        try {
            if (!target.prepare(next) && !target.isUncertain()) {
                return success();
            }
            Optional<String> reasonToHalt = published.equals(HostResults.OK)
                    ? Optional.empty()
                    : results.flatMap(all -> all.reasonToHalt(next.id()));
            if (reasonToHalt.isPresent()) {
                target.repair();
                return HostResults.HALTED + reasonToHalt.get();
            }
            SortedSet<String> changed = target.write();
            if (command.isPresent() && (!changed.isEmpty() || target.isUncertain())) {
                command.get().run(changed, stdio::printError);
            }
        } catch (IOException | RumorException e) {
            target.restore();
            return HostResults.FAILED + (e instanceof IOException io ? FileWrites.message(io) : e.getMessage());
        }
        target.commit();
        return success();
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
