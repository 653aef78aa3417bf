package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.experiment.Experiment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Measures the time from the return of the last crashed member until all members have stored all records that were
/// acknowledged before this return.
final class CatchUpTimer implements Experiment.ProgressListener, SimulationObserver {

    private static final Duration INTERVAL = Duration.ofMillis(10);

    private final Map<Origin, Long> acknowledged = new HashMap<>();
    private Simulation simulation;
    private long returnedAt;
    private long nanos = -1;

    @Override
    public void formed(Simulation formed) {
        simulation = formed;
        simulation.observe(this);
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Acknowledge done) {
                acknowledged.put(done.origin(), done.first() + done.count() - 1);
            }
        }
        if (event instanceof Event.Started && simulation.hosts().stream().allMatch(SimulatedHost::isUp)) {
            returnedAt = simulation.now();
            nanos = -1;
            check(returnedAt, Map.copyOf(acknowledged), new ArrayList<>(simulation.hosts()));
        }
    }

    private void check(long since, Map<Origin, Long> required, List<SimulatedHost> lacking) {
        if (since != returnedAt) {
            return;
        }
        lacking.removeIf(host -> required.entrySet().stream()
                .allMatch(log -> host.disk().storedUpTo(log.getKey()).number() >= log.getValue()));
        if (lacking.isEmpty()) {
            nanos = simulation.now() - since;
        } else {
            simulation.scheduleAfter(INTERVAL, () -> check(since, required, lacking));
        }
    }

    String result() {
        return nanos < 0 ? "never" : nanos / 1_000_000 + " ms";
    }
}
