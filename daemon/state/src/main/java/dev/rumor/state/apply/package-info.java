/// Applies the logs to the map, and creates the records of this node.
/// This package is internal and can change in any release.
package dev.rumor.state.apply;
