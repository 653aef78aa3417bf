package dev.rumor.trial.fleet;

import dev.rumor.bench.MedianAndRange;
import dev.rumor.trial.fleet.Row.Effort;
import dev.rumor.trial.fleet.Views.View;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/// Hosts that lose power.
final class PowerRows {

    /// A dead host is gone if it does not reappear within this time.
    private static final Duration CONFIRMATION = Duration.ofSeconds(1);

    private static final Duration AFTER_RESTART = Duration.ofSeconds(3);

    /// The neighbours of a member wait longer for it if it was late in the last ten seconds.
    private static final Duration AFTER_LOAD = Duration.ofSeconds(12);

    private PowerRows() {}

    /// The daemons take turns, from the youngest on, so that no member is treated as flapping.
    static Outcome oneHost(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        double[] seconds = new double[effort.kills()];
        Outcome losses = Outcome.correct("no loss");
        for (int k = 0; k < seconds.length; k++) {
            cluster.recover();
            // The time depends on the phase of the heartbeats.
            Thread.sleep(ThreadLocalRandom.current().nextInt(1_000));
            Daemon victim = cluster.daemons().reversed().get(k % Cluster.DAEMONS);
            long start = System.nanoTime();
            seconds[k] = secondsUntilGone(cluster, List.of(victim), cluster.except(List.of(victim)));
            if (losses.isCorrect()) {
                losses = cluster.lossesSince(start, cluster.except(List.of(victim)))
                        .labelled("without " + victim.name);
            }
        }
        MedianAndRange time = MedianAndRange.of(seconds);
        return Outcome.correct(time.text("%.1f") + " s", time.median()).unless(losses);
    }

    static Outcome rack(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Thread.sleep(AFTER_LOAD);
        Rack rack = cluster.racks().getFirst();
        List<Host> others = cluster.except(List.of(rack));
        long start = System.nanoTime();
        double seconds = secondsUntilGone(cluster, List.of(rack), others);
        Thread.sleep(AFTER_RESTART);
        return Outcome.correct(Timing.text(seconds), seconds).unless(cluster.lossesSince(start, others));
    }

    /// Two daemons have seen the death before their restart. The third one can learn of it only from its peers.
    static Outcome restartsBesideDeadHost(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Daemon dead = cluster.daemon(5);
        Daemon unaware = cluster.daemon(4);
        unaware.stop();
        secondsUntilGone(cluster, List.of(dead), cluster.except(List.of(dead, unaware)));
        Outcome outcome = startBeside(cluster, unaware, dead).labelled("stopped before the death");
        cluster.daemon(3).stop();
        outcome = outcome.and(startBeside(cluster, cluster.daemon(3), dead).labelled("stopped after it"));
        cluster.daemon(2).kill();
        return outcome.and(startBeside(cluster, cluster.daemon(2), dead).labelled("killed after it"));
    }

    /// Also checks the running daemons, which must not adopt the old view of the one that starts.
    private static Outcome startBeside(Cluster cluster, Daemon daemon, Daemon dead)
            throws IOException, InterruptedException {
        daemon.start();
        long start = System.nanoTime();
        daemon.awaitAnswer();
        Thread.sleep(AFTER_RESTART);
        List<String> wrong = cluster.except(List.of(dead)).stream()
                .map(host -> host.name)
                .filter(observer -> hasListed(cluster.views.since(observer, start), dead))
                .toList();
        return wrong.isEmpty() ? Outcome.correct("never") : Outcome.wrong("listed by " + String.join(", ", wrong));
    }

    /// An earlier step has already reported an answer that was wrong at the start.
    private static boolean hasListed(List<View> answers, Daemon dead) {
        Set<String> names = Set.of(dead.name);
        return !answers.getFirst().listsAny(names) && answers.stream().anyMatch(view -> view.listsAny(names));
    }

    /// Cuts the power of the victims.
    static double secondsUntilGone(Cluster cluster, List<Host> victims, List<Host> observers)
            throws IOException, InterruptedException {
        Set<String> dead = Host.membersOf(victims);
        Set<String> names = Host.membersOf(observers);
        long start = System.nanoTime();
        cluster.cutPower(victims);
        boolean isGone = Timing.await(() -> cluster.views.nanosUntilGone(dead, names, start).stream()
                .anyMatch(gone -> System.nanoTime() - start - gone > CONFIRMATION.toNanos()));
        OptionalLong nanos = cluster.views.nanosUntilGone(dead, names, start);
        if (!isGone || nanos.isEmpty()) {
            String hosts = victims.stream().map(each -> each.name).collect(Collectors.joining(" or "));
            throw new IOException(hosts + " is still listed after " + Timing.text(Timing.secondsSince(start)));
        }
        return Timing.seconds(nanos.getAsLong());
    }
}
