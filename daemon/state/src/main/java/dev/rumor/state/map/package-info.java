/// The map itself, its snapshots, and the cursors of its watchers.
package dev.rumor.state.map;
