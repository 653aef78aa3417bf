/// Readers with a name, which their node remembers. Each has a system entry, so all members know that it exists. Its
/// position and its results are in a local file, and other members ask for them.
///
/// | Class | Purpose |
/// |---|---|
/// | `ConsumersFeature` | connects the parts to the node |
/// | `LocalConsumers` | creates, changes and removes the consumers of this node |
/// | `LocalConsumer` | one of them: its connection and its state |
/// | `ConsumerProgress` | its position and its results, without I/O |
/// | `ConsumerFeed`, `Backlog` | read the log for a connection, and count the waiting records |
/// | `ConsumerSaver`, `ConsumerFiles` | decide when to save a consumer, and write its file |
/// | `ConsumerRegistry` | the entries of all members |
/// | `ClusterConsumers`, `HandlingWait` | ask the members |
/// | `ConsumerAnswers` | answers them |
///
/// All methods run on the event loop, unless they say otherwise.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.consumers;

import org.jspecify.annotations.NullMarked;
