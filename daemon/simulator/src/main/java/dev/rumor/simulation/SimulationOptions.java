package dev.rumor.simulation;

import dev.rumor.protocol.Settings;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.function.UnaryOperator;

/// The configuration of a simulation.
///
/// @param hosts number of hosts, at least 1
/// @param seed seed of all random numbers
/// @param existingCluster whether all hosts are already members when they start; otherwise they join one after
///     the other
/// @param usesConnections whether the hosts use connections; otherwise they use datagrams, which can be lost,
///     duplicated and reordered
/// @param network initial conditions of the network
/// @param syncDelay duration of a disk sync
/// @param readDelay duration of each read from a disk; reads can finish in another order than they started
/// @param keepsDiskHistory whether [dev.rumor.simulation.disk.SimulatedDisk#copy] can be used; this needs more
///     memory
/// @param configure changes the settings of the nodes, except for names and addresses
public record SimulationOptions(
        int hosts,
        long seed,
        boolean existingCluster,
        boolean usesConnections,
        NetworkConditions network,
        Delay syncDelay,
        Delay readDelay,
        boolean keepsDiskHistory,
        UnaryOperator<Settings> configure,
        Zones zones) {

    public SimulationOptions {
        if (hosts < 1) {
            throw new IllegalArgumentException("hosts must be at least 1, not " + hosts);
        }
    }

    /// Options without zones.
    public SimulationOptions(
            int hosts,
            long seed,
            boolean existingCluster,
            boolean usesConnections,
            NetworkConditions network,
            Delay syncDelay,
            Delay readDelay,
            boolean keepsDiskHistory,
            UnaryOperator<Settings> configure) {
        this(
                hosts,
                seed,
                existingCluster,
                usesConnections,
                network,
                syncDelay,
                readDelay,
                keepsDiskHistory,
                configure,
                Zones.NONE);
    }

    /// Returns the options of an existing cluster with a good network and good disks.
    public static SimulationOptions of(int hosts, long seed) {
        return new SimulationOptions(
                hosts,
                seed,
                true,
                true,
                NetworkConditions.GOOD,
                Delay.constant(Duration.ofMillis(1)),
                Delay.NONE,
                false,
                UnaryOperator.identity());
    }

    public SimulationOptions withNetwork(NetworkConditions newNetwork) {
        return new SimulationOptions(
                hosts,
                seed,
                existingCluster,
                usesConnections,
                newNetwork,
                syncDelay,
                readDelay,
                keepsDiskHistory,
                configure,
                zones);
    }

    public SimulationOptions withZones(Zones newZones) {
        return new SimulationOptions(
                hosts,
                seed,
                existingCluster,
                usesConnections,
                network,
                syncDelay,
                readDelay,
                keepsDiskHistory,
                configure,
                newZones);
    }

    public SimulationOptions withDisks(Delay newSyncDelay, Delay newReadDelay) {
        return new SimulationOptions(
                hosts,
                seed,
                existingCluster,
                usesConnections,
                network,
                newSyncDelay,
                newReadDelay,
                keepsDiskHistory,
                configure,
                zones);
    }

    public SimulationOptions withDiskHistory() {
        return new SimulationOptions(
                hosts, seed, existingCluster, usesConnections, network, syncDelay, readDelay, true, configure, zones);
    }

    public SimulationOptions joining() {
        return new SimulationOptions(
                hosts, seed, false, usesConnections, network, syncDelay, readDelay, keepsDiskHistory, configure, zones);
    }

    public SimulationOptions withDatagrams() {
        return new SimulationOptions(
                hosts, seed, existingCluster, false, network, syncDelay, readDelay, keepsDiskHistory, configure, zones);
    }

    public SimulationOptions withSettings(UnaryOperator<Settings> newConfigure) {
        return new SimulationOptions(
                hosts,
                seed,
                existingCluster,
                usesConnections,
                network,
                syncDelay,
                readDelay,
                keepsDiskHistory,
                newConfigure,
                zones);
    }
}
