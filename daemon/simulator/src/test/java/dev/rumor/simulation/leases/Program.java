package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.MILLI;
import static dev.rumor.simulation.leases.LeaseCluster.SECOND;

import dev.rumor.protocol.leases.Leases;
import dev.rumor.simulation.SimulatedHost;
import java.util.ArrayDeque;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// A process of an application. It asks its daemon for a lease every two seconds.
final class Program {

    private static final long RENEWAL_NANOS = 2 * SECOND;

    /// The clock of the process can be slower by 1 %.
    private static final long LEASE_NANOS = Leases.LEASE_MILLIS * MILLI * 101 / 100;

    final SimulatedHost host;
    final Kind kind;

    private final LeaseCluster cluster;
    private final long latencyNanos;
    private final ArrayDeque<Runnable> due = new ArrayDeque<>();

    private Sessions.@Nullable Stream stream;
    private BitSet records = new BitSet();
    private long leaseUntil;
    private long frozenUntil;

    /// Until this time, the process does not notice that its stream has ended.
    private long unawareUntil;

    private boolean hasEnded;

    Program(LeaseCluster cluster, SimulatedHost host, Kind kind) {
        this.cluster = cluster;
        this.host = host;
        this.kind = kind;
        this.latencyNanos = cluster.random.nextLong(MILLI / 10, 3 * MILLI);
        post(this::renew);
    }

    /// Runs the task when a message of the daemon has arrived, and the process is not frozen.
    void post(Runnable task) {
        after(latencyNanos, task);
    }

    private void after(long nanos, Runnable task) {
        cluster.after(nanos, () -> {
            due.add(task);
            runDueTasks();
        });
    }

    private void runDueTasks() {
        while (!due.isEmpty() && !hasEnded && cluster.now() >= frozenUntil) {
            due.remove().run();
        }
    }

    private void renew() {
        after(RENEWAL_NANOS, this::renew);
        Daemon daemon = cluster.daemon(host);
        if (stream == null || !stream.isOpen() && cluster.now() >= unawareUntil) {
            leaseUntil = 0;
            stream = daemon == null ? null : daemon.sessions.connect(this);
        }
        Sessions.Stream current = stream;
        long sent = cluster.now();
        if (current != null) {
            current.send(latencyNanos, () -> current.renew(sent));
        }
    }

    // --- messages of the daemon

    /// Like a watch, the process replaces all its values when it connects to another daemon.
    void received(Sessions.Stream from, BitSet newRecords) {
        if (from == stream) {
            records = newRecords;
            cluster.checker.check(this);
            from.send(latencyNanos, () -> from.acknowledge(newRecords));
        }
    }

    void granted(Sessions.Stream from, long sent) {
        if (from == stream) {
            leaseUntil = Math.max(leaseUntil, sent + LEASE_NANOS);
            cluster.checker.check(this);
        }
    }

    void streamEnded() {
        unawareUntil = cluster.now() + (cluster.random.nextBoolean() ? 0 : 7 * SECOND);
    }

    /// Stops trusting its data, and says so.
    void giveWord() {
        Sessions.Stream last = stream;
        stream = null;
        leaseUntil = 0;
        if (last != null) {
            last.send(latencyNanos, last::release);
        }
    }

    // --- faults

    void freeze(long nanos) {
        frozenUntil = Math.max(frozenUntil, cluster.now() + nanos);
        cluster.after(nanos, this::runDueTasks);
    }

    void breakConnection() {
        Sessions.Stream current = stream;
        if (current != null) {
            current.send(0, current::close);
        }
    }

    void end(boolean givesWord) {
        if (givesWord) {
            giveWord();
        }
        breakConnection();
        leaseUntil = 0;
        hasEnded = true;
    }

    // --- state

    boolean holdsLease() {
        return cluster.now() < leaseUntil;
    }

    BitSet records() {
        return records;
    }

    @Override
    public String toString() {
        return "a " + kind + " on " + host;
    }
}
