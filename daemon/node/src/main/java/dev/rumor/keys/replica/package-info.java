/// Runs the replica of the keys on the event loop, and passes the requests of clients to it.
/// This package is internal and can change in any release.
package dev.rumor.keys.replica;
