/// The protocol of Rumor as a deterministic state machine.
///
/// The host passes each [Event] to [Node#handle], and performs the [effects][Effect] that it returns. The core
/// has no threads, clocks, files or sockets, so the simulator runs the same code as the daemon.
///
/// **Records.** A node writes its records to one log, whose origin is the data directory. Record numbers only
/// increase. The unit of storage and transfer is a run of records, which is never split. Every position has a
/// hash of all records before it, so members notice if two logs with the same origin differ. `Logs` contains one
/// `OriginLog` per origin. A version vector, the last number of each log, describes what a member has stored.
///
/// **Transfer.** `Publisher` writes the records of clients, and `Sender` sends them from the log. `Routing`
/// decides who receives them next: in a small cluster all members (`Mesh`), with a delivery budget one member
/// that collects them (`Hub`), and in a large cluster the neighbours in a tree (`Tree`). `Paths` leads into other
/// zones and around missing links. Whatever is lost on the way, `AntiEntropy` finds by comparing the records with
/// random members, and `Fetcher` requests it.
///
/// **Receipts.** Each member reports how far it has stored each log (`ReceiptSender`). One member counts these
/// reports (`ReceiptCollector`), and announces which records all members, or a majority, have stored
/// (`CommitAnnouncer`). In a tree, a member confirms all logs at once (`Checkpoints`). `QuorumWaits` and
/// `StatusQueries` answer the clients, and `Retention` removes old records.
///
/// **Members.** All nodes merge the same entries about members into one list, `Membership`. `Presence` publishes
/// the entry of this node, and removes members that are absent for too long. `Liveness` runs the failure detector
/// of the package `liveness`, which finds the absent members. `Directory` gives a data
/// directory a new origin if it has lost records, and `Branches` separates the records of two copies of one
/// directory. `Links` identifies the peers.
///
/// **Security.** If the host provides [Signatures], `MessageVerifier` and `EntryVerifier` remove all statements
/// about other members that have no proof, before the other components see a message.
///
/// `Node` creates these components and passes each event to them. If a result of one component concerns another
/// one, `Node` passes it on.
///
/// This package is internal and can change in any release, except for the types in `docs/java.md`.
package dev.rumor.protocol;
