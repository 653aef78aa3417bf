/// The clients of the swarm that write, read and watch keys, and the checks of everything that they rely on.
package dev.rumor.simulation.keys;
