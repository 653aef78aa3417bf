/// Runs the replica of the keys on the event loop, and passes the requests of clients to it.
package dev.rumor.host.keys;
