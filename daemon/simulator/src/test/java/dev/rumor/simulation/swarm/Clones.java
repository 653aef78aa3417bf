package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Starts clones, and acts as the admin who removes them. Checks that a process is refused only if another one with
/// its name has run at the same time, and that it then accepts no peer.
@NullMarked
final class Clones implements SimulationObserver {

    private final Simulation simulation;
    private final List<SimulatedHost> clones = new ArrayList<>();

    /// The hosts whose current process has run together with another one of the same name.
    private final Set<SimulatedHost> overlapping = new HashSet<>();

    private final Set<SimulatedHost> refused = new HashSet<>();
    private boolean isRepaired;

    Clones(Simulation simulation) {
        this.simulation = simulation;
        simulation.observe(this);
    }

    void start(SimulatedHost original) {
        clones.add(original.startClone());
    }

    boolean contains(SimulatedHost host) {
        return clones.contains(host);
    }

    /// An original is refused if it has restarted while its clone was running.
    void repair() {
        isRepaired = true;
        clones.stream().filter(SimulatedHost::isUp).forEach(SimulatedHost::kill);
        simulation.hosts().stream().filter(SimulatedHost::isDuplicate).forEach(SimulatedHost::takeOver);
    }

    @Override
    public void processStarted(SimulatedHost host) {
        refused.remove(host);
        overlapping.remove(host);
        List<SimulatedHost> others = new ArrayList<>(clones);
        others.add(simulation.host(host.number()));
        for (SimulatedHost other : others) {
            if (other != host && other.number() == host.number() && other.isUp()) {
                overlapping.addAll(List.of(host, other));
            }
        }
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.RefuseIdentity) {
                if (!overlapping.contains(host) && !(event instanceof Event.IdentityLoaded)) {
                    throw new Violation(host + " is refused as a duplicate, but no other process has had its name");
                }
                refused.add(host);
                if (isRepaired) { // the claim of a clone was still on its way
                    simulation.scheduleAfter(Duration.ZERO, host::takeOver);
                }
            } else if (effect instanceof Effect.Accept && refused.contains(host)) {
                throw new Violation(host + " is refused as a duplicate, but has accepted a peer");
            }
        }
    }
}
