package dev.rumor.host;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.clients.Reply;
import dev.rumor.wire.clients.Request;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Passes each call to two observers.
@NullMarked
record ObserverPair(NodeObserver first, NodeObserver second) implements NodeObserver {

    @Override
    public void started(RunningNode node) {
        first.started(node);
        second.started(node);
    }

    @Override
    public List<InetSocketAddress> ownPorts() {
        return Stream.concat(first.ownPorts().stream(), second.ownPorts().stream())
                .toList();
    }

    @Override
    public boolean measuresDelivery() {
        return first.measuresDelivery() || second.measuresDelivery();
    }

    @Override
    public void observe(Event event, List<Effect> effects) {
        first.observe(event, effects);
        second.observe(event, effects);
    }

    @Override
    public void messageReceived(Message message, int bytes) {
        first.messageReceived(message, bytes);
        second.messageReceived(message, bytes);
    }

    @Override
    public void messageSent(Message message, int bytes, int links) {
        first.messageSent(message, bytes, links);
        second.messageSent(message, bytes, links);
    }

    @Override
    public void receivedFromOtherZone(int bytes) {
        first.receivedFromOtherZone(bytes);
        second.receivedFromOtherZone(bytes);
    }

    @Override
    public void sentToOtherZone(int bytes) {
        first.sentToOtherZone(bytes);
        second.sentToOtherZone(bytes);
    }

    @Override
    public void requestReceived(Request request, int bytes) {
        first.requestReceived(request, bytes);
        second.requestReceived(request, bytes);
    }

    @Override
    public void replySent(Reply reply, int bytes) {
        first.replySent(reply, bytes);
        second.replySent(reply, bytes);
    }

    @Override
    public void synced(int records, long nanos) {
        first.synced(records, nanos);
        second.synced(records, nanos);
    }

    @Override
    public void readFailed() {
        first.readFailed();
        second.readFailed();
    }

    @Override
    public void diskFull(boolean full) {
        first.diskFull(full);
        second.diskFull(full);
    }

    @Override
    public void readingPaused() {
        first.readingPaused();
        second.readingPaused();
    }
}
