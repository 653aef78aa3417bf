/// The messages between nodes.
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.message;
