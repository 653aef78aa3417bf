package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StagedValues;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Calls all observers of a simulation in the order in which they were added.
final class Observers implements SimulationObserver {

    /// The methods for each event and each message use loops, so that they create no lambdas.
    private final List<SimulationObserver> observers = new CopyOnWriteArrayList<>();

    void add(SimulationObserver observer) {
        observers.add(observer);
    }

    @Override
    public void storedBeforeStart(Run run) {
        observers.forEach(each -> each.storedBeforeStart(run));
    }

    @Override
    public void processStarted(SimulatedHost host) {
        observers.forEach(each -> each.processStarted(host));
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        observers.forEach(each -> each.processEnded(host, reason));
    }

    @Override
    public void processPaused(SimulatedHost host) {
        observers.forEach(each -> each.processPaused(host));
    }

    @Override
    public void processResumed(SimulatedHost host) {
        observers.forEach(each -> each.processResumed(host));
    }

    @Override
    public void broadcastRequested(SimulatedHost host, long request, int records) {
        observers.forEach(each -> each.broadcastRequested(host, request, records));
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (SimulationObserver observer : observers) {
            observer.eventHandled(host, event, effects);
        }
    }

    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        observers.forEach(each -> each.recordsEncoded(host, run));
    }

    @Override
    public void keysWritten(SimulatedHost host, long request, StateRecord record) {
        observers.forEach(each -> each.keysWritten(host, request, record));
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        observers.forEach(each -> each.keysChanged(host, events));
    }

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues staged) {
        observers.forEach(each -> each.stagedChanged(host, staged));
    }

    @Override
    public void readinessChanged(SimulatedHost host, boolean isReady) {
        observers.forEach(each -> each.readinessChanged(host, isReady));
    }

    @Override
    public void mapSaved(SimulatedHost host, Snapshot map) {
        observers.forEach(each -> each.mapSaved(host, map));
    }

    @Override
    public void diskCorrupted(SimulatedHost host, Run run) {
        observers.forEach(each -> each.diskCorrupted(host, run));
    }

    @Override
    public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        for (SimulationObserver observer : observers) {
            observer.messageSent(from, to, message, bytes);
        }
    }

    @Override
    public void messageReceived(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        for (SimulationObserver observer : observers) {
            observer.messageReceived(from, to, message, bytes);
        }
    }

    @Override
    public void messageArrived(SimulatedHost from, SimulatedHost to, long delayNanos, boolean canAnswer) {
        for (SimulationObserver observer : observers) {
            observer.messageArrived(from, to, delayNanos, canAnswer);
        }
    }

    @Override
    public void faultInjected(String description) {
        observers.forEach(each -> each.faultInjected(description));
    }

    @Override
    public void commitBegan(SimulatedHost host) {
        observers.forEach(each -> each.commitBegan(host));
    }
}
