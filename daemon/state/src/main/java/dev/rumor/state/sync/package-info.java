/// Compares the map with that of another member, and copies the differences.
package dev.rumor.state.sync;
