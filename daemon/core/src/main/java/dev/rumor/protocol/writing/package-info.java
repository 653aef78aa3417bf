/// Writes the records of clients, and makes room for them. Start with [Publisher].
///
/// | Class | Task |
/// |---|---|
/// | `Publisher` | writes the records of clients to the log |
/// | `LagWindow`, `WriteThrottle` | let them wait for slow members, and while the log is full |
/// | `DiskHealth` | notices a hanging log, and states a disk fault and the lag in the member list |
/// | `Retention`, `ClosedLogs` | delete old records, and the logs of removed members |
/// | `Departures` | hands the records over, and leaves the cluster |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.writing;
