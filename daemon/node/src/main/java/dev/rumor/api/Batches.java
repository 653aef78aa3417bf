package dev.rumor.api;

import java.util.function.Consumer;

/// A stream of records or changes. The caller requests each batch, so a slow client needs the memory of one batch,
/// and an idle one needs no thread. When the node stops, the last batch is empty.
public interface Batches<T> extends AutoCloseable {

    /// Requests the next batch. Call it again only after the receiver was called, and not after the last batch.
    ///
    /// @param receiver runs on a thread of the node, and must not block
    void next(Consumer<T> receiver);

    /// Whether the current rights of the client still allow this stream.
    boolean isPermitted();

    /// Call this when the client has gone away. A requested batch is then empty.
    @Override
    void close();

    /// Returns the same stream. The observer sees each batch before its receiver does.
    default Batches<T> peek(Consumer<T> observer) {
        Batches<T> source = this;
        return new Batches<>() {
            @Override
            public void next(Consumer<T> receiver) {
                source.next(observer.andThen(receiver));
            }

            @Override
            public boolean isPermitted() {
                return source.isPermitted();
            }

            @Override
            public void close() {
                source.close();
            }
        };
    }
}
