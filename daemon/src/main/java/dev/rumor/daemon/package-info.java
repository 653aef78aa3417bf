/// Runs a node with its front ends, from the start of the process to its end.
///
/// | Class | Purpose |
/// |---|---|
/// | `DaemonRun` | reads the settings, starts the node, and waits for its end |
/// | `DaemonNode`, `FrontEnds` | a node with the interfaces that are switched on |
/// | `HttpApi`, `ConsulApi` | connect a server to the node |
/// | `RolloutPlanJson` | reads the bodies of rollouts for `HttpApi` |
/// | `DaemonReload`, `SettingFiles` | handle SIGHUP, and find changed settings |
/// | `NodeLifecycle`, `HostShutdown`, `SystemdNotifier` | report the start, and stop nodes on a signal |
/// | `IdleHeap` | returns unused heap to the system |
package dev.rumor.daemon;
