/// Observes a daemon for its HTTP interface: the metrics for Prometheus, and the progress of records for the
/// dashboard.
@NullMarked
package dev.rumor.monitor;

import org.jspecify.annotations.NullMarked;
