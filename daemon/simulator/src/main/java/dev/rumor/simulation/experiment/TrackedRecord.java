package dev.rumor.simulation.experiment;

import java.util.Arrays;

/// The path of one record to all nodes. Except for [#broadcastAt], all times are in nanoseconds since the
/// broadcast, or -1 if the record has not reached enough nodes.
final class TrackedRecord {

    final int number;
    final int origin;
    final long broadcastAt;

    /// For each node, the number of hops plus 1, or 0 if the record has not reached the node. One byte per node
    /// saves memory, because there can be a million records.
    private final byte[] hops;

    /// For each node, the time until the record reached it. Null unless the whole path is recorded.
    private final long[] reachedAfter;

    /// For each node, the node that sent the record to it. Null unless the whole path is recorded.
    private final int[] senders;

    boolean isAcknowledged;
    private int reached;
    private long hopsSum;
    private int maxHops;
    private long halfAfter = -1;
    private long percent99After = -1;
    private long allAfter = -1;

    TrackedRecord(int number, int origin, long broadcastAt, int nodes, boolean recordsPath) {
        this.number = number;
        this.origin = origin;
        this.broadcastAt = broadcastAt;
        this.hops = new byte[nodes];
        this.reachedAfter = recordsPath ? new long[nodes] : null;
        this.senders = recordsPath ? new int[nodes] : null;
        if (recordsPath) {
            Arrays.fill(reachedAfter, -1);
        }
    }

    boolean hasReached(int node) {
        return hops[node] != 0;
    }

    /// Called when the record has reached another node.
    ///
    /// @param sender the node itself if it is the origin
    void markReached(int node, int sender, long now) {
        // After a crash, a sender can have lost the record that it has sent.
        int count = node == sender ? 0 : Math.max(1, hops[sender]);
        hops[node] = (byte) Math.min(count + 1, Byte.MAX_VALUE);
        hopsSum += count;
        maxHops = Math.max(maxHops, count);
        reached++;
        long after = now - broadcastAt;
        if (reachedAfter != null) {
            reachedAfter[node] = after;
            senders[node] = sender;
        }
        int nodes = hops.length;
        halfAfter = halfAfter < 0 && reached * 2L >= nodes ? after : halfAfter;
        percent99After = percent99After < 0 && reached * 100L >= nodes * 99L ? after : percent99After;
        allAfter = reached == nodes ? after : allAfter;
    }

    boolean hasReachedAll() {
        return allAfter >= 0;
    }

    /// The number of nodes that the record has reached, without the origin.
    int deliveries() {
        return reached - 1;
    }

    long hopsSum() {
        return hopsSum;
    }

    int maxHops() {
        return maxHops;
    }

    long halfAfter() {
        return halfAfter;
    }

    /// The time to reach 99 % of the nodes.
    long percent99After() {
        return percent99After;
    }

    long allAfter() {
        return allAfter;
    }

    boolean recordsPath() {
        return reachedAfter != null;
    }

    ExperimentResult.Propagation propagation(long startedAt) {
        return new ExperimentResult.Propagation(
                number,
                (broadcastAt - startedAt) / 1e9,
                origin,
                Arrays.stream(reachedAfter)
                        .mapToObj(each -> each < 0 ? -1 : each / 1e6)
                        .toList(),
                Arrays.stream(senders).boxed().toList());
    }
}
