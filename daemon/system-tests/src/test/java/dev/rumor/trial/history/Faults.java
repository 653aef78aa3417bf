package dev.rumor.trial.history;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// The faults of one round: kills, pauses, partitions, and in two of three rounds a wiped directory. One or two of
/// them last at the same time. The random generator alone determines their order, their victims and their duration.
final class Faults {

    /// After this time, the other members regard a daemon as absent.
    private static final int LONG_MILLIS = 18_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private enum Kind {
        KILL,
        PAUSE,
        PARTITION,
        WIPE
    }

    private final Cluster cluster;
    private final History history;
    private final SplittableRandom random;

    Faults(Cluster cluster, History history, SplittableRandom random) {
        this.cluster = cluster;
        this.history = history;
        this.random = random;
    }

    /// Returns when all faults have ended.
    ///
    /// @param round the first one has the number 1
    void run(int round) {
        List<Kind> kinds = new ArrayList<>(List.of(Kind.KILL, Kind.PAUSE, Kind.PARTITION, Kind.PARTITION));
        kinds.add(round % 3 == 0 ? Kind.KILL : Kind.WIPE);
        Collections.shuffle(kinds, random);
        List<String> daemons = shuffledDaemons();
        while (!kinds.isEmpty()) {
            Threads.pause(random.nextInt(5_000));
            // A daemon that is still recovering is often the next victim too.
            daemons = random.nextBoolean() ? daemons : shuffledDaemons();
            Deque<String> victims = new ArrayDeque<>(daemons);
            List<Runnable> repairs = new ArrayList<>();
            for (int count = random.nextInt(1, 3); count > 0 && !kinds.isEmpty() && !victims.isEmpty(); count--) {
                repairs.add(begin(kinds.removeLast(), victims, round));
                Threads.pause(random.nextInt(500, 2_000));
            }
            Threads.pause(random.nextInt(10) == 0 ? LONG_MILLIS : random.nextInt(4_000));
            Collections.shuffle(repairs, random);
            for (Runnable repair : repairs) {
                repair.run();
                Threads.pause(random.nextInt(1_000));
            }
        }
        // The last victims recover under load.
        Threads.pause(random.nextInt(2_000, 6_000));
    }

    private List<String> shuffledDaemons() {
        List<String> daemons = new ArrayList<>(cluster.names());
        Collections.shuffle(daemons, random);
        return daemons;
    }

    /// Returns the action that ends the fault.
    private Runnable begin(Kind kind, Deque<String> victims, int round) {
        return switch (kind) {
            case KILL -> kill(victims);
            case PAUSE -> pause(victims.remove());
            case PARTITION -> partition();
            case WIPE -> wipe(victims.remove(), round % 3 == 1);
        };
    }

    private Runnable kill(Deque<String> victims) {
        int count = random.nextInt(6) == 0 ? victims.size() : random.nextInt(1, 3);
        List<String> killed = victims.stream().limit(count).toList();
        victims.removeAll(killed);
        for (String daemon : killed) {
            cluster.kill(daemon);
            history.count("faults", "kills");
        }
        return () -> killed.forEach(cluster::start);
    }

    private Runnable pause(String daemon) {
        cluster.signal(daemon, "STOP");
        history.count("faults", "pauses");
        return () -> cluster.signal(daemon, "CONT");
    }

    /// In a third of the cases, one daemon still reaches both sides.
    private Runnable partition() {
        List<String> daemons = shuffledDaemons();
        int size = random.nextInt(1, daemons.size() / 2 + 1);
        Set<String> left = new TreeSet<>(daemons.subList(0, size));
        Set<String> right = new TreeSet<>(daemons.subList(random.nextInt(3) == 0 ? size + 1 : size, daemons.size()));
        boolean isSilent = random.nextBoolean();
        Network.Partition partition =
                cluster.network().partition((from, to) -> left.contains(from) && right.contains(to), isSilent);
        history.step("separate " + left + " from " + right + (isSilent ? " silently" : ""));
        history.count("faults", "partitions");
        return () -> {
            cluster.network().heal(partition);
            history.step("join " + left + " and " + right);
        };
    }

    /// The daemon is isolated before it is killed, so that its disk has the only copy of some writes.
    ///
    /// @param startsAlone whether the daemon starts again before its isolation ends
    private Runnable wipe(String daemon, boolean startsAlone) {
        Network.Partition isolation = cluster.network().partition((from, to) -> from.equals(daemon), false);
        history.step("isolate " + daemon);
        Threads.pause(random.nextInt(1_500));
        cluster.kill(daemon);
        cluster.wipe(daemon);
        history.count("faults", "wiped directories");
        if (startsAlone) {
            cluster.start(daemon);
        }
        return () -> {
            if (startsAlone) {
                askForKeys(daemon);
            }
            history.add(new Operation.Reconnected(history.now(), daemon));
            cluster.network().heal(isolation);
            if (!startsAlone) {
                cluster.start(daemon);
            }
        };
    }

    /// On a slow machine, the isolation could otherwise end before the daemon has received a request.
    private void askForKeys(String daemon) {
        try (Client client = new Client(cluster, history, TIMEOUT)) {
            await("start of " + daemon)
                    .pollInSameThread()
                    .until(() ->
                            !cluster.isRunning(daemon) || client.members(daemon).isPresent());
            client.get(daemon, Healing.probeKey(daemon));
            client.list(daemon);
        }
    }
}
