package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The versions of a node and of its cluster.
///
/// @param daemon the version of Rumor that the node runs, for example `0.3.0`
/// @param cluster the release whose features the cluster can use, for example `0.2`. It rises when all members
///     allow this, and never falls
/// @param heldBackBy the names of the members that keep the cluster version below that of the newest member,
///     because they run an older release or have the setting `max-cluster-version`
@NullMarked
public record Versions(String daemon, String cluster, List<String> heldBackBy) {}
