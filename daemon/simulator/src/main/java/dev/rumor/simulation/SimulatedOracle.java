package dev.rumor.simulation;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.presence.FailureOracle;
import dev.rumor.simulation.network.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Replaces the failure detectors of all nodes. They see the hosts that were down, and the partition that existed, a
/// fixed time ago. Pauses and the faults of single links remain invisible.
///
/// The hosts on one side of a partition share their answer, because ten thousand copies do not fit into memory.
@NullMarked
final class SimulatedOracle implements SimulationObserver {

    /// Changes that follow each other within this time per host are delivered together, as the reports of the detector
    /// are. The number of deliveries would otherwise grow with the square of the hosts.
    private static final long BATCH_NANOS_PER_HOST = 25_000;

    private final Simulation simulation;
    private final Duration delay;
    private final BitSet down = new BitSet();

    /// For each host, the hosts that the partition separates from it.
    private final List<BitSet> separated;

    private final List<Set<Origin>> answers;

    private long nextDelivery;
    private boolean isDeliveryScheduled;

    SimulatedOracle(Simulation simulation, Duration delay) {
        this.simulation = simulation;
        this.delay = delay;
        this.separated = new ArrayList<>(Collections.nCopies(simulation.hosts().size(), new BitSet()));
        this.answers = new ArrayList<>(Collections.nCopies(simulation.hosts().size(), Collections.emptySet()));
    }

    FailureOracle of(SimulatedHost host) {
        int number = host.number();
        return () -> answers.get(number);
    }

    @Override
    public void processStarted(SimulatedHost host) {
        if (host.starts() > 1) {
            changeLater(() -> down.clear(host.number()));
        }
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        changeLater(() -> down.set(host.number()));
    }

    void partitionChanged(Partition partition) {
        changeLater(() -> {
            Map<BitSet, BitSet> shared = new HashMap<>();
            for (int host = 0; host < separated.size(); host++) {
                separated.set(host, shared.computeIfAbsent(separatedFrom(host, partition), first -> first));
            }
        });
    }

    private BitSet separatedFrom(int host, Partition partition) {
        BitSet others = new BitSet();
        for (int other = 0; other < separated.size(); other++) {
            if (!partition.allows(host, other) || !partition.allows(other, host)) {
                others.set(other);
            }
        }
        return others;
    }

    private void changeLater(Runnable change) {
        simulation.scheduleAfter(delay, () -> {
            change.run();
            if (!isDeliveryScheduled) {
                isDeliveryScheduled = true;
                simulation.queue().scheduleAt(nextDelivery, this::deliver);
            }
        });
    }

    /// A node reads its answer after each event, so an early alarm delivers it.
    private void deliver() {
        isDeliveryScheduled = false;
        nextDelivery = simulation.now() + BATCH_NANOS_PER_HOST * answers.size();
        updateAnswers();
        simulation.hosts().forEach(host -> host.handle(new Event.AlarmExpired()));
    }

    private void updateAnswers() {
        Map<BitSet, Set<Origin>> shared = new IdentityHashMap<>();
        for (SimulatedHost host : simulation.hosts()) {
            Set<Origin> answer = shared.computeIfAbsent(separated.get(host.number()), this::withDownHosts);
            if (answer.contains(host.disk().origin())) {
                answer = new LinkedHashSet<>(answer);
                answer.remove(host.disk().origin());
            }
            answers.set(host.number(), answer);
        }
    }

    private Set<Origin> withDownHosts(BitSet hosts) {
        BitSet unreachable = (BitSet) hosts.clone();
        unreachable.or(down);
        Set<Origin> origins = new LinkedHashSet<>();
        unreachable.stream()
                .forEach(host -> origins.add(simulation.host(host).disk().origin()));
        origins.remove(null); // a new disk has no origin yet
        return origins;
    }
}
