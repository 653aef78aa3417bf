/// Compares the map with that of another member, and copies the differences.
/// This package is internal and can change in any release.
package dev.rumor.state.sync;
