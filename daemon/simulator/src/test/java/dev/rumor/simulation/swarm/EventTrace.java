package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StagedValues;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Writes a line for each event and fault of a simulation.
final class EventTrace implements SimulationObserver {

    /// Replaces the name of the host in lines about faults.
    static final String FAULT = "--";

    private final Simulation simulation;
    private final Consumer<String> lines;

    EventTrace(Simulation simulation, Consumer<String> lines) {
        this.simulation = simulation;
        this.lines = lines;
    }

    private void write(Object subject, String text) {
        boolean isClone = subject instanceof SimulatedHost host && simulation.host(host.number()) != host;
        lines.accept(seconds() + " " + subject + (isClone ? "-clone " : " ") + text);
    }

    /// Like the format `%12.6f`, but faster, and the same in every locale.
    private String seconds() {
        String digits = BigDecimal.valueOf((simulation.now() + 500) / 1_000, 6).toPlainString();
        return " ".repeat(Math.max(0, 12 - digits.length())) + digits;
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        write(
                host,
                describe(host, event)
                        + effects.stream()
                                .map(effect -> describe(host, effect))
                                .collect(Collectors.joining("; ", effects.isEmpty() ? "" : " -> ", "")));
    }

    private static String describe(SimulatedHost host, Event event) {
        return event instanceof Event.Received(long link, var message)
                ? "Received from " + peer(host, link) + ": " + message
                : event.toString();
    }

    private static String describe(SimulatedHost host, Effect effect) {
        return effect instanceof Effect.Send(List<Long> links, var message)
                ? "Send to " + links.stream().map(link -> peer(host, link)).toList() + ": " + message
                : effect.toString();
    }

    /// The member at the other end of this link, and the number of the link.
    private static String peer(SimulatedHost host, long link) {
        return host.peer(link) + "#" + link;
    }

    @Override
    public void keysWritten(SimulatedHost host, long request, StateRecord record) {
        for (Change change : record.changes()) {
            write(host, "request " + request + " writes " + change.key() + "=" + text(change.value()));
        }
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        for (StateEvent event : events) {
            write(
                    host,
                    switch (event) {
                        case StateEvent.Changed changed -> "has " + describe(changed.after());
                        case StateEvent.Conflict conflict -> "reports the loss of " + describe(conflict.lost());
                        case StateEvent.Reset _ -> "resets its watchers";
                    });
        }
    }

    private static String describe(KeyEntry entry) {
        return entry.key() + "=" + text(entry.value()) + (entry.isHidden() ? ", hidden, " : " ")
                + entry.version().id() + (entry.lifetime().isPermanent() ? "" : " " + entry.lifetime());
    }

    private static String text(byte[] value) {
        return value == null ? "(deleted)" : new String(value, StandardCharsets.UTF_8);
    }

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues staged) {
        List<String> values =
                staged.byKey().values().stream().map(EventTrace::describe).toList();
        write(host, "stages " + values);
    }

    @Override
    public void readinessChanged(SimulatedHost host, boolean isReady) {
        write(host, isReady ? "is ready" : "is not ready");
    }

    @Override
    public void mapSaved(SimulatedHost host, Snapshot map) {
        write(host, "saves its map");
    }

    @Override
    public void processStarted(SimulatedHost host) {
        write(host, "starts");
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        write(host, "ends" + (reason.isEmpty() ? "" : ": " + reason));
    }

    @Override
    public void faultInjected(String description) {
        write(FAULT, description);
    }
}
