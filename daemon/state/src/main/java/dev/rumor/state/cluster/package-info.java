/// The rules that depend on the other members: the first synchronisation, the clock, presence and memory.
package dev.rumor.state.cluster;
