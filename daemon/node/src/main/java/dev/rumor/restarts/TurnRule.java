package dev.rumor.restarts;

import dev.rumor.client.consumers.Pacing;
import dev.rumor.wire.questions.Turn;
import dev.rumor.wire.questions.Turn.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides whether a job may have a turn. The result depends only on the arguments.
///
/// A job gets a turn if the limit has room for it. Kept turns can fill the limit, so it also gets one if no other job
/// is restarting, and its change has cost no other job a turn. The last healthy instance waits while another one is
/// starting, because its restart interrupts the service.
final class TurnRule {

    /// One host, as far as it concerns the service.
    ///
    /// @param healthy the ids of its instances that are in discovery
    record Host(String name, boolean isAbsent, Set<String> healthy, List<Turn> turns) {}

    /// @param isAllowed whether the job may have a turn
    /// @param isNext whether it still may after the jobs that are ahead of it
    /// @param isFirst whether no job is ahead of it
    /// @param drains false if no other instance would remain in discovery
    /// @param holders the hosts of the other turns
    /// @param failed those of them whose turns are kept
    /// @param starting the hosts without a turn for whose instances the job waits
    /// @param instances the number of which the limit is a share
    record Verdict(
            boolean isAllowed,
            boolean isNext,
            boolean isFirst,
            boolean drains,
            List<String> holders,
            List<String> failed,
            List<String> starting,
            int instances) {}

    private record Instance(String host, String id) {}

    private record Job(String host, long id) {}

    private record Entry(String host, Turn turn) {
        static final Comparator<Entry> QUEUE = Comparator.comparingLong((Entry each) -> each.turn.ticket())
                .thenComparing(Entry::host)
                .thenComparingLong(each -> each.turn.job());

        Stream<Instance> instances() {
            return turn.instances().stream().map(id -> new Instance(host, id));
        }

        Job job() {
            return new Job(host, turn.job());
        }
    }

    private final Entry own;
    private final Set<Instance> healthy = new HashSet<>();
    private final List<Entry> granted = new ArrayList<>();
    private final List<Entry> ahead = new ArrayList<>();

    /// The instances of the [#granted] turns.
    private final Set<Instance> taken = new HashSet<>();

    private final Set<Job> restarting = new HashSet<>();
    private final Map<String, Set<Job>> byChange = new HashMap<>();

    private final List<Entry> recovering = new ArrayList<>();

    private TurnRule(Entry own, Collection<Host> hosts) {
        this.own = own;
        for (Host host : hosts) {
            if (!host.isAbsent()) {
                host.healthy().forEach(id -> healthy.add(new Instance(host.name(), id)));
            }
            for (Turn listed : host.turns()) {
                Turn turn = listed.equals(Turn.UNKNOWN) ? listed.withChange(own.turn.change()) : listed;
                Entry entry = new Entry(host.name(), turn);
                if (turn.isHeld()) {
                    // Nobody knows whether the restart has killed an absent host.
                    grant(host.isAbsent() ? new Entry(host.name(), turn.with(Phase.KEPT)) : entry);
                } else if (!host.isAbsent() && !entry.job().equals(own.job())) {
                    if (turn.phase() == Phase.RECOVERING) {
                        recovering.add(entry);
                    } else if (Entry.QUEUE.compare(entry, own) < 0) {
                        ahead.add(entry);
                    }
                }
            }
        }
        ahead.sort(Entry.QUEUE);
    }

    private void grant(Entry entry) {
        granted.add(entry);
        entry.instances().forEach(taken::add);
        byChange.computeIfAbsent(entry.turn.change(), _ -> new HashSet<>()).add(entry.job());
        if (entry.turn.isActive()) {
            restarting.add(entry.job());
        }
    }

    /// @param hosts including the one of the job
    static Verdict decide(String host, Turn wanted, Pacing pacing, Collection<Host> hosts) {
        return new TurnRule(new Entry(host, wanted), hosts).decide(pacing);
    }

    /// The instances that a job with this `drain` keeps in its files, as `HOST/ID`. So the job follows a turn only if
    /// the turn drains longer, which cannot hold for each job of a circle. A waiting job counts, because its entry
    /// can arrive after the first effect of its turn.
    static List<String> restarting(Collection<Host> hosts, Duration drain) {
        return hosts.stream()
                .filter(host -> !host.isAbsent())
                .flatMap(host -> host.turns().stream()
                        .filter(turn -> turn.isActive() || turn.phase() == Phase.WAITING)
                        .filter(turn -> turn.drain().compareTo(drain) <= 0)
                        .flatMap(turn -> turn.instances().stream())
                        .map(id -> host.name() + "/" + id))
                .toList();
    }

    private Verdict decide(Pacing pacing) {
        // Instances that are down or beyond a partition take no requests, so they give no further turns.
        int instances = countWith(healthy.stream());
        int limit = pacing.limitOf(instances);
        boolean drains = leavesHealthyInstance();
        List<String> starting = drains ? List.of() : hostsOf(recovering.stream());
        boolean isAllowed = allows(own, limit) && starting.isEmpty() && (drains || isAlone(own));
        List<String> holders = hostsOf(others());
        List<String> failed = hostsOf(others().filter(each -> each.turn.phase() == Phase.KEPT));
        for (Entry each : ahead) {
            if (allows(each, limit)) {
                grant(new Entry(each.host, each.turn.with(Phase.RESTARTING)));
            }
        }
        return new Verdict(
                isAllowed,
                isAllowed && allows(own, limit),
                ahead.isEmpty(),
                drains,
                holders,
                failed,
                starting,
                instances);
    }

    private int countWith(Stream<Instance> further) {
        return taken.size()
                + (int) further.filter(each -> !taken.contains(each)).count();
    }

    private boolean allows(Entry wanted, int limit) {
        Set<Job> ofChange = byChange.getOrDefault(wanted.turn.change(), Set.of());
        return countWith(wanted.instances()) <= limit
                || isAlone(wanted) && (ofChange.isEmpty() || ofChange.contains(wanted.job()));
    }

    private boolean isAlone(Entry wanted) {
        return restarting.stream().allMatch(wanted.job()::equals);
    }

    private boolean leavesHealthyInstance() {
        Set<Instance> leaving = Stream.concat(Stream.of(own), granted.stream().filter(each -> each.turn.isActive()))
                .flatMap(Entry::instances)
                .collect(Collectors.toSet());
        return !leaving.containsAll(healthy);
    }

    private Stream<Entry> others() {
        return granted.stream().filter(each -> !each.job().equals(own.job()));
    }

    private static List<String> hostsOf(Stream<Entry> entries) {
        return List.copyOf(entries.map(Entry::host).collect(Collectors.toCollection(TreeSet::new)));
    }
}
