/// The map itself, its snapshots, and the cursors of its watchers.
/// This package is internal and can change in any release.
package dev.rumor.state.map;
