package dev.rumor.simulation;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.network.MessageSize;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Sends messages without connections. All messages to one host that result from the same event form one
/// datagram, which is lost or arrives as a whole.
final class DatagramSender {
    private final Simulation simulation;
    private final SimulatedHost host;
    private final TreeMap<Long, List<Message>> datagrams = new TreeMap<>();

    DatagramSender(Simulation simulation, SimulatedHost host) {
        this.simulation = simulation;
        this.host = host;
    }

    void add(long link, Message message) {
        datagrams.computeIfAbsent(link, any -> new ArrayList<>(1)).add(message);
    }

    void flush() {
        if (datagrams.isEmpty()) {
            return;
        }
        datagrams.forEach((link, messages) -> {
            SimulatedHost to = host.peer(link);
            messages.forEach(each -> host.reportSent(to, each, MessageSize.of(each)));
            simulation.network().sendDatagram(host, to, () -> messages.forEach(each -> deliver(to, each)));
        });
        datagrams.clear();
    }

    private void deliver(SimulatedHost to, Message message) {
        to.reportReceived(host, message, MessageSize.of(message));
        to.handle(new Event.Received(host.number(), message));
    }
}
