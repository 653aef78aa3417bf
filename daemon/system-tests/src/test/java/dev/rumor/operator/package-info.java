/// Mixes the actions of an operator on real processes, and compares the results with a model. The commands of this
/// build run in the JVM of the test; those of another build run as processes.
///
/// The model states the keys after each exit code 0, and a failed command must change none. `rumor doctor` must name
/// each host with stale or invalid files, and say "ok" after all repairs. Each daemon must then restart.
///
/// `Operator` works with watchers, and `JobOperator` with jobs, grants and signers. `JobChecker` has the invariants of
/// jobs, and `JobCommands` the meaning of each exit code.
///
/// `-Doperator.seed` and `-Doperator.steps` select another run. `-Doperator.launcher=OTHER/rumor` tests another build.
/// With `-Doperator.patience=25 -Doperator.failures=20`, the test waits 25 seconds for watchers and `doctor`, and
/// continues after a failure.
package dev.rumor.operator;
