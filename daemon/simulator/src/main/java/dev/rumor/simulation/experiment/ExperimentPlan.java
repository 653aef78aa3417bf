package dev.rumor.simulation.experiment;

import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The input of an [Experiment].
///
/// @param nodes number of nodes, 1 to 20,000
/// @param tree clusters with more nodes than [Settings.Tree#minMembers] distribute records along a tree
/// @param rate records per second in the whole cluster, each broadcast by a random node
/// @param payload size of each record in bytes
/// @param quorum the members for which the sender of each record waits
/// @param loss share of the messages that the network loses, 0 to less than 1
/// @param delay one-way delay of the network within a zone
/// @param syncDelay duration of a disk sync
/// @param partitions periods in which the network is split into two random halves
/// @param crashShare share of the nodes that crash once, at a random time, and restart some seconds later
/// @param duration period in which records are broadcast
/// @param usesConnections whether the nodes use connections; otherwise lost messages are not sent again
/// @param isJoining whether the nodes join one after the other; otherwise they already form a cluster when they
///     start
/// @param detectAfter the delay after which the nodes learn of faults; empty if they run the failure detector
public record ExperimentPlan(
        int nodes,
        Settings.Gossip gossip,
        Settings.Tree tree,
        double rate,
        int payload,
        Quorum quorum,
        double loss,
        Delay delay,
        Delay syncDelay,
        List<Span> partitions,
        double crashShare,
        Duration duration,
        long seed,
        boolean usesConnections,
        boolean isJoining,
        Zones zones,
        Optional<Duration> detectAfter) {

    /// The maximum number of [Settings#fixedMembers].
    private static final int MAX_NODES_WITHOUT_CONNECTIONS = 65;

    /// Large enough that no experiment removes records.
    private static final Settings.Retention UNLIMITED =
            new Settings.Retention(1L << 40, 1L << 41, Duration.ZERO, Settings.WhenFull.MAJORITY);

    /// A period, relative to the start of the broadcasts.
    public record Span(Duration from, Duration to) {}

    public ExperimentPlan {
        partitions = List.copyOf(partitions);
    }

    /// Returns the error message for a plan that cannot be simulated.
    public Optional<String> validationError() {
        if (!usesConnections && nodes > MAX_NODES_WITHOUT_CONNECTIONS) {
            return Optional.of("--no-links allows at most " + MAX_NODES_WITHOUT_CONNECTIONS + " nodes, not " + nodes);
        }
        if (zones.names().size() > nodes) {
            return Optional.of("--zones must not exceed --nodes, which is " + nodes);
        }
        if (!usesConnections && zones.bytesPerSecond() > 0) {
            return Optional.of("--zone-bandwidth and --no-links cannot be combined");
        }
        if (!usesConnections && isJoining) {
            return Optional.of("--join and --no-links cannot be combined");
        }
        if (!usesConnections && detectAfter.isPresent()) {
            return Optional.of("--detect-after and --no-links cannot be combined");
        }
        for (Span partition : partitions) {
            if (partition.to().compareTo(duration) > 0) {
                return Optional.of("--partition ends after " + partition.to().toMillis() / 1000.0
                        + " s, but --duration is " + duration.toSeconds() + " s");
            }
        }
        if (expectedRecords() > Statistics.MAX_RECORDS) {
            return Optional.of("--rate and --duration give " + (long) expectedRecords() + " records, and the limit is "
                    + Statistics.MAX_RECORDS);
        }
        return Optional.empty();
    }

    /// The average number of records that nodes broadcast in [#duration].
    double expectedRecords() {
        return rate * duration.toMillis() / 1000;
    }

    SimulationOptions simulationOptions() {
        SimulationOptions options = SimulationOptions.of(nodes, seed)
                .withNetwork(NetworkConditions.GOOD.withDelay(delay).withLoss(loss))
                .withZones(zones)
                .withDisks(syncDelay, Delay.NONE)
                .withSettings(
                        settings -> settings.withGossip(gossip).withTree(tree).withRetention(UNLIMITED));
        options = usesConnections ? options : options.withDatagrams();
        return isJoining ? options.joining() : options;
    }
}
