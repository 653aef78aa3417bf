/// Swarm testing: simulates many small clusters, each with its own random configuration and mix of faults. After
/// the faults, each cluster must converge.
///
/// In half of the clusters, clients write, watch and revert keys. Half of these have slow and failing commits, and half
/// of the maps are near their limit. About a third of the clusters have zones. A restored or cloned disk has the logs
/// and the store from one moment; `--copies` gives every cluster security, copied disks, trimming and keys.
///
/// | Feature | Clusters | In every cluster |
/// |---|---|---|
/// | rolling upgrades from the previous release | one in ten | `--without uniform` |
/// | a tree of 10 to 18 hosts | about one in eight | `--without mesh` |
/// | rollouts | one in sixteen | `--rollouts` |
///
/// The comment of each check states its exact rule:
///
/// | Subject | Classes |
/// |---|---|
/// | no record is lost, changed or reordered | `InvariantChecker`, and `assert` statements in the core |
/// | all members and watchers end with the same values | `LivenessCheck`, `MapConvergence`, `RoamingWatcher` |
/// | receipts, readiness, conditions | `ReceiptChecker`, `WaitAllChecker`, `ReadinessChecker`, `KeyWriters` |
/// | no write is lost without a report, and no ended value returns | `LostWriteCheck`, `ReappearanceChecker` |
/// | the history has each value, or states a gap | `HistoryCheck` |
/// | rollouts | `RolloutChecker`, `Applications`, `StagedWatcher`, `RolloutConvergence`, `RolloutRaceCheck` |
/// | only users get staged values, and canaries come first | `RolloutAudience`, `Exposures` |
/// | absences and removals | `AccuracyCheck`, `CompletenessCheck`, `RemovalCheck` |
/// | verdicts, routes and traffic in a `SteadyState` | `StabilityCheck`, `RouteCheck`, `IdleCostCheck` |
/// | the copies of reports and of entries | `FaultCostCheck`, `EntryCostCheck` |
/// | the fault of one host stays there | `ContainmentChecker` |
///
/// After its other checks, each scenario injects up to six outages, such as broken links, NAT and power loss.
/// `--without outages` omits them.
///
/// Some seeds add a second cluster on a good network: one in sixteen a `SickHostRun`, and those with rollouts a
/// `DeploymentRun`, which `--without users` omits. Their programs, health checks, catalogue and answers about users are
/// models; the rest is the real code. In the output, `undone` counts the final writes of rollouts that have lost a
/// race.
package dev.rumor.simulation.swarm;
