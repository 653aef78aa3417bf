package dev.rumor.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Members that broadcast records to each other over TCP.
public interface BenchCluster extends AutoCloseable {

    /// How often a cluster asks a node for its progress.
    Duration POLL_INTERVAL = Duration.ofMillis(20);

    /// Starts a cluster with the planned number of members and returns when all are connected to each other.
    @FunctionalInterface
    interface Starter {

        /// @throws IOException with a sentence for the user if the cluster cannot start
        BenchCluster start(BenchPlan plan, Receiver receiver) throws IOException, InterruptedException;
    }

    /// The subscriber of every member.
    interface Receiver {

        /// A record arrived. Calls for the same member do not overlap.
        ///
        /// @param member that received the record, from 0
        /// @param id the first 8 bytes of the record, big endian
        /// @param sentNanos the next 8 bytes
        void received(int member, long id, long sentNanos);

        /// @param offset where the record begins
        default void received(int member, byte[] bytes, int offset) {
            received(member, (long) DeliveryChecker.LONGS.get(bytes, offset), (long)
                    DeliveryChecker.LONGS.get(bytes, offset + Long.BYTES));
        }

        /// The cluster refused or lost a record.
        ///
        /// @param problem a sentence for the user
        void failed(String problem);
    }

    /// Broadcasts a record and does not wait for its delivery. The member itself receives the record, too.
    void broadcast(int member, byte[] record);

    /// Writes the record as the value of a key. Each member receives it, like a broadcast.
    default void set(int member, byte[] record) {
        throw new UnsupportedOperationException("this cluster has no keys");
    }

    /// Starts another member, and returns when it has received this number of earlier records.
    default void addMember(long records) throws IOException, InterruptedException {
        throw new UnsupportedOperationException("this cluster keeps no records");
    }

    /// The number of bytes that the members have sent to each other, without the headers of TCP; NaN if unknown.
    default double sentBytes() {
        return Double.NaN;
    }

    /// The other processes of this cluster. Their CPU time counts too.
    default List<Process> processes() {
        return List.of();
    }

    @Override
    void close();
}
