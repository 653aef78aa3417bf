package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// A consumer that calls functions of the application on a thread of its own, see
/// [RumorClient#consume(ConsumerOptions, java.util.function.Consumer, Runnable)]. Any thread can use it.
@NullMarked
public interface RunningConsumer extends AutoCloseable {

    /// Whether the process has a lease, so that no wait can have succeeded without it. Otherwise, the application
    /// can lack records, and should not trust a cache. This method only reads memory.
    boolean isConnected();

    /// Does not wait for a running call of the application. A temporary consumer ends. Call this before the
    /// program exits, or waits count the process until its lease has expired.
    @Override
    void close();
}
