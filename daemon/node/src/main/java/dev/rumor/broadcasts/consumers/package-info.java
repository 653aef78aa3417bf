/// Readers with a name, which their node remembers; see `docs/reference/consumers.md`. Each name has a system entry, so
/// all members know that it exists. The positions and results are in local files, and other members ask for them.
///
/// Consumers and jobs share these classes:
///
/// | Class | Purpose |
/// |---|---|
/// | `ConsumerRegistry` | the entries of all members, and which of them count |
/// | `ClusterConsumers` | lists, removes and waits |
/// | `HandlingWait`, `WaitResults` | one wait: its questions, and its results |
/// | `ProcessState` | whether a process may still be running |
/// | `LeasesFeature`, `Renewals` | run [dev.rumor.protocol.leases.Leases], and grant the leases of the processes |
/// | `ConsumerSaver`, `ConsumerFiles` | decide when to save a file, and write it |
///
/// These are only for the consumers of broadcasts:
///
/// | Class | Purpose |
/// |---|---|
/// | `ConsumersFeature` | connects the parts to the node |
/// | `LocalConsumers`, `NewConsumer` | create, change and remove the consumers of this node |
/// | `NamedConsumer`, `LocalConsumer` | all processes of a name, and one of them |
/// | `ConsumerLeases` | the leases of their processes |
/// | `ConsumerProgress` | its position and its results, without I/O |
/// | `ConsumerFeed`, `Backlog`, `WaitingTime` | read the log for a connection, and measure the waiting records |
/// | `ConsumerNotes`, `ConsumerFindings` | remember failures, and show them to the doctor |
/// | `AwaitedRecord`, `ConsumerAnswers` | the question about a record, and the answers |
/// | `OriginTrust` | the keys of records, and the problems of the origins that a handler trusts |
/// | `BatchResults` | one result for the topics of a batch |
///
/// All methods run on the event loop, unless they say otherwise.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.broadcasts.consumers;

import org.jspecify.annotations.NullMarked;
