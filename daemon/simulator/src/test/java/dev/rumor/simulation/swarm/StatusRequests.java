package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Clients that ask random hosts which members have stored an acknowledged record.
final class StatusRequests implements SimulationObserver {

    private final Simulation simulation;
    private final SplittableRandom random;
    private final List<Effect.Acknowledge> acknowledged = new ArrayList<>();

    StatusRequests(Simulation simulation, SplittableRandom random) {
        this.simulation = simulation;
        this.random = random;
    }

    void step() {
        if (!acknowledged.isEmpty() && random.nextInt(3) == 0) {
            Effect.Acknowledge record = acknowledged.get(random.nextInt(acknowledged.size()));
            simulation.host(random.nextInt(simulation.hosts().size())).requestStatus(record.origin(), record.first());
        }
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Acknowledge done) {
                acknowledged.add(done);
            }
        }
    }
}
