package dev.rumor.simulation.experiment;

import java.util.List;
import java.util.Optional;

/// The result of an [Experiment]. All times are virtual, so the result does not depend on the speed of the
/// machine.
///
/// @param records number of acknowledged records
/// @param unacknowledged number of records whose node crashed before it acknowledged them
/// @param recordsOnAllNodes number of acknowledged records that reached every node
/// @param timeToReach time until a record had reached half, 99 %, and all of the nodes; nodes that are down or
///     disconnected also count
/// @param timeToConfirm time until the [quorum][ExperimentPlan#quorum] of a record had stored it
/// @param copiesPerDelivery how often a node received the same record, on average
/// @param deliveries number of times that a record reached a node for the first time
/// @param repaired number of deliveries that the node had requested from a peer
/// @param requests number of requests for missing records
/// @param traffic messages by purpose, per node and second
/// @param formedNanos time that the cluster needed to form
/// @param settledNanos time from the last broadcast until all nodes had stored all acknowledged records; -1 if
///     some never did
/// @param checks number of checked invariants
/// @param events number of simulated events
/// @param zones empty if the plan has none
public record ExperimentResult(
        long records,
        long unacknowledged,
        long recordsOnAllNodes,
        TimeToReach timeToReach,
        Hops hops,
        Percentiles timeToConfirm,
        double copiesPerDelivery,
        long deliveries,
        long repaired,
        long requests,
        List<Traffic> traffic,
        long formedNanos,
        long settledNanos,
        int partitions,
        int crashes,
        long checks,
        long events,
        Timeline timeline,
        List<Propagation> propagations,
        Optional<ExperimentRollout.Result> rollout,
        List<ZoneTraffic.Zone> zones) {

    /// All values are -1 if there are no samples.
    public record Percentiles(long medianNanos, long p99Nanos, long maxNanos) {}

    public record TimeToReach(Percentiles half, Percentiles percent99, Percentiles all) {}

    /// The number of transfers from the origin of a record to another node.
    public record Hops(double mean, int max) {}

    public record Traffic(TrafficKind kind, double messages, double bytes) {}

    /// Values for consecutive periods of equal length.
    ///
    /// @param seconds total time
    /// @param down number of nodes that were down at the end of each period
    /// @param bytes a list for each [TrafficKind], per node and second
    /// @param pending number of records that had not reached all nodes at the end of each period
    public record Timeline(
            double seconds, List<Integer> down, List<List<Double>> bytes, List<Integer> pending, List<Fault> faults) {}

    public record Fault(double seconds, String description) {}

    /// The path of one record through the cluster. The lists have an element for each node.
    ///
    /// @param seconds time of the broadcast
    /// @param millis time from the broadcast until the record reached the node, or -1 if it never did
    /// @param from the node that sent the record
    public record Propagation(int record, double seconds, int origin, List<Double> millis, List<Integer> from) {}

    /// Whether all nodes had stored all acknowledged records at the end.
    public boolean isComplete() {
        return settledNanos >= 0;
    }

    public double messages() {
        return traffic.stream().mapToDouble(Traffic::messages).sum();
    }

    public double bytes() {
        return traffic.stream().mapToDouble(Traffic::bytes).sum();
    }
}
