package dev.rumor.simulation.script;

/// The parts of a [Script], in the order of a run. The repairs and checks between them are not part of a script, so
/// a script cannot fail because it lacks a repair.
public enum Section {
    /// The settings of the cluster. Each has a default.
    SETUP,
    /// Requests and faults. Afterwards, all faults are repaired.
    FAULTS,
    /// Operators end the paused rollouts. Afterwards, the logs and the maps must converge.
    REPAIRED,
    /// The watchers return. Afterwards, they must have the values of the map.
    CONVERGED,
    /// A host restarts without a network.
    ALONE,
    /// Faults of a healthy cluster. Afterwards, it is repaired and must converge again.
    OUTAGES;

    String header() {
        return "[" + Values.format(this) + "]";
    }
}
