/// Runs the same cases against the client protocol, HTTP and the embedded node.
package dev.rumor.contract;
