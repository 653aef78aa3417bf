package dev.rumor.wire.entries;

import org.jspecify.annotations.NullMarked;

/// The entry of a consumer or of a job.
@NullMarked
public interface ProgramEntry<T> {

    /// The name of the client to which it belongs.
    String client();

    Lifespan lifespan();

    T with(Lifespan lifespan);
}
