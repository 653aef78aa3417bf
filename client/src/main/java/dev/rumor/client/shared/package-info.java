/// Types on top of the public values that both a node and the commands need. Neither depends on the other.
///
/// This package is internal and can change in any release.
package dev.rumor.client.shared;
