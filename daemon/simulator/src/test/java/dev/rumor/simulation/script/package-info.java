/// Scenario files: the settings and actions of a simulated cluster as text. [Verb] lists all lines, [Script] parses
/// them, [Player] records or replays them, and [Shrinker] removes those that a failure does not need.
package dev.rumor.simulation.script;
