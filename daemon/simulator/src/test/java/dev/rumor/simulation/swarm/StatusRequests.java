package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Clients that ask random hosts which members have stored an acknowledged record.
final class StatusRequests implements SimulationObserver {

    private final Simulation simulation;
    private final Player player;
    private final SplittableRandom random;
    private final List<Effect.Acknowledge> acknowledged = new ArrayList<>();

    StatusRequests(Simulation simulation, Player player, SplittableRandom random) {
        this.simulation = simulation;
        this.player = player;
        this.random = random;
        player.on(Verb.STATUS, action -> {
            if (!acknowledged.isEmpty()) {
                Effect.Acknowledge asked = acknowledged.get(action.number(1) % acknowledged.size());
                simulation.host(action.host(0)).requestStatus(asked.origin(), asked.first());
            }
        });
    }

    void step() {
        if (!acknowledged.isEmpty() && random.nextInt(3) == 0) {
            int index = random.nextInt(acknowledged.size());
            player.perform(
                    Verb.STATUS,
                    simulation.host(random.nextInt(simulation.hosts().size())),
                    index);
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
