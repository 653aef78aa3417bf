package dev.rumor.frameworks;

import java.time.Duration;

/// How long the purges of an application may take in a situation, and how they may end. Later ones are more lenient.
enum Promise {
    /// No fault, a worker that ends in good order, or the restart of another host's daemon.
    SUCCESS_AT_ONCE(1, true, false),
    /// An absent host, or five seconds without a daemon or a majority.
    FAILURE_AT_ONCE(1, false, true),
    /// The minute without a host may or may not be over.
    ANSWER_AT_ONCE(1, true, true),
    /// A silent process.
    SUCCESS_AFTER_LEASE(8, true, false),
    /// The own daemon is away, or a fault of the network is not known yet. Only the default of `within` holds.
    ANSWER_BY_DEADLINE(10, true, true),
    /// The application itself is frozen.
    NONE(Integer.MAX_VALUE, true, true);

    final Duration limit;
    private final boolean maySucceed;
    private final boolean mayFail;

    Promise(int seconds, boolean maySucceed, boolean mayFail) {
        this.limit = Duration.ofSeconds(seconds);
        this.maySucceed = maySucceed;
        this.mayFail = mayFail;
    }

    boolean allows(boolean isConfirmed) {
        return isConfirmed ? maySucceed : mayFail;
    }
}
