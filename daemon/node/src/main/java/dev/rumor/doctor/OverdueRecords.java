package dev.rumor.doctor;

import dev.rumor.host.NodeState;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.questions.DoctorCodec.Overdue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds the records that this node has had for so long that every member should have them. A comparison of the
/// current positions would report each record that is on its way.
final class OverdueRecords {

    static final Duration MIN_AGE = Duration.ofSeconds(10);

    /// Without eager push, a record needs several rounds of gossip, which are up to eight intervals apart.
    private static final int GOSSIP_INTERVALS = 30;

    private record Sample(long nanos, Map<Origin, Long> stored) {}

    private final ArrayDeque<Sample> samples = new ArrayDeque<>();
    private Map<Origin, Long> overdue = new TreeMap<>();

    void observe(NodeState state, long nanos) {
        // Members forget the log of a removed member at different times.
        Set<Origin> members = state.status().members().stream()
                .map(each -> each.member().origin())
                .collect(Collectors.toSet());
        long age = age(state.settings()).toNanos();
        while (!samples.isEmpty() && nanos - samples.getFirst().nanos >= age) {
            overdue = samples.remove().stored;
        }
        Map<Origin, Long> uncommitted = new TreeMap<>();
        for (LogStatus log : state.status().logs()) {
            if (log.committed() < log.stored().number() && members.contains(log.origin())) {
                uncommitted.put(log.origin(), log.stored().number());
            }
            if (log.committed() >= of(log.origin())) {
                overdue.remove(log.origin());
            }
        }
        overdue.keySet().retainAll(uncommitted.keySet());
        if (samples.isEmpty() || nanos - samples.getLast().nanos >= age / 4) {
            samples.add(new Sample(nanos, uncommitted));
        }
    }

    private static Duration age(Settings settings) {
        Settings.Gossip gossip = settings.gossip();
        return MIN_AGE.plus(settings.deliveryBudget())
                .plus(gossip.interval().multipliedBy(gossip.isPushEnabled() ? 0 : GOSSIP_INTERVALS));
    }

    /// The number of the last overdue record of this origin, or 0.
    long of(Origin origin) {
        return overdue.getOrDefault(origin, 0L);
    }

    List<Overdue> list() {
        return overdue.entrySet().stream()
                .map(each -> new Overdue(each.getKey(), each.getValue()))
                .toList();
    }
}
