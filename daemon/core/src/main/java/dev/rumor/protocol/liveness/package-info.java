/// The failure detector: a member is alive for this node while a path of working links leads to it.
///
/// 1. Each member exchanges heartbeats with a few neighbours, which `Rings` chooses by hash (`Watches`, `Watch`).
///    The rings are the monitoring topology of Suresh et al., "Stable and Consistent Membership at Scale with
///    Rapid", 2018.
/// 2. It sends a report of the members that it hears to all others, along these links (`ReportExchange`), as in
///    link-state routing.
/// 3. Each node computes which members it reaches in the graph of all reports (`Graph`). The report of an
///    unreachable member does not count, so a rack or a partition is detected as fast as one host. A broken link
///    removes one edge and nothing else.
/// 4. If the node has any other link to an unreachable member, it tries this link as a bridge (`Probes`).
/// 5. An unreachable member is only suspected. It is absent when this node's own timer ends (`Verdicts`). A node
///    that was late, or that has lost most members at once, waits longer (Dadgar et al., "Lifeguard", 2018).
///    Shortly before the end, it asks all its peers for reports that it has missed (`Inquiries`).
/// 6. If most members are slow, these steps would make them still slower, so they take more time (`Overload`).
///
/// [FailureDetector] connects these parts. This package is internal and can change in any release.
@NullMarked
package dev.rumor.protocol.liveness;

import org.jspecify.annotations.NullMarked;
