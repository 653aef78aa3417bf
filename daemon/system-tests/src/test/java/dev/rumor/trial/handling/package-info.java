/// Runs consumers on real daemons during faults, and compares what they get with what was sent.
///
/// | Class | Purpose |
/// |---|---|
/// | `ConsumerFaultsIT` | runs the seeds |
/// | `Steps` | the broadcasts, the faults and the recovery |
/// | `Hosts` | the daemons and their links |
/// | `Handler` | a program that reads one consumer |
/// | `History` | what the test has sent, and what the handlers have seen |
/// | `Model` | finds the violations in a history |
package dev.rumor.trial.handling;
