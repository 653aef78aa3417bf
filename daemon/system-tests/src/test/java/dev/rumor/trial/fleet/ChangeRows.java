package dev.rumor.trial.fleet;

import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import org.jspecify.annotations.NullMarked;

/// Members leave and join in steps, while the daemons write. The instance of a member must be listed from the end of
/// the step in which it joins to the start of the step in which it leaves.
@NullMarked
final class ChangeRows {

    /// A step of a replacement changes this part of the members, so that it never includes both seeds.
    private static final int REPLACEMENT_STEPS = 20;

    private static final int RESIZE_STEP = 5;

    // A cluster uses a tree above 72 members, and stops at 64.
    private static final int MESH = 62;
    private static final int TREE = 75;

    /// A suspicion can expire after its cause has ended.
    private static final Duration AFTERWARDS = Duration.ofSeconds(5);

    private interface Change {
        void run() throws IOException, InterruptedException;
    }

    private final Cluster cluster;
    private final int stepSize;
    private Outcome losses = Outcome.correct("no loss");
    private long checkedUntil = System.nanoTime();

    private ChangeRows(Cluster cluster, int stepSize) {
        this.cluster = cluster;
        this.stepSize = stepSize;
    }

    /// Each successor has a new name and an empty directory. It gets the host, so the seeds keep their addresses.
    static Outcome replaceAll(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        ChangeRows row = new ChangeRows(
                cluster, Math.max(1, Host.membersOf(cluster.hosts()).size() / REPLACEMENT_STEPS));
        return row.underWrites(() -> {
            for (List<String> members : row.steps(cluster.membersByAge())) {
                List<Host> hosts = members.stream().map(cluster::hostOf).toList();
                row.remove(members);
                row.add(hosts);
            }
        });
    }

    static Outcome resize(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        ChangeRows row = new ChangeRows(cluster, RESIZE_STEP);
        List<Integer> sizes = row.size() < TREE ? List.of(TREE, MESH) : List.of(MESH, TREE);
        return row.underWrites(() -> {
            for (int size : sizes) {
                row.resizeTo(size);
            }
        });
    }

    private Outcome underWrites(Change change) throws IOException, InterruptedException {
        try (SteadyWrites writes = new SteadyWrites(cluster.daemons())) {
            change.run();
            step(List.of(), () -> Thread.sleep(AFTERWARDS));
            return losses.and(writes.check(cluster.hosts()));
        }
    }

    /// The oldest members leave first, apart from the daemons. New members go to the smallest rack.
    private void resizeTo(int size) throws IOException, InterruptedException {
        List<String> leaving = new ArrayList<>(cluster.membersByAge());
        leaving.removeAll(Host.membersOf(cluster.daemons()));
        for (List<String> members : steps(leaving.subList(0, Math.max(0, size() - size)))) {
            remove(members);
        }
        while (size() < size) {
            Host smallest = Collections.min(
                    cluster.racks(), Comparator.comparing(rack -> rack.members().size()));
            add(Collections.nCopies(Math.min(stepSize, size - size()), smallest));
        }
    }

    private List<List<String>> steps(List<String> members) {
        return members.stream().gather(Gatherers.windowFixed(stepSize)).toList();
    }

    private void remove(List<String> members) throws IOException, InterruptedException {
        step(members, () -> {
            for (String member : members) {
                cluster.hostOf(member).leave(member);
            }
        });
    }

    private void add(List<Host> hosts) throws IOException, InterruptedException {
        step(List.of(), () -> {
            for (Host host : hosts) {
                host.join(cluster.seeds());
            }
        });
    }

    /// Keeps the first loss.
    private void step(List<String> leaving, Change change) throws IOException, InterruptedException {
        Set<String> staying = new HashSet<>(Host.membersOf(cluster.hosts()));
        leaving.forEach(staying::remove);
        change.run();
        cluster.awaitAgreement(Duration.ZERO);
        long now = System.nanoTime();
        Outcome outcome =
                Losses.among(staying, cluster.views, checkedUntil, now).outcome();
        if (losses.isCorrect() && !outcome.isCorrect()) {
            losses = outcome.labelled("at " + size() + " members");
        }
        checkedUntil = now;
    }

    private int size() {
        return Host.membersOf(cluster.hosts()).size();
    }
}
