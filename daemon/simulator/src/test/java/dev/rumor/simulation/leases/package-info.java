/// Runs the real rules of `dev.rumor.protocol.leases` beside simulated nodes, with their failure detectors and their
/// keys. `swarm --leases` runs many seeds.
///
/// | Classes | Purpose |
/// |---|---|
/// | `Daemon`, `Sessions`, `Registry`, `Wait`, `Program` | models of the daemon's own code, and of applications |
/// | `LeaseChecker` | no process holds a lease without the record of a wait that has succeeded |
/// | `RandomFaults`, `Partitions` | faults that overlap; afterwards, leases and waits must return |
/// | `SingleFaults` | one fault at a time, which must not cost the other hosts their leases |
///
/// A quarter of the clusters with three or more hosts have single faults. One in 40 has a tree of up to 21 hosts, and
/// one in 1,000 has 100 hosts. The faults stay within the guarantee: at most half of the hosts lose their data, no
/// second cluster is founded, and no running host is evicted by force.
package dev.rumor.simulation.leases;
