package dev.rumor.simulation;

import dev.rumor.simulation.time.EventQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Connects a process to other nodes, and retries with the same backoff as a daemon. There are two kinds of
/// targets:
///
/// - The core requests connections to members.
/// - The configuration contains seeds. If the core closes its connection to a seed, the dialer contacts the seed
/// again at long intervals, in case the cluster has split, and immediately if no connection is left.
final class SimulatedDialer {

    private static final long MIN_BACKOFF_NANOS = 100_000_000;
    private static final long MAX_BACKOFF_NANOS = 2_000_000_000;
    private static final long SEED_INTERVAL_NANOS = 30_000_000_000L;

    /// In a larger cluster, this number of members contacts a seed in each interval.
    private static final int SEED_VISITORS = 30;

    private static final class Target {
        private final String name;

        /// Whether the core has requested the connection.
        private boolean isMember;

        private boolean isSeed;

        /// Whether to connect to this seed even if the process has other connections.
        private boolean isSeedDue;

        /// The number of scheduled attempts since the process last had a link to this node; 0 while it has one.
        private int attempts;

        private boolean hasOpenAttempt;

        private Target(String name) {
            this.name = name;
        }
    }

    private final EventQueue queue;
    private final RandomGenerator random;
    private final Consumer<String> dial;
    private final LongSupplier presentMembers;
    private final Map<String, Target> targets = new HashMap<>();
    private final List<Target> seeds = new ArrayList<>();

    /// The number of links to each node that was identified.
    private final Map<String, Integer> links = new HashMap<>();

    private boolean isClosed;

    SimulatedDialer(EventQueue queue, RandomGenerator random, Consumer<String> dial, LongSupplier presentMembers) {
        this.presentMembers = presentMembers;
        this.queue = queue;
        this.random = random;
        this.dial = dial;
    }

    void addMember(String name) {
        Target target = targets.computeIfAbsent(name, Target::new);
        target.isMember = true;
        startDialling(target);
    }

    void removeMember(String name) {
        Target target = targets.get(name);
        if (target != null) {
            target.isMember = false;
            target.isSeedDue = false;
        }
    }

    void addSeed(String name) {
        Target target = targets.computeIfAbsent(name, Target::new);
        if (!target.isSeed) {
            target.isSeed = true;
            seeds.add(target);
            contactSeed(target);
        }
    }

    private void contactSeed(Target seed) {
        if (!isClosed) {
            long present = links.isEmpty() ? 0 : presentMembers.getAsLong();
            seed.isSeedDue = present <= SEED_VISITORS || random.nextLong(present) < SEED_VISITORS;
            startDialling(seed);
            queue.scheduleAfter(SEED_INTERVAL_NANOS, () -> contactSeed(seed));
        }
    }

    /// Called when the core closes a connection to this node.
    void linkClosedByCore(String name) {
        Target target = targets.get(name);
        if (target != null) {
            target.isSeedDue = false;
        }
    }

    void linked(String name) {
        links.merge(name, 1, Integer::sum);
    }

    void linkLost(String name) {
        if (links.merge(name, -1, Integer::sum) > 0) {
            return;
        }
        links.remove(name);
        Target target = targets.get(name);
        if (target != null) {
            startDialling(target);
        }
        if (links.isEmpty()) {
            seeds.forEach(this::startDialling);
        }
    }

    /// Called when an attempt has failed or its connection has ended. There is at most one attempt at a time.
    void attemptEnded(String name) {
        Target target = targets.get(name);
        if (target != null) {
            target.hasOpenAttempt = false;
        }
    }

    void close() {
        isClosed = true;
    }

    private boolean needsLink(Target target) {
        boolean isSeedNeeded = target.isSeed && (links.isEmpty() || target.isSeedDue);
        return (target.isMember || isSeedNeeded) && !links.containsKey(target.name);
    }

    private void startDialling(Target target) {
        if (target.attempts == 0 && needsLink(target)) {
            target.attempts = 1;
            scheduleAttempt(target);
        }
    }

    private void scheduleAttempt(Target target) {
        long backoff = MIN_BACKOFF_NANOS << Math.min(target.attempts - 1, 10);
        queue.scheduleAfter(random.nextLong(Math.min(backoff, MAX_BACKOFF_NANOS)), () -> attempt(target));
    }

    private void attempt(Target target) {
        if (isClosed) {
            return;
        }
        if (!needsLink(target)) {
            target.attempts = 0;
            return;
        }
        target.attempts++;
        scheduleAttempt(target);
        if (!target.hasOpenAttempt) {
            target.hasOpenAttempt = true;
            dial.accept(target.name);
        }
    }
}
