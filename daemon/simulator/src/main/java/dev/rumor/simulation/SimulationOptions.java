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
/// @param configure changes the settings of the nodes, except for names and addresses
public record SimulationOptions(
        int hosts,
        long seed,
        boolean existingCluster,
        boolean usesConnections,
        NetworkConditions network,
        Disks disks,
        UnaryOperator<Settings> configure,
        Zones zones) {

    /// @param syncDelay duration of a disk sync
    /// @param readDelay duration of each read from a disk; reads can finish in another order than they started
    /// @param keepsHistory whether [dev.rumor.simulation.disk.SimulatedDisk#copy] can be used; this needs more
    ///     memory
    public record Disks(Delay syncDelay, Delay readDelay, boolean keepsHistory) {}

    public SimulationOptions {
        if (hosts < 1) {
            throw new IllegalArgumentException("hosts must be at least 1, not " + hosts);
        }
    }

    /// Returns the options of an existing cluster with a good network and good disks.
    public static SimulationOptions of(int hosts, long seed) {
        Disks disks = new Disks(Delay.constant(Duration.ofMillis(1)), Delay.NONE, false);
        return new SimulationOptions(
                hosts, seed, true, true, NetworkConditions.GOOD, disks, UnaryOperator.identity(), Zones.NONE);
    }

    public SimulationOptions withNetwork(NetworkConditions newNetwork) {
        return new SimulationOptions(
                hosts, seed, existingCluster, usesConnections, newNetwork, disks, configure, zones);
    }

    public SimulationOptions withZones(Zones newZones) {
        return new SimulationOptions(
                hosts, seed, existingCluster, usesConnections, network, disks, configure, newZones);
    }

    public SimulationOptions withDisks(Delay syncDelay, Delay readDelay) {
        Disks newDisks = new Disks(syncDelay, readDelay, disks.keepsHistory);
        return new SimulationOptions(
                hosts, seed, existingCluster, usesConnections, network, newDisks, configure, zones);
    }

    public SimulationOptions withDiskHistory() {
        Disks newDisks = new Disks(disks.syncDelay, disks.readDelay, true);
        return new SimulationOptions(
                hosts, seed, existingCluster, usesConnections, network, newDisks, configure, zones);
    }

    public SimulationOptions joining() {
        return new SimulationOptions(hosts, seed, false, usesConnections, network, disks, configure, zones);
    }

    public SimulationOptions withDatagrams() {
        return new SimulationOptions(hosts, seed, existingCluster, false, network, disks, configure, zones);
    }

    public SimulationOptions withSettings(UnaryOperator<Settings> newConfigure) {
        return new SimulationOptions(
                hosts, seed, existingCluster, usesConnections, network, disks, newConfigure, zones);
    }
}
