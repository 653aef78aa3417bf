package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Knows which values may have ended without a deletion.
final class Lifetimes implements SimulationObserver {

    private final Simulation simulation;
    private final KeyHistory history;
    private final Holders holders;
    private final Strangers strangers;

    /// The number of writes in the history when each host last left the cluster.
    private final Map<SimulatedHost, Integer> writesBeforeLeaving = new HashMap<>();

    /// The latest time that any clock has shown.
    private long latestMillis;

    Lifetimes(Simulation simulation, KeyHistory history, Holders holders, Strangers strangers) {
        this.strangers = strangers;
        this.simulation = simulation;
        this.history = history;
        this.holders = holders;
    }

    /// Whether the write can leave its key without a value forever.
    boolean canEnd(KeyWrite write) {
        return write.isDeletion()
                || write.change.lifetime().expiresMillis() <= latestMillis()
                        && (write.change.lifetime().expiresMillis() <= simulation.wallMillis()
                                || simulation.exemptions().allow(Exemption.WRONG_CLOCK))
                || write.change.lifetime().isWhileUp() && (hasLeft(write) || isLostByWriter(write));
    }

    /// Whether the write can leave its key without a value until its writer returns.
    boolean canBeAbsent(KeyWrite write) {
        return canEnd(write) || write.change.lifetime().isWhileUp() && strangers.hasLostItsWriter(write);
    }

    /// Whether a wrong clock has passed the expiry of this value. The nodes that have believed this clock have
    /// deleted the value, and the others keep it until the correct time.
    boolean mayHaveExpiredEarly(Lifetime lifetime) {
        return lifetime.expiresMillis() > simulation.wallMillis()
                && lifetime.expiresMillis() <= latestMillis
                && simulation.exemptions().allow(Exemption.WRONG_CLOCK);
    }

    private boolean hasLeft(KeyWrite write) {
        return write.index < writesBeforeLeaving.getOrDefault(write.host, 0);
    }

    /// A clone can also repeat a value, and never returns.
    private boolean isLostByWriter(KeyWrite write) {
        return (simulation.host(write.host.number()).disk() != write.disk || !holders.holds(write.host, write))
                && simulation.exemptions().allow(Exemption.WHILE_UP_NOT_RESTORED);
    }

    private long latestMillis() {
        for (SimulatedHost host : simulation.hosts()) {
            long millis = host.isUp() ? host.replica().clusterMillis() : 0;
            latestMillis = Math.max(latestMillis, Math.max(millis, host.wallMillis()));
        }
        return latestMillis;
    }

    /// The fault can set a clock back.
    @Override
    public void faultInjected(String description) {
        latestMillis();
    }

    /// The time of a node can pass an expiry and go back before the next fault.
    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        latestMillis = Math.max(latestMillis, host.replica().clusterMillis());
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveEntry(Removal removal)
                    && removal.reason() == Removal.Reason.LEFT
                    && removal.origin().equals(host.origin())) {
                writesBeforeLeaving.put(host, history.all().size());
            }
        }
    }
}
