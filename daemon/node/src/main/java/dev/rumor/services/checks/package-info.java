/// Runs the checks of this member. It writes to the map only when a state changes.
///
/// A `HealthNotice` overrides the stored states. It travels in the reports of the failure detector, so it needs no
/// disk. After a reboot, the first notice makes all checks critical.
///
/// | Class | Purpose |
/// |---|---|
/// | `CheckRunner`, `CheckResults` | schedule the checks, and keep the latest results |
/// | `CheckAttempts` | resolves a target, applies the `TargetPolicy`, and runs a check once |
/// | `ScriptChecks`, `ScriptProcess`, `ScriptGuard` | run the scripts of service files on separate threads |
/// | `Thresholds`, `Damping`, `OutputBudget` | decide which results are stored |
/// | `HealthRequests`, `Withdrawals` | reports of TTL checks, maintenance, and removals |
/// | `OwnHealth`, `EvidenceStore` | pass the health to the other members, and to the next process |
/// | `CheckSuspension` | announces that this member lacks the memory for its checks |
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.services.checks;

import org.jspecify.annotations.NullMarked;
