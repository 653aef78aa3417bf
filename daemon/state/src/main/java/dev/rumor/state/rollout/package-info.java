/// Staged rollouts, as a client of the map.
///
/// | Class | Task |
/// |---|---|
/// | [RolloutEngine] | the part of the replica that calls the others |
/// | [RolloutPlanner] | turns the users of the keys and the [EarlierFailures] into roles and stages |
/// | [RolloutParticipant] | decides which staged values this member shows; only its first step waits for a commit |
/// | [RolloutGates], [RolloutTally] | judge this member, and the reports of all |
/// | [Waves], [JobTally] | look for a member whose jobs need a key, and conclude that none does |
/// | [RolloutWriter] | derives the next write from the map, so any member can take over |
///
/// The definition, each stage and each kind of end are separate entries, so concurrent writers cannot replace each
/// other's decisions. Each member has one entry for its reports. After a lost conflict or a concurrent abort, a member
/// writes the earlier values again with the next rank. Like the final write, this one cannot replace a plain write.
///
/// `docs/reference/rollouts.md` has the rules that users see. These complete them:
///
/// * Among hosts with equal gates, watchers come before single reads, and the starting host after its equals.
/// * A check that only lacks a result since a reboot counts as passing before the stage. On a user without another
///   gate, a deployment accepts any check that recovers.
/// * A member has one use for each key. If a job and another program cover a key, the use is that of the program,
///   unless the current files of the job need the key.
/// * Members report unneeded keys and stopped jobs unless the definition was stored before the cluster version 0.6.
/// * The rule for other services ignores instances in maintenance and checks that already fail. Hosts that have only
///   other checks form one more group.
/// * A manifest without users needs no answers about users, unless it is the only change.
/// * Only a new test clears failed values if a program had received them, or if the host had crashed or was silent.
/// * A completion that has lost is `superseded` while the record of the abort or failure is missing.
/// * The newest ended rollout does not count towards their space. Failed rollouts and those that can be undone get it
///   first. Then the top folder that uses the most loses its oldest ones; the first key decides the folder.
///
/// This package is internal and can change in any release.
package dev.rumor.state.rollout;
