package dev.rumor.simulation.detection;

/// The guarantees of the failure detector.
public enum Property {
    /// See [AccuracyCheck].
    ACCURACY,
    /// See [CompletenessCheck].
    COMPLETENESS,
    /// See [StabilityCheck].
    STABILITY,
    /// See [IdleCostCheck], [FaultCostCheck] and [EntryCostCheck].
    BOUNDED_COST,

    /// See [RemovalCheck].
    MAJORITY
}
