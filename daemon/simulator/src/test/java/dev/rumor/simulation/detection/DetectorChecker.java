package dev.rumor.simulation.detection;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Checks each [Property] of the failure detector in a cluster with connections. This class passes the events of
/// the simulation to the checks. It reads the verdicts of a node only if they can have changed, and checks the time
/// limits once per second.
public final class DetectorChecker implements SimulationObserver {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final Simulation simulation;
    private final Map<SimulatedHost, ProcessView> processes = new LinkedHashMap<>();
    private final SteadyState steadyState;
    private final AccuracyCheck accuracy;
    private final CompletenessCheck completeness;
    private final StabilityCheck stability;
    private final IdleCostCheck idleCost;
    private final FaultCostCheck faultCost;
    private final EntryCostCheck entryCost;
    private final RemovalCheck removals;

    private BiConsumer<Property, String> violations = (property, text) -> {
        throw new Violation(property.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ": " + text);
    };

    private long nextCheck;

    private DetectorChecker(Simulation simulation) {
        this.simulation = simulation;
        this.steadyState = new SteadyState(simulation);
        this.accuracy = new AccuracyCheck(processes, simulation.exemptions(), text -> report(Property.ACCURACY, text));
        this.completeness = new CompletenessCheck(
                simulation.hosts(), simulation.exemptions(), text -> report(Property.COMPLETENESS, text));
        this.stability = new StabilityCheck(text -> report(Property.STABILITY, text));
        this.removals =
                new RemovalCheck(simulation.hosts(), completeness.contacts(), text -> report(Property.MAJORITY, text));
        this.faultCost = new FaultCostCheck(simulation.hosts().size(), text -> report(Property.BOUNDED_COST, text));
        this.entryCost = new EntryCostCheck(simulation.hosts().size(), text -> report(Property.BOUNDED_COST, text));
        this.idleCost = new IdleCostCheck(text -> report(Property.BOUNDED_COST, text));
    }

    /// Adds a checker to a simulation that has not started yet.
    public static DetectorChecker of(Simulation simulation) {
        DetectorChecker checker = new DetectorChecker(simulation);
        simulation.observe(checker);
        return checker;
    }

    /// Passes each violation to this consumer. By default, the first one throws a [Violation].
    public void reportTo(BiConsumer<Property, String> consumer) {
        violations = consumer;
    }

    private void report(Property property, String text) {
        violations.accept(property, text);
    }

    /// Whether stability and cost have been checked for this time without interruption.
    public boolean hasCheckedIdleCluster(Duration time) {
        return steadyState.idleNanos() >= time.toNanos();
    }

    private boolean mustBeIdle() {
        return hasCheckedIdleCluster(Duration.ZERO);
    }

    // --- processes and faults

    @Override
    public void processStarted(SimulatedHost host) {
        processes.put(host, new ProcessView(host, simulation.now()));
        steadyState.changed();
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        processes.remove(host);
        stability.processEnded(host);
        steadyState.changed();
    }

    @Override
    public void processPaused(SimulatedHost host) {
        process(host).paused(simulation.now());
        steadyState.changed();
    }

    @Override
    public void processResumed(SimulatedHost host) {
        long now = simulation.now();
        process(host).resumed(now);
        completeness.contacts().resumed(host.number(), process(host).pauseNanos(now), now);
        steadyState.changed();
    }

    private ProcessView process(SimulatedHost host) {
        ProcessView process = processes.get(host);
        if (process == null) {
            throw new IllegalStateException(host + " has started before the checker was added");
        }
        return process;
    }

    @Override
    public void faultInjected(String description) {
        steadyState.changed();
    }

    // --- messages

    @Override
    public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        faultCost.sent(from, message);
        if (mustBeIdle()) {
            stability.messageSent(from, to, message);
            idleCost.sent(bytes);
        }
    }

    @Override
    public void messageArrived(SimulatedHost from, SimulatedHost to, long delayNanos, boolean canAnswer) {
        if (to.isPaused()) {
            completeness.contacts().arrivedDuringPause(from.number(), to.number(), delayNanos, simulation.now());
        } else {
            completeness.contacts().received(from.number(), to.number(), delayNanos, canAnswer, simulation.now());
        }
    }

    // --- events of the nodes

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        ProcessView process = process(host);
        stability.eventHandled(host, event, effects);
        // A damaged record is a fault that the node notices only when it reads the record.
        if (isRequest(event) || event instanceof Event.Damaged) {
            steadyState.changed();
        }
        if (event instanceof Event.OriginOpened) {
            process.originOpened(simulation.now());
        }
        for (int k = 0; k < effects.size(); k++) {
            effectCaused(process, effects.get(k));
        }
        if (process.isOutdated()) {
            process.update(simulation.now(), (before, after) -> verdictChanged(process, before, after));
        }
        if (event instanceof Event.Received(long _, Message.Entries entries)) {
            entryCost.received(process, entries);
        }
        if (simulation.now() >= nextCheck) {
            checkTimeLimits(simulation.now());
        }
    }

    private static boolean isRequest(Event event) {
        return event instanceof Event.BroadcastRequested
                || event instanceof Event.StatusRequested
                || event instanceof Event.HealthChanged
                || event instanceof Event.DetailChanged;
    }

    private void effectCaused(ProcessView process, Effect effect) {
        if (effect instanceof Effect.Skip) {
            steadyState.changed(); // the node has waited up to a minute for the origin of these records
        } else if (effect instanceof Effect.OpenOrigin) {
            process.openingOrigin();
        } else if (effect instanceof Effect.SaveClusterVersion) {
            steadyState.changed();
        } else if (effect instanceof Effect.SaveEntry(Removal removal) && removal.reason() == Removal.Reason.ABSENT) {
            removals.removed(process, removal.origin(), simulation.now());
            steadyState.removed(process.host, removal.origin().name());
        } else if (effect instanceof Effect.Accept accept) {
            SimulatedHost peer = process.host.peer(accept.link());
            if (peer != null) {
                steadyState.connected(process.host.number(), peer.number());
            }
        }
    }

    private void verdictChanged(ProcessView judge, ProcessView.@Nullable Verdict before, ProcessView.Verdict after) {
        if (before != null && !before.isAbsent() && after.isAbsent()) {
            accuracy.turnedAbsent(judge, after.member().origin(), simulation.now());
        }
        if (mustBeIdle()) {
            stability.verdictChanged(judge, before, after);
        }
    }

    private void checkTimeLimits(long now) {
        nextCheck = now + INTERVAL_NANOS;
        steadyState.addExistingConnections();
        accuracy.checkAbsentMembers(now);
        completeness.check(processes.values(), now);
        faultCost.check(now);
        entryCost.check(now);
        if (mustBeIdle()) {
            idleCost.check(processes.values(), now);
        } else {
            idleCost.startPeriod(now);
        }
    }
}
