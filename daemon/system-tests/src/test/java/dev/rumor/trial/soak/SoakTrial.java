package dev.rumor.trial.soak;

import static org.awaitility.Awaitility.await;

import dev.rumor.client.RumorClient;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.trial.MachineDescription;
import dev.rumor.trial.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Fills the daemons up to every [Limit], and then keeps up a steady churn. After its first third, no daemon may grow.
@NullMarked
@Command(name = "soak", description = "Check that heap, open files and disk level off under churn.")
public final class SoakTrial implements Callable<Integer> {

    static final String LAUNCHER = Path.of("rumor").toAbsolutePath().toString();

    /// A map forgets removed members in steps of 128.
    private static final int FIRST_MEMBERS = Daemon.KEPT_REMOVALS + 150;

    private static final int ROUNDS_PER_MEMBER = 20;
    private static final int MIN_SAMPLES = 10;

    @Option(names = "--minutes", paramLabel = "N", description = "Time of the steady churn (${DEFAULT-VALUE}).")
    private int minutes = 60;

    private final List<Daemon> daemons = new ArrayList<>();
    private final Map<Daemon, List<Sample>> measured = new LinkedHashMap<>();
    private final Set<Limit> unreached = EnumSet.allOf(Limit.class);
    private final long start = System.nanoTime();
    private double nextSample;
    private double measuredFrom = Double.POSITIVE_INFINITY;
    private int fills;

    private interface Step {
        void run(int number) throws IOException;
    }

    @Override
    public Integer call() throws Exception {
        System.setProperty(Daemon.REMOVALS_PROPERTY, String.valueOf(Daemon.KEPT_REMOVALS));
        ScratchDirectory scratch = ScratchDirectory.of("soak");
        System.out.println(MachineDescription.of(scratch.path()));
        System.out.println("after a failure, the logs and the data remain in " + scratch.path());
        try {
            startDaemons(scratch.path());
            System.out.println("minute  step | each daemon: live heap in MiB, open files, disk in MiB");
            try (Churn churn = new Churn(scratch.path(), daemons)) {
                reachLimits(churn);
                soak(churn);
            }
        } finally {
            daemons.forEach(Daemon::close);
        }
        if (!report()) {
            return 1;
        }
        scratch.close();
        return 0;
    }

    private void startDaemons(Path directory) throws IOException {
        String credentials = """
                cd "$1" && "$0" init . &&
                "$0" token --as=soak --allow=admin --secret-file=cluster.secret --access-file=access >token""";
        new ExternalTool("sh").run("", "-c", credentials, LAUNCHER, directory.toString());
        while (daemons.size() < 2) {
            Daemon daemon = new Daemon(directory, daemons);
            daemons.add(daemon);
            await("readiness of " + daemon).ignoreExceptions().untilAsserted(() -> daemon.get("/ready"));
        }
    }

    /// The members come first, because each one copies all keys and deletions.
    private void reachLimits(Churn churn) throws Exception {
        repeat(churn::member, Duration.ofSeconds(2), number -> number < FIRST_MEMBERS);
        repeat(_ -> churn.fill(fills++), Duration.ofSeconds(4), number -> number < Churn.FILLS);
    }

    private void soak(Churn churn) throws Exception {
        double begin = minute();
        measuredFrom = begin + minutes / 3.0;
        Step step = number -> {
            churn.round(number);
            if (number % ROUNDS_PER_MEMBER == 0) {
                churn.member(FIRST_MEMBERS + number / ROUNDS_PER_MEMBER);
            }
        };
        repeat(step, Duration.ofSeconds(2), _ -> minute() < begin + minutes);
    }

    /// Does not catch up after a delay, because a burst would look like growth.
    private void repeat(Step step, Duration interval, IntPredicate continues) throws Exception {
        for (int number = 0; continues.test(number); number++) {
            long next = System.nanoTime() + interval.toNanos();
            step.run(number);
            Thread.sleep(Duration.ofNanos(next - System.nanoTime()));
            if (minute() >= nextSample) {
                nextSample = minute() + 1;
                sample(number);
            }
        }
    }

    private double minute() {
        return (System.nanoTime() - start) / 60e9;
    }

    private void sample(int step) throws IOException {
        StringBuilder line = new StringBuilder("%6.1f %5d".formatted(minute(), step));
        for (Daemon daemon : daemons) {
            Sample sample = Sample.of(daemon);
            line.append(" | ").append(sample);
            if (minute() >= measuredFrom) {
                measured.computeIfAbsent(daemon, _ -> new ArrayList<>()).add(sample);
            } else if (daemon.equals(daemons.getFirst())) {
                noteLimits(daemon, sample);
            }
        }
        System.out.println(line);
    }

    private void noteLimits(Daemon daemon, Sample sample) throws IOException {
        try (RumorClient client = daemon.connect()) {
            for (Limit limit : List.copyOf(unreached)) {
                if (limit.isReached(daemon, client, sample, fills)) {
                    unreached.remove(limit);
                    System.out.println("limit reached: " + limit);
                }
            }
        }
    }

    private boolean report() {
        if (!unreached.isEmpty()) {
            System.out.println("FAILED: limits not reached before the measurement: " + unreached);
            return false;
        }
        if (measured.getOrDefault(daemons.getFirst(), List.of()).size() < MIN_SAMPLES) {
            System.out.println("FAILED: fewer than " + MIN_SAMPLES + " samples; raise --minutes");
            return false;
        }
        boolean isLevel = true;
        System.out.println("medians of the second and the last third:");
        for (Map.Entry<Daemon, List<Sample>> each : measured.entrySet()) {
            for (Growth growth : Growth.ofResources(each.getValue())) {
                isLevel &= growth.isLevel();
                String verdict = growth.isLevel() ? "" : "; FAILED: more than +" + growth.tolerance();
                System.out.println(each.getKey() + " " + growth + verdict);
            }
            Growth.ofClasses(each.getValue()).forEach(growth -> System.out.println("    objects of " + growth));
        }
        System.out.println(isLevel ? "passed" : "FAILED");
        return isLevel;
    }
}
