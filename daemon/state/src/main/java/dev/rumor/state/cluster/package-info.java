/// The rules that depend on the other members: the first synchronisation, the clock, presence and memory.
/// This package is internal and can change in any release.
package dev.rumor.state.cluster;
