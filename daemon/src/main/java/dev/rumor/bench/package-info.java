/// `rumor bench`: measures how fast a cluster in this process delivers records, and compares it with bare Netty.
/// It also measures an idle daemon.
///
/// [Benchmark] runs the rounds, [Measurement] puts the load on one cluster, and [DeliveryChecker] checks that
/// each record arrives exactly once. [IdleDaemon] and [HttpComparison] start daemons in separate processes. The
/// command starts the nodes of the cluster, so this package does not depend on them.
package dev.rumor.bench;
