package dev.rumor.trial.consumers;

import dev.rumor.bench.MedianAndRange;
import dev.rumor.host.NodeObserver;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.trial.ScratchDirectory;
import dev.rumor.trial.consul.Rounds;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Counts the frames between the members of one idle cluster, in turn without consumers and with one on each member.
/// A broadcast precedes each idle period, so the consumers have worked before.
@Command(name = "idle-consumers", description = "Compare the traffic of an idle cluster with and without consumers.")
public final class IdleConsumersTrial implements Callable<Integer> {

    /// The members send at intervals, so two periods of the same length differ a little.
    private static final double MAX_RATIO = 1.05;

    @Option(names = "--members", paramLabel = "N", description = "Size of the cluster (${DEFAULT-VALUE}).")
    private int size = 25;

    @Option(names = "--rounds", paramLabel = "N", description = "Number of rounds (${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--seconds", paramLabel = "S", description = "Duration of each idle period (${DEFAULT-VALUE}).")
    private int seconds = 15;

    @Option(names = "--settle", paramLabel = "S", description = "Pause before each idle period (${DEFAULT-VALUE}).")
    private int settleSeconds = 10;

    @Spec
    private CommandSpec spec;

    private final Traffic without = new Traffic();
    private final Traffic with = new Traffic();

    /// Takes the frames outside the idle periods.
    private final Traffic ignored = new Traffic();

    private volatile Traffic current = ignored;
    private long idleRecords;

    /// The sums of all rounds.
    private static final class Traffic {
        private final Map<String, Long> frames = new TreeMap<>();
        private long bytes;

        synchronized void add(Message message, int size, int links) {
            frames.merge(message.getClass().getSimpleName(), (long) links, Long::sum);
            bytes += (long) size * links;
        }

        synchronized long bytes() {
            return bytes;
        }

        synchronized String frames() {
            return frames.toString();
        }
    }

    private final class Counter implements NodeObserver {
        @Override
        public void observe(Event event, List<Effect> effects) {}

        @Override
        public void messageSent(Message message, int bytes, int links) {
            current.add(message, bytes, links);
        }
    }

    @Override
    public Integer call() throws Exception {
        if (size < 2 || rounds < 1 || seconds < 1 || settleSeconds < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--members must be at least 2, --rounds and --seconds 1, and --settle 0");
        }
        try (ScratchDirectory scratch = ScratchDirectory.of("idle-consumers");
                EmbeddedMembers members = new EmbeddedMembers(scratch.path(), size, new Counter())) {
            // After the last join, the members still exchange reports about each other.
            Thread.sleep(Duration.ofSeconds(2L * settleSeconds));
            double[][] rates = new Rounds(rounds, Duration.ofSeconds(seconds))
                    .alternate(time -> idleWithoutConsumers(members, time), time -> idleWithConsumers(members, time));
            return report(rates[0], rates[1]) ? 0 : 1;
        }
    }

    private double idleWithoutConsumers(EmbeddedMembers members, Duration duration) throws InterruptedException {
        members.broadcastToAll(EmbeddedMembers.CONSUMED_TOPIC);
        return idle(members, duration, without);
    }

    private double idleWithConsumers(EmbeddedMembers members, Duration duration) throws InterruptedException {
        members.addConsumers(true);
        members.broadcastHandled();
        double rate = idle(members, duration, with);
        members.removeConsumers();
        return rate;
    }

    /// Returns the bytes that a member sends per second.
    private double idle(EmbeddedMembers members, Duration duration, Traffic traffic) throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(settleSeconds));
        long records = members.writtenRecords();
        long bytes = traffic.bytes();
        long start = System.nanoTime();
        current = traffic;
        Thread.sleep(duration);
        current = ignored;
        double rate = (traffic.bytes() - bytes) * 1e9 / (System.nanoTime() - start) / size;
        idleRecords += members.writtenRecords() - records;
        return rate;
    }

    private boolean report(double[] ratesWithout, double[] ratesWith) {
        PrintWriter out = spec.commandLine().getOut();
        MedianAndRange ratio = Ratios.of(ratesWith, ratesWithout);
        boolean isMet = ratio.median() <= MAX_RATIO && idleRecords == 0;
        out.printf("%d members on disk, with a secret; median (range) of the rounds, and the frames of all%n", size);
        String line = "%s consumers: %s bytes/s per member, before TLS; frames %s%n";
        out.printf(line, "without", MedianAndRange.of(ratesWithout).text("%.1f"), without.frames());
        out.printf(line, "with", MedianAndRange.of(ratesWith).text("%.1f"), with.frames());
        out.printf("bytes, with / without: %s%nrecords written while idle: %d%n", ratio.text("%.3f"), idleRecords);
        out.printf("target of at most %s, and no record: %s%n", MAX_RATIO, Ratios.verdict(isMet));
        return isMet;
    }
}
