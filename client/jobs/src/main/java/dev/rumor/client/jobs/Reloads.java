package dev.rumor.client.jobs;

import org.jspecify.annotations.NullMarked;

/// Surrounds the reloads of a job. The defaults describe a job that reloads at any time, and that nobody observes.
@NullMarked
interface Reloads extends AutoCloseable {
    Reloads UNOBSERVED = new Reloads() {};

    /// Ends an update without a result, because the sources have changed. The directory has the previous files.
    final class Outdated extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// @param change see [dev.rumor.client.consumers.RestartRequest#change]
    default void beginUpdate(String change) {}

    /// Whether the job can reload without [#awaitTurn].
    default boolean mayReload() throws StepFailure {
        return true;
    }

    /// @throws Outdated if the sources change first
    default void awaitTurn() throws StepFailure {}

    default void beginReload() {}

    /// Call this while the program is starting.
    ///
    /// @throws Outdated if newer keys can replace those with which it starts
    default void requireCurrent() {}

    /// Follows the commands of a reload, if they have succeeded.
    default void awaitHealth() throws StepFailure {}

    default void endReload() {}

    /// @param hasFailed whether the program has failed with the wanted keys
    default void endUpdate(boolean hasFailed) {}

    @Override
    default void close() {}
}
