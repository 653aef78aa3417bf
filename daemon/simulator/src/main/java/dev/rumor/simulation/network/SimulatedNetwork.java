package dev.rumor.simulation.network;

import dev.rumor.simulation.time.Delay;
import dev.rumor.simulation.time.EventQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// The network between the hosts. It opens connections, sends datagrams, and applies faults to both.
public final class SimulatedNetwork {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private final EventQueue queue;
    private final RandomGenerator random;
    private final List<SimulatedConnection> connections = new ArrayList<>();

    /// The limited bandwidths in bytes per second, by [#pair].
    private final Map<Long, Long> bandwidths = new HashMap<>();

    /// The end of each current stall, by [#pair].
    private final Map<Long, Long> stalledUntil = new HashMap<>();

    private final LinkFaults linkFaults = new LinkFaults();
    private final Zones zones;
    private final ZoneLinks zoneLinks;

    private NetworkConditions conditions;
    private int conditionsVersion;
    private Partition partition = Partition.NONE;
    private long lastConnection;

    /// See [#steadySince].
    private long disturbedUntil;

    public SimulatedNetwork(EventQueue queue, RandomGenerator random, NetworkConditions conditions, Zones zones) {
        this.zones = zones;
        this.zoneLinks = new ZoneLinks(zones.bytesPerSecond());
        this.queue = queue;
        this.random = random;
        setConditions(conditions);
    }

    // --- faults

    public void setConditions(NetworkConditions newConditions) {
        conditions = newConditions;
        disturbUntil(queue.now());
        conditionsVersion++;
        if (conditions.resetsPerSecond() > 0) {
            scheduleReset(conditionsVersion);
        }
    }

    /// Resets random connections as a Poisson process, until the conditions change.
    private void scheduleReset(int version) {
        long nanos = (long) (-StrictMath.log(1 - random.nextDouble()) / conditions.resetsPerSecond() * 1e9);
        queue.scheduleAfter(nanos, () -> {
            if (version == conditionsVersion) {
                if (!connections.isEmpty()) {
                    connections.get(random.nextInt(connections.size())).reset();
                }
                scheduleReset(version);
            }
        });
    }

    /// Replaces the current partition.
    public void setPartition(Partition newPartition) {
        changeRoutes(() -> partition = newPartition);
    }

    /// Loses this share of the messages in one direction; 1 breaks the direction, and 0 repairs it.
    public void setLoss(Endpoint from, Endpoint to, double share) {
        changeRoutes(() -> linkFaults.setLoss(from, to, share));
    }

    /// Loses this share of the messages in both directions between a host and each of the others.
    public void setLoss(Endpoint host, List<? extends Endpoint> others, double share) {
        changeRoutes(() -> others.forEach(other -> {
            linkFaults.setLoss(host, other, share);
            linkFaults.setLoss(other, host, share);
        }));
    }

    /// Repairs the links that lose some messages. Broken links remain broken.
    public void endPartialLoss() {
        changeRoutes(linkFaults::endPartialLoss);
    }

    /// Lets all further attempts to connect to this host time out.
    public void allowOnlyDialling(Endpoint host) {
        changeRoutes(() -> linkFaults.allowOnlyDialling(host));
    }

    /// Ends the faults of [#setLoss] and [#allowOnlyDialling].
    public void repairLinks() {
        changeRoutes(linkFaults::clear);
    }

    private void changeRoutes(Runnable change) {
        connections.forEach(SimulatedConnection::recordBlockage);
        change.run();
        disturbUntil(queue.now());
        for (SimulatedConnection connection : List.copyOf(connections)) {
            connection.unblock(connection.dialler());
            connection.unblock(connection.acceptor());
        }
    }

    /// Limits the bandwidth of each connection in one direction; 0 removes the limit.
    public void limitBandwidth(Endpoint from, Endpoint to, long bytesPerSecond) {
        if (bytesPerSecond == 0) {
            bandwidths.remove(pair(from, to));
        } else {
            bandwidths.put(pair(from, to), bytesPerSecond);
        }
    }

    /// Delays all messages in one direction for this time.
    public void stall(Endpoint from, Endpoint to, long nanos) {
        long until = queue.now() + nanos;
        stalledUntil.merge(pair(from, to), until, Math::max);
        disturbUntil(until);
        queue.scheduleAt(until, () -> {
            if (stalledUntil.getOrDefault(pair(from, to), 0L) <= queue.now()) {
                connections.forEach(SimulatedConnection::recordBlockage);
                stalledUntil.remove(pair(from, to));
                connections.stream()
                        .filter(connection -> connection.connects(from, to))
                        .toList()
                        .forEach(connection -> connection.unblock(from));
            }
        });
    }

    /// Resets the connections that need more than this time to deliver the messages in transit. These messages
    /// would otherwise remain delayed after a slow network has become fast.
    public void resetSlowConnections(Duration time) {
        long limit = queue.now() + time.toNanos();
        connections.stream()
                .filter(connection -> connection.hasArrivalsAfter(limit))
                .toList()
                .forEach(SimulatedConnection::reset);
    }

    /// The time since which the network has not changed, and each link has either delivered all messages within
    /// [SimulatedConnection#PROMPT] or delivered none. It is not in the past while the network is unsteady.
    public long steadySince() {
        boolean hasRandomFaults =
                conditions.loss() > 0 || conditions.resetsPerSecond() > 0 || linkFaults.hasPartialLoss();
        return hasRandomFaults ? queue.now() : disturbedUntil;
    }

