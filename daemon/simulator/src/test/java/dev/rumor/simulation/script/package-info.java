/// Scenario files: the settings and actions of a simulated cluster as text. [Verb] lists all lines, [Script] parses
/// them, [Player] records or replays them, and [Shrinker] removes those that a failure does not need.
///
/// The repairs and all checks follow the actions by themselves. The seed in a file decides only the timing, the moves
/// of readers and staged watchers, crashes during staging, and the second clusters for services and deployments.
package dev.rumor.simulation.script;
