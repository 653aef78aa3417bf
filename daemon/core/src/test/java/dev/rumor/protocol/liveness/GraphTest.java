package dev.rumor.protocol.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The graph examines only the parts that have changed. This test compares it with a search from scratch.
class GraphTest {

    private static final List<Origin> MEMBERS =
            IntStream.range(0, 16).mapToObj(k -> new Origin("n" + k, k)).toList();
    private static final Origin SELF = MEMBERS.getFirst();

    private long now;

    private final Clock clock = new Clock() {
        @Override
        public long now() {
            return now;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    };

    private final SplittableRandom random = new SplittableRandom(1);
    private final Graph graph = new Graph(SELF, clock);
    private final Map<Origin, Report> reports = new HashMap<>();
    private final Set<Origin> neighbours = new HashSet<>();
    private long version;

    @Test
    void theObserversOfASuspectAreThoseOfASearchFromScratch() {
        Timing timing = new Timing(20);
        RecentObservers observers = new RecentObservers(clock, timing, graph);
        int found = 0;
        for (int round = 0; round < 5_000; round++) {
            now += random.nextInt(2);
            changeAtRandom();
            graph.update();
            Origin suspect = MEMBERS.get(random.nextInt(MEMBERS.size()));
            List<Vertex> expected = graph.changedSince(now - timing.timeout());
            expected.removeIf(each -> !each.hears(suspect));
            found += expected.size();

            assertThat(observers.of(List.of(suspect))).containsExactlyInAnyOrderElementsOf(expected);
        }
        assertThat(found).isPositive();
    }

    @Test
    void randomChangesGiveTheSameResultAsASearchFromScratch() {
        Set<Origin> reached = new HashSet<>(Set.of(SELF));
        Set<Integer> sizes = new HashSet<>();
        for (int round = 0; round < 5_000; round++) {
            for (int k = random.nextInt(4); k >= 0; k--) {
                changeAtRandom();
            }
            Graph.Changes changes = graph.update();
            reached.addAll(changes.reached());
            changes.lost().forEach(reached::remove);
            sizes.add(reached.size());

            assertThat(reached).as("round %d", round).isEqualTo(searchFromScratch());
            assertThat(graph.hash())
                    .isEqualTo(graph.reports().stream()
                            .mapToLong(Report::versionHash)
                            .sum());
        }
        assertThat(sizes).contains(1, MEMBERS.size() / 2, MEMBERS.size() - 1);
    }

    private void changeAtRandom() {
        Origin member = MEMBERS.get(1 + random.nextInt(MEMBERS.size() - 1));
        switch (random.nextInt(30)) {
            case 0 -> {
                graph.discard(member);
                reports.remove(member);
            }
            case 1 -> {
                graph.overrule(member);
                reports.remove(member);
            }
            case 2, 3, 4, 5, 6, 7 -> setNeighbour(member, random.nextInt(7) == 0);
            case 8 -> report(SELF);
            default -> report(member);
        }
    }

    private void setNeighbour(Origin member, boolean isNeighbour) {
        graph.setNeighbour(member, isNeighbour);
        if (isNeighbour) {
            neighbours.add(member);
        } else {
            neighbours.remove(member);
        }
    }

    private void report(Origin member) {
        List<Contact> contacts = MEMBERS.stream()
                .filter(_ -> random.nextBoolean())
                .map(each -> new Contact(each, random.nextInt(8) > 0 ? Report.State.HEARD : Report.State.LOST, 0, 0, 0))
                .toList();
        Report.Phase phase = random.nextInt(20) > 0 ? Report.Phase.RUNNING : Report.Phase.ENDING;
        Report report = new Report(member, ++version, phase, contacts, "");
        reports.put(member, report);
        graph.put(report);
    }

    private Set<Origin> searchFromScratch() {
        List<Origin> found = new ArrayList<>(List.of(SELF));
        for (int k = 0; k < found.size(); k++) {
            for (Origin to : MEMBERS) {
                if (!found.contains(to) && hasEdge(found.get(k), to)) {
                    found.add(to);
                }
            }
        }
        return Set.copyOf(found);
    }

    private boolean hasEdge(Origin from, Origin to) {
        boolean hasEnded = reports.containsKey(to) && reports.get(to).phase() == Report.Phase.ENDING;
        return !hasEnded && (from == SELF ? neighbours.contains(to) : hears(from, to) && hears(to, from));
    }

    private boolean hears(Origin one, Origin other) {
        return reports.containsKey(one) && reports.get(one).hears(other);
    }
}
