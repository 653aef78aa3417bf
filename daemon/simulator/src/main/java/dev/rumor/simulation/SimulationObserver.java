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

/// Observes a simulation. It must not change the simulation. [Simulation#now] returns the time of each call.
///
/// The simulation calls these methods for each event and each message, so they must be fast.
public interface SimulationObserver {

    /// All disks contain this run before the first process starts.
    default void storedBeforeStart(Run run) {}

    default void processStarted(SimulatedHost host) {}

    /// @param reason why the process stopped; empty if it was killed
    default void processEnded(SimulatedHost host, String reason) {}

    default void processPaused(SimulatedHost host) {}

    /// Called before the process handles the events that it has missed.
    default void processResumed(SimulatedHost host) {}

    /// Called before the core handles the request.
    ///
    /// @param request number of the request, which the answers repeat
    default void broadcastRequested(SimulatedHost host, long request, int records) {}

    /// Called after the core has handled the event, and before the simulation performs the effects.
    default void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {}

    /// Called for new records of this host, after they got their numbers and before they are written to disk.
    default void recordsEncoded(SimulatedHost host, Run run) {}

    /// Called before the record of this client request is passed to the node.
    default void keysWritten(SimulatedHost host, long request, StateRecord record) {}

    /// The replicated map of this host has changed.
    default void keysChanged(SimulatedHost host, List<StateEvent> events) {}

    /// This host now shows these values of rollouts instead of the stable ones.
    default void stagedChanged(SimulatedHost host, StagedValues staged) {}

    /// Clients can read the replicated map of this host from now on, or not any more.
    default void readinessChanged(SimulatedHost host, boolean isReady) {}

    /// The disk of this host contains the current map.
    default void mapSaved(SimulatedHost host, Snapshot map) {}

    /// The replica has passed its current state to the store.
    default void commitBegan(SimulatedHost host) {}

    /// Called after this run was damaged on the disk of the host.
    default void diskCorrupted(SimulatedHost host, Run run) {}

    /// @param bytes size of the encoded message
    default void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {}

    /// Called when a complete message arrives, even if the receiver is paused.
    default void messageReceived(SimulatedHost from, SimulatedHost to, Message message, int bytes) {}

    /// Called when a message or a part of it arrives on a connection, even if the receiver is paused.
    ///
    /// @param delayNanos the time since it was sent
    /// @param canAnswer whether the network passes messages in the other direction
    default void messageArrived(SimulatedHost from, SimulatedHost to, long delayNanos, boolean canAnswer) {}

    /// Called before a fault is injected or repaired.
    default void faultInjected(String description) {}
}
