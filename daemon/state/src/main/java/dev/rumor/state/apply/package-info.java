/// Applies the logs to the map, and creates the records of this node.
package dev.rumor.state.apply;
