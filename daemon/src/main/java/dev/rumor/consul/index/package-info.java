/// The indexes of the Consul API. Consul takes them from its replicated log. Rumor has no such order, so each daemon
/// numbers the changes that it serves.
///
/// A counted index also rises after a late write or an aborted rollout, but not after a deletion that is undone before
/// the next read. A changed key has a `ModifyIndex` above the index of the previous answer. Rows that were reported as
/// changed for a foreign index can show their lower `ModifyIndex` again in the next answer. After a crash, each
/// `ModifyIndex` rises once, and so does the `CreateIndex` of the most recently added keys.
///
/// Counters start at random, so two daemons rarely use the same numbers. A switch between daemons raises the index of
/// that client by up to 65,536. Above 2^30, the step is at most 64, so that the range lasts for 30 million more
/// switches.
@NullMarked
package dev.rumor.consul.index;

import org.jspecify.annotations.NullMarked;
