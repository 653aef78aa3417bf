/// The metrics of a node, see [dev.rumor.metrics.NodeMetrics].
///
/// The metrics are derived from the events and effects of the protocol, so that the protocol itself contains no
/// metrics. Labels have only a few possible values, such as message types, states and reasons, so that the
/// number of time series is bounded. For this reason, no metric has one time series for each member.
///
/// This package is internal and can change in any release, except for the types in `docs/reference/java.md`.
package dev.rumor.metrics;
