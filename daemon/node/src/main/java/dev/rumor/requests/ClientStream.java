package dev.rumor.requests;

import dev.rumor.api.Batches;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A reader or a watcher, as a client sees it.
///
/// @param denial checks the current rights of the client
record ClientStream<T>(Consumer<Consumer<T>> source, Supplier<Optional<String>> denial, Runnable end)
        implements Batches<T> {

    /// Closes the stream if the client has gone away in the meantime.
    void passTo(Answer<Batches<T>> answer) {
        pass(this, answer);
    }

    static <T> void pass(Batches<T> stream, Answer<Batches<T>> answer) {
        if (!answer.complete(stream)) {
            stream.close();
        }
    }

    @Override
    public void next(Consumer<T> receiver) {
        source.accept(receiver);
    }

    @Override
    public boolean isPermitted() {
        return denial.get().isEmpty();
    }

    @Override
    public void close() {
        end.run();
    }
}
