/// The commands that need more than a client. The others are in `dev.rumor.client.cli`.
///
/// | Class | Purpose |
/// |---|---|
/// | `RumorCommand` | lists all commands, and runs one |
/// | `SettingOptions` | offers settings as options |
/// | `DaemonCommand`, `MaelstromCommand` | run one node |
/// | `ClusterCommand`, `VersionBroadcaster` | run several nodes in one process |
/// | `DataCommand`, `ConsulCommand` | `rumor data` and `rumor consul` |
/// | `SimulateCommand`, `ZoneOptions` | `rumor simulate` |
/// | `BenchCommand`, `RumorCluster`, `DaemonCluster` | `rumor bench`, and the nodes that it measures |
/// | `WarmUpCommand`, `ClusterWarmUp` | load the classes for the start-up cache |
package dev.rumor.commands;
