package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Checks the routes of a steady cluster with one record. Gossip would hide a wrong route from the other checks.
///
/// Each reachable member must receive exactly one copy without a request, and the writer must get all their receipts.
/// If no link is missing, one copy enters each other zone.
final class RouteCheck implements SimulationObserver {

    private static final Duration LIMIT = Duration.ofSeconds(8);
    private static final Duration MAX_READ = Duration.ofMillis(5);

    private final Simulation simulation;
    private final SimulatedHost writer;
    private final List<SimulatedHost> receivers = new ArrayList<>();
    private final List<String> enteredZones = new ArrayList<>();
    private boolean isRunning = true;
    private long request = -1;
    private boolean isConfirmed;

    private RouteCheck(Simulation simulation, SimulatedHost writer) {
        this.simulation = simulation;
        this.writer = writer;
    }

    /// @param isComplete whether all running hosts can connect to each other
    /// @param hasDamage damage that a node has not noticed yet delays its receipts until it has the records again
    static void run(Simulation simulation, SimulatedHost writer, boolean isComplete, boolean hasDamage) {
        // A full log refuses records, and without pushes there are no routes.
        if (writer.origin() != null
                && writer.settings().gossip().isPushEnabled()
                && writer.settings().retention().equals(Settings.Retention.DEFAULT)) {
            // A member rightly requests a second copy if a slow disk delays the first one.
            simulation.hosts().forEach(host -> host.setReadDelay(Delay.uniform(Duration.ZERO, MAX_READ)));
            RouteCheck check = new RouteCheck(simulation, writer);
            simulation.observe(check);
            check.run(isComplete, hasDamage);
        }
    }

    private void run(boolean isComplete, boolean hasDamage) {
        List<Status.MemberStatus> reached = writer.status().members().stream()
                .filter(each -> each.isReached() || each.reachability() == Status.Reachability.SELF)
                .toList();
        int active =
                (int) reached.stream().filter(each -> each.member().isActive()).count();
        request = writer.broadcast(1, 100, Quorum.of(Math.max(1, active)));
        simulation.run(LIMIT);
        isRunning = false;
        for (SimulatedHost host : simulation.hosts()) {
            boolean isReached =
                    reached.stream().anyMatch(each -> each.member().origin().equals(host.origin()));
            int copies = Collections.frequency(receivers, host);
            Violation.unless(
                    !isReached || copies == (host == writer ? 0 : 1) || isExcused(hasDamage),
                    "routes: %s has received %d copies of the record of %s",
                    host,
                    copies,
                    writer);
        }
        Violation.unless(
                isConfirmed || isExcused(hasDamage),
                "routes: %s lacks receipts of the %d members that it reaches",
                writer,
                active);
        Violation.unless(
                !isComplete
                        || enteredZones.stream().distinct().count() == enteredZones.size()
                                && !enteredZones.contains(writer.zone())
                        || isExcused(hasDamage),
                "routes: the record of %s has entered the zones %s",
                writer,
                enteredZones);
    }

    private boolean isExcused(boolean hasDamage) {
        return simulation.exemptions().excuse(Exemption.ROUTE_AFTER_DAMAGE, hasDamage);
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (!isRunning) {
            return;
        }
        isConfirmed |= effects.contains(new Effect.Confirm(request));
        if (event instanceof Event.Received(long link, Message.Runs runs)
                && runs.runs().getFirst().origin().equals(writer.origin())) {
            receivers.add(host);
            SimulatedHost sender = host.peer(link);
            if (sender != null && !sender.zone().equals(host.zone())) {
                enteredZones.add(host.zone());
            }
        }
    }
}
