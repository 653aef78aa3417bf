package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// A consumer that calls functions of the application on a thread of its own, see
/// [RumorClient#consume(ConsumerOptions, java.util.function.Consumer, Runnable)]. Any thread can use it.
@NullMarked
public interface RunningConsumer extends AutoCloseable {

    /// False while the consumer cannot reach its daemon, while the daemon cannot reach its cluster, and after the
    /// end. The application can then lack records, so it should not trust a cache.
    boolean isConnected();

    /// Does not wait for a running call of the application. A temporary consumer ends.
    @Override
    void close();
}
