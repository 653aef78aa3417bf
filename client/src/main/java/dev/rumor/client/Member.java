package dev.rumor.client;

import java.time.Instant;
import java.util.List;

/// A member of the cluster, as seen by one node.
///
/// @param state `joining` (the member does not have all records yet) or `active`
/// @param reachability `self`, `connected`, `indirect` (connected to other members), or `absent` (not reachable
///     by any member)
/// @param ephemeral whether the member loses its records when it stops
/// @param joined when the member joined the cluster
/// @param addresses the addresses that other members connect to, each as `host:port`
/// @param version the version of Rumor that the member runs
public record Member(
        String name,
        String state,
        String reachability,
        boolean ephemeral,
        Instant joined,
        List<String> addresses,
        String version) {}
