package dev.rumor.client.cli.watch;

import dev.rumor.client.KeyValue;
import dev.rumor.client.cli.files.KeyFiles;
import dev.rumor.client.cli.files.PastAttempts;
import dev.rumor.client.cli.state.KeyState;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Applies the reverts of a change that has failed or is halted.
///
/// A reload fails with all files while its program is down, and the previous files may be the reason why the program
/// cannot start. So the reverted files stay, unless the command refuses them and accepts the previous ones. Other
/// writes of the same change never stay.
@NullMarked
final class RevertRepair {

    enum Outcome {
        /// The change reverts no file.
        NONE(""),
        APPLIED("; only the reverted files were applied"),
        /// The revert is bad.
        REFUSED("; the previous files work, so they stay"),
        KEPT("; the previous files fail too, so the reverted files stay");

        /// Ends the published form of a [ChangeResult], so it must not change.
        final String suffix;

        Outcome(String suffix) {
            this.suffix = suffix;
        }
    }

    private final KeyFiles files;
    private final PastAttempts past;
    private final Optional<ChangeCommand> command;
    private final RevertedKeys reverts;
    private final Consumer<String> log;

    RevertRepair(KeyFiles files, Optional<ChangeCommand> command, RevertedKeys reverts, Consumer<String> log) {
        this.files = files;
        this.past = files.pastAttempts();
        this.command = command;
        this.reverts = reverts;
        this.log = log;
    }

    /// Whether the prepared state only applies reverts, or repeats their command.
    boolean hasOnlyReverts(KeyState state) {
        Set<String> pending = files.pendingKeys();
        return pending.isEmpty()
                ? !reverted(past.failedKeys, state).isEmpty()
                : reverted(pending, state).equals(pending);
    }

    /// On a new host, a revert has nothing to repair, and the reverted files alone would be incomplete.
    private SortedSet<String> reverted(Set<String> keys, KeyState state) {
        return past.hasAppliedAny ? reverts.among(keys, state) : new TreeSet<>();
    }

    /// Call this while the directory contains the last good version.
    Outcome apply(KeyState state) throws IOException {
        Set<String> pending = files.pendingKeys();
        Set<String> reverted = reverted(pending, state);
        if (reverted.isEmpty()) {
            return Outcome.NONE;
        }
        past.failedKeys.addAll(reverted);
        if (!reverted.equals(pending) && applyAlone(reverted)) {
            return Outcome.APPLIED;
        }
        if (tryPreviousFiles(writes(reverted, state))) {
            return Outcome.REFUSED;
        }
        files.writeOnly(reverted);
        files.keep();
        return Outcome.KEPT;
    }

    private boolean applyAlone(Set<String> reverted) throws IOException {
        files.writeOnly(reverted);
        if (!run("only the reverted files")) {
            files.restore();
            return false;
        }
        past.failedKeys.removeAll(reverted);
        files.commit();
        return true;
    }

    /// Returns whether the reverts are bad. They remain so when the program stops later, for example for a reboot.
    private boolean tryPreviousFiles(Map<String, String> writes) throws IOException {
        if (run("the previous files")) {
            past.refusedReverts.clear();
            past.refusedReverts.putAll(writes);
            files.confirmReturn();
        }
        return past.refusedReverts.equals(writes);
    }

    private static Map<String, String> writes(Set<String> keys, KeyState state) {
        Map<String, String> ids = new HashMap<>();
        for (String key : keys) {
            KeyValue value = state.writes().values().get(key);
            ids.put(key, value == null ? "deleted" : value.id().toString());
        }
        return ids;
    }

    private boolean run(String version) throws IOException {
        try {
            if (command.isPresent()) {
                command.get().run(past.failedKeys, log);
            }
            return true;
        } catch (ChangeCommand.FailedException e) {
            log.accept("tried " + version + ", but " + e.getMessage());
            return false;
        }
    }
}
