package dev.rumor.api;

import dev.rumor.client.KeyScope;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The command of a watcher. The member is healthy only after the command has succeeded with the staged values. Any
/// thread can call these methods.
@NullMarked
public interface WatcherGate {
    /// Returns the batches of the watcher unchanged. The gate learns from them when the command has to run again.
    Batches<KeyBatch> follow(Batches<KeyBatch> batches);

    /// Replaces the scope of a job. Other watchers have no scope.
    void setScope(KeyScope scope);

    /// The watcher has applied all changes up to the cursor of a `Live` event. An invalid cursor proves nothing.
    void succeeded(String cursor);

    /// Fails the rollouts whose staged values the watcher had at this cursor.
    ///
    /// @param output the last lines of the command, of which the node keeps the last 2,000 characters; may be empty
    void failed(String cursor, String reason, String output);

    /// Like [#failed] for the rollouts of these keys, and like [#succeeded] for the others. Without keys, all fail.
    void refused(String cursor, String reason, String output, List<String> keys);

    /// A sign of life of a watch with a name, and of no other watcher. Its processes together are one gate: a
    /// refusal fails it, but a process that starts, ends or is silent does not count while another has accepted
    /// the values.
    void processAlive();

    /// The watcher has ended. During the soak time, this is a failure unless it returns within seconds.
    void close();
}
