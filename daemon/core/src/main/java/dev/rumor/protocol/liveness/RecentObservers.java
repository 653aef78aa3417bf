package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/// Finds the recent reports that hear a suspect. All peers ask about the same suspects with each heartbeat, and the
/// number of recent reports grows with the cluster. So each report is examined once for each suspect.
final class RecentObservers {

    /// An inquiry names fewer suspects than this.
    private static final int MAX_SUSPECTS = 8;

    /// @param examinedAt the reports that have changed before this time were examined
    private record Search(long examinedAt, Set<Vertex> found) {}

    private final Clock clock;
    private final Timing timing;
    private final Graph graph;

    /// The search that was used last is the last one.
    private final SequencedMap<Origin, Search> searches = new LinkedHashMap<>();

    RecentObservers(Clock clock, Timing timing, Graph graph) {
        this.clock = clock;
        this.timing = timing;
        this.graph = graph;
    }

    List<Vertex> of(List<Origin> suspects) {
        Set<Vertex> observers = new LinkedHashSet<>();
        suspects.forEach(each -> observers.addAll(search(each)));
        return List.copyOf(observers);
    }

    private Set<Vertex> search(Origin suspect) {
        long since = clock.now() - timing.timeout();
        Search last = searches.getOrDefault(suspect, new Search(since, new LinkedHashSet<>()));
        last.found.removeIf(each -> each.changedAt < since || !each.isReachable || !each.hears(suspect));
        for (Vertex vertex : graph.changedSince(Math.max(since, last.examinedAt))) {
            if (vertex.hears(suspect)) {
                last.found.add(vertex);
            }
        }
        searches.putLast(suspect, new Search(clock.now(), last.found));
        if (searches.size() > MAX_SUSPECTS) {
            searches.pollFirstEntry();
        }
        return last.found;
    }
}
