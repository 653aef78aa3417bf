/// Staged rollouts, as a client of the map.
///
/// | Class | Task |
/// |---|---|
/// | [RolloutEngine] | the part of the replica that calls the others |
/// | [RolloutPlanner] | turns the users of the keys and the [EarlierFailures] into roles and stages |
/// | [RolloutParticipant] | decides which staged values this member shows; only its first step waits for a commit |
/// | [RolloutGates], [RolloutTally] | judge this member, and the reports of all |
/// | [RolloutWriter] | derives the next write from the map, so any member can take over |
///
/// The definition, each stage and each kind of end are separate entries, so concurrent writers cannot replace each
/// other's decisions. Each member has one entry for its reports. After a lost conflict or a concurrent abort, a member
/// writes the earlier values again with the next rank. Like the final write, this one cannot replace a plain write.
///
/// This package is internal and can change in any release.
package dev.rumor.state.rollout;
