package dev.rumor.simulation.network;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;

/// A host, as seen by the network.
public interface Endpoint {

    /// The index of the host in the simulation, starting at 0.
    int number();

    /// Empty if the host has none.
    String zone();

    /// Whether a process is running and accepts connections.
    boolean isUp();

    /// Whether the host does not even refuse connections.
    boolean isPoweredOff();

    /// @param isDialler whether this host opened the connection
    void connected(SimulatedConnection connection, boolean isDialler);

    /// Called once for each connection, after [#connected].
    void disconnected(SimulatedConnection connection);

    void dialFailed(Endpoint to);

    /// Called for each received message or part of it, and when a send buffer is full or drained.
    void handle(Event event);

    /// Whether the node has identified the peer on this connection.
    boolean isAccepted(SimulatedConnection connection);

    /// Reports a sent message to the observers of the simulation.
    void reportSent(Endpoint to, Message message, int bytes);

    /// Reports a complete message that has arrived to the observers of the simulation.
    void reportReceived(Endpoint from, Message message, int bytes);

    /// Reports a message, or a part of it, that has arrived on a connection to the observers of the simulation.
    ///
    /// @param delayNanos the time since it was sent
    /// @param canAnswer whether the network passes messages in the other direction
    void reportArrived(Endpoint from, long delayNanos, boolean canAnswer);
}
