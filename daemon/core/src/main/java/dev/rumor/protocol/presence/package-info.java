/// Announces this node, and finds and removes absent members. Start with [Presence] and [Liveness].
///
/// | Class | Task |
/// |---|---|
/// | `Presence` | publishes the entry of this node, and removes members |
/// | `Liveness`, `AbsenceDetection` | decide which members are absent |
/// | `HeartbeatDetection`, `DetectorNetwork` | run the failure detector of the package `liveness` |
/// | `OracleDetection`, `FailureOracle` | only in a simulation: replace the failure detector |
/// | `Claims` | carries the claims of two processes with the same name |
/// | `NoDetection` | only without connections: considers all members present |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.presence;