    void disturbUntil(long time) {
        disturbedUntil = Math.max(disturbedUntil, time);
    }

    static long pair(Endpoint from, Endpoint to) {
        return (long) from.number() << 32 | to.number();
    }

    // --- delays, bandwidth and loss

    private boolean isPartitioned(Endpoint from, Endpoint to) {
        return !partition.allows(from.number(), to.number()) || linkFaults.isBroken(from, to);
    }

    private double loss(Endpoint from, Endpoint to) {
        return conditions.loss() + (1 - conditions.loss()) * linkFaults.loss(from, to);
    }

    boolean isOpen(Endpoint from, Endpoint to) {
        return !isPartitioned(from, to) && (stalledUntil.isEmpty() || !stalledUntil.containsKey(pair(from, to)));
    }

    private boolean crossesZones(Endpoint from, Endpoint to) {
        return !zones.isEmpty() && !from.zone().equals(to.zone());
    }

    boolean hasLimitedBandwidth(Endpoint from, Endpoint to) {
        return bytesPerSecond(from, to) > 0 || zoneLinks.isLimited() && crossesZones(from, to);
    }

    /// Returns when the last byte of a message has left the sender.
    ///
    /// @param startsAt when the connection has sent all earlier messages
    long transfer(Endpoint from, Endpoint to, int bytes, long startsAt) {
        long bytesPerSecond = bytesPerSecond(from, to);
        long end = startsAt + (bytesPerSecond == 0 ? 0 : (long) (bytes * 1e9 / bytesPerSecond));
        return zoneLinks.isLimited() && crossesZones(from, to)
                ? Math.max(end, zoneLinks.transfer(new Zones.Route(from.zone(), to.zone()), bytes, queue.now()))
                : end;
    }

    private long bytesPerSecond(Endpoint from, Endpoint to) {
        return bandwidths.isEmpty()
                ? conditions.bytesPerSecond()
                : bandwidths.getOrDefault(pair(from, to), conditions.bytesPerSecond());
    }

    long delayNanos(Endpoint from, Endpoint to) {
        Delay delay = crossesZones(from, to)
                ? zones.between(from.zone(), to.zone())
                : conditions.delays().between(from.number(), to.number());
        return delay.sample(random);
    }

    /// Returns the additional delay of a message that is lost at random, possibly several times; 0 if it is not
    /// lost.
    long retransmissionNanos(Endpoint from, Endpoint to) {
        long nanos = 0;
        long wait = conditions.retransmission().toNanos();
        for (double loss = loss(from, to); loss > 0 && random.nextDouble() < loss; wait *= 2) {
            nanos += wait;
        }
        return nanos;
    }

    long timeToNextRetransmission() {
        return randomNanos(conditions.retransmission().toNanos());
    }

    /// @param max included
    long randomNanos(long max) {
        return random.nextLong(1 + max);
    }

    // --- connections

    /// The open connections, in no particular order.
    public List<SimulatedConnection> connections() {
        return Collections.unmodifiableList(connections);
    }

    /// Opens a connection, or calls [Endpoint#dialFailed].
    public void dial(Endpoint from, Endpoint to) {
        long timeout = queue.now() + CONNECT_TIMEOUT.toNanos();
        if (isPartitioned(from, to) || isPartitioned(to, from) || !linkFaults.acceptsConnections(to)) {
            queue.scheduleAt(timeout, () -> from.dialFailed(to));
            return;
        }
        long arrival = queue.now() + delayNanos(from, to) + retransmissionNanos(from, to);
        if (arrival > timeout) {
            queue.scheduleAt(timeout, () -> from.dialFailed(to));
        } else {
            queue.scheduleAt(arrival, () -> accept(from, to, timeout));
        }
    }

    private void accept(Endpoint from, Endpoint to, long timeout) {
        if (to.isPoweredOff()) {
            queue.scheduleAt(timeout, () -> from.dialFailed(to));
            return;
        }
        if (!to.isUp()) {
            queue.scheduleAfter(delayNanos(to, from), () -> from.dialFailed(to));
            return;
        }
        SimulatedConnection connection =
                new SimulatedConnection(this, queue, ++lastConnection, connections.size(), from, to);
        connections.add(connection);
        connection.open();
    }

    void remove(SimulatedConnection connection) {
        SimulatedConnection last = connections.removeLast();
        if (last != connection) {
            connections.set(connection.index, last);
            last.index = connection.index;
        }
        connection.index = -1;
    }

    // --- datagrams

    /// Sends a datagram, which the network can lose or duplicate.
    ///
    /// @param deliver passes the datagram to the receiver
    public void sendDatagram(Endpoint from, Endpoint to, Runnable deliver) {
        if (isPartitioned(from, to) || random.nextDouble() < loss(from, to)) {
            return;
        }
        int copies = random.nextDouble() < conditions.duplication() ? 2 : 1;
        for (int k = 0; k < copies; k++) {
            queue.scheduleAfter(delayNanos(from, to), () -> {
                if (to.isUp() && !isPartitioned(from, to)) {
                    deliver.run();
                }
            });
        }
    }
}
