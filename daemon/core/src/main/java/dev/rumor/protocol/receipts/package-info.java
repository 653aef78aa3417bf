/// Finds out which members have stored which records. Each member reports how far it has stored each log. One member
/// counts these receipts, and announces the commits.
///
/// | Class | Task |
/// |---|---|
/// | `ReceiptTracker` | creates the other classes; the only public one |
/// | `ReceiptPolicy` | the decisions in which a mesh and a tree differ |
/// | `ReceiptSender` | sends the receipts of this node, and forwards those of others |
/// | `ReceiptCollector`, `ReceiptTable`, `StoredCounts` | count the receipts, and determine the commits |
/// | `ReceiptQueries` | asks for receipts and commits that were lost |
/// | `Checkpoints`, `CheckpointSender`, `CheckpointTable` | send, confirm and count checkpoints |
/// | `CommitAnnouncer` | sends the commits to the other members |
/// | `QuorumWaits`, `WaitPolls`, `StatusQueries` | answer clients that wait for receipts, or ask for them |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.receipts;
