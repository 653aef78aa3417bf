/// Runs consumers on real daemons during faults, and compares the received records with the sent ones.
///
/// | Class | Purpose |
/// |---|---|
/// | `ConsumerTrial` | chooses the seeds |
/// | `ConsumerFaultsIT` | runs them |
/// | `Steps` | the broadcasts, the faults and the recovery |
/// | `Hosts` | the daemons and their links |
/// | `Handler` | a program that reads one consumer |
/// | `History` | the sent records and the events of the handlers |
/// | `Model` | finds the violations in a history |
///
/// `ConsumerChurnIT` and `ConsumerScalingIT` check the rules of `docs/reference/consumers.md` while hosts and processes
/// come and go:
///
/// | Class | Purpose |
/// |---|---|
/// | `ChurnSteps` | restarts, crashes, evictions and senders that are cut off |
/// | `ScalingSteps` | hosts and workers that end in good order, during which no wait may fail |
/// | `Fleet`, `Waits` | start and end the programs, and wait for them |
/// | `Application` | a program, its actions, and the times in which an exception applies to it |
/// | `Agent`, `ConsumerAgent`, `JobAgent` | the process that connects a program to its daemon |
/// | `Timeline` | the programs, the writes, the waits and the reports of the doctor |
/// | `ProgramModel` | finds the violations in a timeline |
package dev.rumor.trial.handling;
