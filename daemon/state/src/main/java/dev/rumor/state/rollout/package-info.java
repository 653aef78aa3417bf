/// Staged rollouts, as a client of the map.
/// This package is internal and can change in any release.
package dev.rumor.state.rollout;
