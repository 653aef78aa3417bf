/// The caches of a client or an embedded node: their values, the stream of the purges that they receive, and the queues
/// of those that they send.
///
/// This package is internal and can change in any release.
package dev.rumor.client.caches;
