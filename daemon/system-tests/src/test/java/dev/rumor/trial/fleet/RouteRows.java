package dev.rumor.trial.fleet;

import dev.rumor.client.Member;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.trial.Latencies;
import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The latency of writes whose usual route is gone.
@NullMarked
final class RouteRows {

    private static final int SAMPLES = 15;
    private static final Duration AFTER_ABSENCE = Duration.ofSeconds(5);
    private static final Wait MAJORITY = Wait.majority(Timing.LIMIT);

    private record Times(Latencies visible, Latencies confirmed) {

        static Times measure(Writes writes, Wait wait) throws IOException, InterruptedException {
            Times times = new Times(new Latencies(), new Latencies());
            for (int k = 0; k < SAMPLES; k++) {
                times.visible.add(writes.nanosUntilVisible());
                times.confirmed.add(writes.nanosUntilConfirmed(wait));
            }
            return times;
        }

        /// The first samples would include the time of the compiler.
        static Times measureWarm(Writes writes, Wait wait) throws IOException, InterruptedException {
            measure(writes, wait);
            return measure(writes, wait);
        }

        /// A median hides a route that works only after the first writes.
        Outcome slowest() {
            double millis = Math.max(visible.quantileMillis(1), confirmed.quantileMillis(1));
            return Outcome.correct(String.format(Locale.ROOT, "slowest %.0f ms", millis), millis / 1e3);
        }
    }

    private RouteRows() {}

    static Outcome missingLink(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Daemon writer = cluster.daemon(4);
        Daemon reader = cluster.daemon(5);
        Wait all = Wait.all(Timing.LIMIT);
        long start = System.nanoTime();
        try (Writes writes = new Writes(writer, List.of(reader))) {
            Times direct = Times.measureWarm(writes, all);
            cluster.network.cut(List.of(writer), List.of(reader));
            awaitIndirect(writer, reader);
            awaitIndirect(reader, writer);
            Times detour = Times.measure(writes, all);
            return ratio("a write", detour.visible, direct.visible)
                    .and(detour.slowest())
                    .and(ratio("--wait all", detour.confirmed, direct.confirmed))
                    .unless(cluster.lossesSince(start, cluster.hosts()));
        }
    }

    private static void awaitIndirect(Daemon observer, Daemon other) throws IOException, InterruptedException {
        try (RumorClient client = observer.connect()) {
            if (!Timing.await(() -> client.members().stream()
                    .filter(each -> each.name().equals(other.member()))
                    .map(Member::reachability)
                    .anyMatch("indirect"::equals))) {
                throw new IOException(observer.name + " never reaches " + other.name + " indirectly");
            }
        }
    }

    static Outcome oldestLosePower(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        return losePower(cluster, List.of());
    }

    static Outcome manyLosePower(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        return losePower(cluster, List.of(cluster.rack(Layout.RACK_FOR_30_PERCENT)));
    }

    /// The oldest members fail, and with them the other hosts.
    private static Outcome losePower(Cluster cluster, List<Host> others) throws IOException, InterruptedException {
        List<Host> oldest = List.of(cluster.daemon(1), cluster.rack(Layout.OLDEST_RACK));
        Set<String> names = Host.membersOf(oldest);
        if (!names.containsAll(cluster.membersByAge().subList(0, names.size()))) {
            throw new IOException("the oldest members are not " + names);
        }
        List<Host> victims = Stream.concat(oldest.stream(), others.stream()).toList();
        List<Host> survivors = cluster.except(victims);
        try (Writes writes = new Writes(cluster.daemon(5), cluster.daemons().subList(1, 4))) {
            Times before = Times.measureWarm(writes, MAJORITY);
            long start = System.nanoTime();
            double gone = PowerRows.secondsUntilGone(cluster, victims, survivors);
            Thread.sleep(AFTER_ABSENCE.plusNanos((long) (gone * 1e9) - (System.nanoTime() - start)));
            Times after = Times.measure(writes, MAJORITY);
            writes.nanosUntilConfirmed(Wait.members(Host.membersOf(survivors).size(), Timing.LIMIT));
            return ratio("a write", after.visible, before.visible)
                    .and(ratio("--wait majority", after.confirmed, before.confirmed))
                    .and(after.slowest())
                    .unless(cluster.lossesSince(start, survivors));
        }
    }

    private static Outcome ratio(String title, Latencies measured, Latencies usual) {
        double millis = measured.quantileMillis(0.5);
        double usualMillis = usual.quantileMillis(0.5);
        return Outcome.correct(
                String.format(
                        Locale.ROOT,
                        "%s %.1f ms, %.2f times %.1f ms",
                        title,
                        millis,
                        millis / usualMillis,
                        usualMillis),
                millis / usualMillis);
    }
}
