/// Sends records to other members, and finds and requests those that were lost on the way. Start with [Sender].
///
/// | Class | Task |
/// |---|---|
/// | `Sender` | sends records from the log |
/// | `Fetcher` | requests missing records, and skips them if no member has them |
/// | `PeerLogs` | knows which logs this node lacks, so that the host can keep the order of each sender |
/// | `AntiEntropy` | compares records and member lists with random members |
/// | `EntryExchange`, `OfferedEntries` | sends, offers and requests the entries of the member list |
/// | `ComparisonPolicy` | the steps in which the next two differ |
/// | `ComparisonByList` | a mesh |
/// | `ComparisonBySummary`, `Summaries`, `Buckets` | a tree, in which only the differences travel |
/// | `Branches` | separates two different continuations of a log |
/// | `RelayedStatements` | uses and answers the statements of members without a link |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.transfer;
