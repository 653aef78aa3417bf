package dev.rumor.workbench;

import java.time.Duration;
import java.util.function.Supplier;

/// A node that the workbench tests: either a process, or a class of this process. A class uses the [Scheduler]
/// of the workbench, so it can run in virtual time.
public interface NodeUnderTest {

    /// Starts the node. It calls [Environment#started] when it can receive messages.
    void start(Environment environment);

    /// Passes a line to the standard input of the node. The line is encoded by the thread that writes it, so
    /// that long lines do not delay the scheduler.
    void receive(Supplier<String> line);

    /// Stops the node immediately, like SIGKILL. It must not send anything afterwards.
    void kill();

    /// Lets the node run only for a share of the time.
    /// @param share 0 stops the node, and 1 ends the limit
    default void limitCpu(double share) {
        throw new UnsupportedOperationException("this node cannot limit its CPU time");
    }

    /// The resident memory, or 0 if it is unknown.
    default long residentBytes() {
        return 0;
    }

    /// The environment of a node. All methods except [#post] and [#parse] must be called on the thread of the
    /// scheduler.
    interface Environment {

        /// The node can now receive messages.
        void started();

        /// Sends a line of standard output.
        default void send(String line) {
            parse(line).run();
        }

        /// Parses a line of standard output on the calling thread. The result sends the message and must run on
        /// the thread of the scheduler.
        Runnable parse(String line);

        /// The node has ended without being killed.
        /// @param reason a sentence
        void exited(String reason);

        /// Nanoseconds since an arbitrary time.
        long now();

        void after(Duration delay, Runnable action);

        /// Runs an action on the thread of the scheduler. Can be called on any thread.
        void post(Runnable action);
    }
}
