/// The values of the map and their encodings: entries, records, versions, lifetimes and limits.
/// This package is internal and can change in any release.
package dev.rumor.state.entry;
