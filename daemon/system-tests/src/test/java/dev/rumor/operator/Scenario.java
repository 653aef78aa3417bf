package dev.rumor.operator;

/// An operator with its model and its checks, for one cluster.
///
/// @param <A> the kinds of its steps
interface Scenario<A> extends AutoCloseable {

    /// Starts the processes, and writes the first keys.
    void begin();

    /// Performs the action, and checks the fleet. Each fault then remains for the next step, or is repaired.
    ///
    /// @return whether the action had its intended effect
    boolean step(A action, long seed);

    /// An action that gives the next one something to work on.
    A ordinaryChange();

    void repairAll();

    /// Checks that the fleet recovers completely.
    void end();

    /// Stops the processes that do not belong to the [Fleet].
    @Override
    default void close() {}
}
