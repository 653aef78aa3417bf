/// Broadcasts records, and passes the log to its readers.
/// This package is internal and can change in any release.
package dev.rumor.host.records;
