package dev.rumor.simulation.leases;

/// A host has at most one entry for each kind of [Program].
enum Kind {
    CACHE,
    /// A watch or a callback, which can use its data without a lease.
    WATCH
}
