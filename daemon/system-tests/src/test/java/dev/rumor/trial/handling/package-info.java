/// Runs consumers on real daemons during faults, and compares the received records with the sent ones.
///
/// | Class | Purpose |
/// |---|---|
/// | `ConsumerFaultsIT` | runs the seeds |
/// | `Steps` | the broadcasts, the faults and the recovery |
/// | `Hosts` | the daemons and their links |
/// | `Handler` | a program that reads one consumer |
/// | `History` | the sent records and the events of the handlers |
/// | `Model` | finds the violations in a history |
package dev.rumor.trial.handling;
