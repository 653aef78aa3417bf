/// The protocol of Rumor as a deterministic state machine.
///
/// The host passes each [Event] to `Node.handle`, and performs the [effects][Effect] that it returns. The core has no
/// threads, clocks, files or sockets, so the simulator runs the same code as the daemon.
///
/// A node writes its records to one log, whose origin is the data directory. Record numbers only increase. The unit of
/// storage and transfer is a run of records, which is never split. Every position has a hash of all records before it,
/// so members notice if two logs with the same origin differ. A version vector, the last number of each log, describes
/// what a member has stored.
///
/// **Where to start.** Read [Event], [Effect], `Message` and `Node`. Then follow one record through `Publisher`,
/// `Logs`, `Sender`, `ReceiptTracker` and `Retention`.
///
/// **Packages.** Each one uses only those before it, which `ArchitectureTest` checks.
///
/// | Package | Content |
/// |---|---|
/// | `version`, `log`, `health`, `cluster`, `message` | the values that nodes store and exchange |
/// | `offers` | requests each offered entry or report from one peer |
/// | `liveness` | the failure detector |
/// | this package | the contract with the host; [Context] and [Timed] for the components |
/// | `members` | the member list and the cluster version |
/// | `origins` | the state of each log |
/// | `links` | the connections, and the state of each one |
/// | `query` | questions of the host to all members |
/// | `leases` | who may grant leases, and whose leases have ended |
/// | `routing` | the mesh, the tree, zones and detours |
/// | `presence` | the entry of this node, and absent members |
/// | `receipts` | which members have stored which records |
/// | `transfer` | sends, compares and requests records and entries |
/// | `writing` | writes and trims records |
/// | `trust` | with [Signatures]: checks the statements of peers |
/// | `node` | creates the components, and passes each event to them |
///
/// **State.** Only the class that declares a field assigns it. Other classes report what has happened, for example
/// with `link.progress().restart()`. The owner states its invariants with `assert`, which tests and the swarm enable.
/// An assertion takes constant time, and finds a bug of this node. No message of a peer may violate it.
///
/// This package is internal and can change in any release, except for the types in `docs/reference/java.md`.
package dev.rumor.protocol;
