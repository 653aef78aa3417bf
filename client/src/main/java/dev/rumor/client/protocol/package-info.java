/// The parts of the client protocol that the client and the node share.
///
/// This package is internal and can change in any release.
package dev.rumor.client.protocol;
