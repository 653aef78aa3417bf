/// Staged rollouts, as a client of the map.
package dev.rumor.state.rollout;
