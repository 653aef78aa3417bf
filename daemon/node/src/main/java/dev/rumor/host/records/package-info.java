/// Broadcasts records, and passes the log to its readers.
package dev.rumor.host.records;
