/// Connects the rollouts of the replicated map to the gates, the disk, the log and the clients of a node. The
/// decisions are made in [dev.rumor.state.rollout.RolloutEngine]. A method runs on the event loop unless it says
/// otherwise.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.rollouts;

import org.jspecify.annotations.NullMarked;
