package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StagedValues;
import java.util.Arrays;
import java.util.List;

/// Calls all observers of a simulation in the order in which they were added.
final class Observers implements SimulationObserver {

    private SimulationObserver[] observers = {};

    void add(SimulationObserver observer) {
        observers = Arrays.copyOf(observers, observers.length + 1);
        observers[observers.length - 1] = observer;
    }

    @Override
    public void storedBeforeStart(Run run) {
        for (SimulationObserver observer : observers) {
            observer.storedBeforeStart(run);
        }
    }

    @Override
    public void processStarted(SimulatedHost host) {
        for (SimulationObserver observer : observers) {
            observer.processStarted(host);
        }
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        for (SimulationObserver observer : observers) {
            observer.processEnded(host, reason);
        }
    }

    @Override
    public void processPaused(SimulatedHost host) {
        for (SimulationObserver observer : observers) {
            observer.processPaused(host);
        }
    }

    @Override
    public void processResumed(SimulatedHost host) {
        for (SimulationObserver observer : observers) {
            observer.processResumed(host);
        }
    }

    @Override
    public void broadcastRequested(SimulatedHost host, long request, int records) {
        for (SimulationObserver observer : observers) {
            observer.broadcastRequested(host, request, records);
        }
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (SimulationObserver observer : observers) {
            observer.eventHandled(host, event, effects);
        }
    }

    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        for (SimulationObserver observer : observers) {
            observer.recordsEncoded(host, run);
        }
    }

    @Override
    public void keysWritten(SimulatedHost host, long request, StateRecord record) {
        for (SimulationObserver observer : observers) {
            observer.keysWritten(host, request, record);
        }
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        for (SimulationObserver observer : observers) {
            observer.keysChanged(host, events);
        }
    }

    @Override
    public void stagedChanged(SimulatedHost host, StagedValues staged) {
        for (SimulationObserver observer : observers) {
            observer.stagedChanged(host, staged);
        }
    }

    @Override
    public void readinessChanged(SimulatedHost host, boolean isReady) {
        for (SimulationObserver observer : observers) {
            observer.readinessChanged(host, isReady);
        }
    }

    @Override
    public void mapSaved(SimulatedHost host, Snapshot map) {
        for (SimulationObserver observer : observers) {
            observer.mapSaved(host, map);
        }
    }

    @Override
    public void diskCorrupted(SimulatedHost host, Run run) {
        for (SimulationObserver observer : observers) {
            observer.diskCorrupted(host, run);
        }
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
        for (SimulationObserver observer : observers) {
            observer.faultInjected(description);
        }
    }

    @Override
    public void commitBegan(SimulatedHost host) {
        for (SimulationObserver observer : observers) {
            observer.commitBegan(host);
        }
    }
}
