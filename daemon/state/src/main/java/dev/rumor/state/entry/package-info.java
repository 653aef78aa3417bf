/// The values of the map and their encodings: entries, records, versions, lifetimes and limits.
package dev.rumor.state.entry;
