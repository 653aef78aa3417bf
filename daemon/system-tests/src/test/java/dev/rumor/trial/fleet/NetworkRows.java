package dev.rumor.trial.fleet;

import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Faults of the network. The observation includes their end, because old suspicions can spread at that time.
final class NetworkRows {

    /// Long enough for each side to consider the other one absent.
    private static final Duration OUTAGE = Duration.ofSeconds(22);

    private static final Duration AFTER_REPAIR = Duration.ofSeconds(5);
    private static final int LOSS_PERCENT = 30;

    private NetworkRows() {}

    static Outcome brokenLink(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        long start = System.nanoTime();
        cluster.network.cut(List.of(cluster.daemon(4)), List.of(cluster.daemon(5)));
        return observe(cluster, effort, start, cluster.hosts());
    }

    /// Only `h3` reaches both sites.
    static Outcome gateway(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        long start = System.nanoTime();
        cluster.network.cut(cluster.daemons().subList(0, 2), cluster.daemons().subList(3, 5));
        return observe(cluster, effort, start, cluster.hosts());
    }

    static Outcome hubAndSpokes(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<Host> spokes = cluster.except(List.of(cluster.daemon(1)));
        cluster.network.cut(spokes, spokes);
        return observe(cluster, effort, start, cluster.hosts());
    }

    /// The oldest member loses the packets, because it is the root of the tree.
    static Outcome packetLoss(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<Host> lossy = List.of(cluster.daemon(1));
        cluster.network.losePackets(lossy, cluster.except(lossy), LOSS_PERCENT);
        return observe(cluster, effort, start, cluster.except(lossy));
    }

    /// The restart closes the connections that other hosts have opened before.
    static Outcome hostBehindNat(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Daemon hidden = cluster.daemon(5);
        cluster.network.dropNewConnectionsTo(hidden);
        hidden.restart();
        Set<String> all = Host.membersOf(cluster.hosts());
        if (!Timing.await(() -> cluster.views.agree(all))) {
            return Outcome.wrong("the members never list each other");
        }
        return observe(cluster, effort, System.nanoTime(), cluster.hosts());
    }

    static Outcome seedReturns(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<Host> seed = List.of(cluster.daemon(2));
        Outcome recovery = separateAndRepair(cluster, seed);
        return cluster.lossesSince(start, cluster.except(seed)).and(recovery);
    }

    /// Each side has one seed.
    static Outcome partition(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<Host> minority = List.of(cluster.racks().get(1), cluster.daemon(2), cluster.daemon(4));
        Outcome recovery = separateAndRepair(cluster, minority);
        return cluster.lossesSince(start, cluster.except(minority))
                .labelled("majority")
                .and(cluster.lossesSince(start, minority).labelled("minority"))
                .and(recovery);
    }

    private static Outcome observe(Cluster cluster, Effort effort, long start, List<Host> healthy)
            throws IOException, InterruptedException {
        Thread.sleep(Duration.ofSeconds(effort.seconds()));
        cluster.network.repair();
        Thread.sleep(AFTER_REPAIR);
        return cluster.lossesSince(start, healthy);
    }

    private static Outcome separateAndRepair(Cluster cluster, List<Host> side)
            throws IOException, InterruptedException {
        cluster.network.cut(side, cluster.except(side));
        Thread.sleep(OUTAGE);
        long repaired = System.nanoTime();
        cluster.network.repair();
        Set<String> all = Host.membersOf(cluster.hosts());
        if (!Timing.await(() -> cluster.views.agree(all))) {
            return Outcome.wrong("not complete after " + Timing.LIMIT.toSeconds() + " s");
        }
        Outcome recovery = Outcome.correct("complete after " + Timing.text(Timing.secondsSince(repaired)));
        // A connection that has backed off delivers its old messages later than a new one.
        Thread.sleep(AFTER_REPAIR.multipliedBy(2));
        return recovery;
    }
}
