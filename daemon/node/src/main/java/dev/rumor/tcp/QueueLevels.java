package dev.rumor.tcp;

import dev.rumor.host.QueueLevel;
import dev.rumor.host.QueueLevel.Unit;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.storage.log.Store;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.tcp.channel.PendingConnections;
import dev.rumor.tcp.clients.ClientConnections;
import dev.rumor.tcp.peers.PeerConnections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// Reports how full the queues and buffers of a host are.
@NullMarked
final class QueueLevels {

    private final HostConnections connections;
    private final Store store;
    private final RequestHandler requests;
    private final NodeExecutor executor;
    private final int maxClients;

    QueueLevels(
            HostConnections connections, Store store, RequestHandler requests, NodeExecutor executor, int maxClients) {
        this.connections = connections;
        this.store = store;
        this.requests = requests;
        this.executor = executor;
        this.maxClients = maxClients;
    }

    /// Any thread can call this method.
    CompletableFuture<List<QueueLevel>> get() {
        return connections.clients().usage().thenCompose(usage -> executor.call(() -> levels(usage)));
    }

    /// The names are the values of the label `queue`. Dashboards use them, so they must not change.
    private List<QueueLevel> levels(ClientConnections.Usage ofClients) {
        Channels channels = connections.channels();
        long unanswered = ofClients.maxUnansweredBytes();
        long unsent = Math.max(channels.maxUnsentBytes(), ofClients.maxUnsentBytes());
        int handshakes = Math.max(channels.pendingCount(), ofClients.handshakes());
        long maxBuffered = ConnectionLimits.maxBufferedBytes();
        ConnectionLimits ofPeers = connections.peerConnections().limits();
        return List.of(
                new QueueLevel("backlog", Unit.BYTES, store.backlogBytes(), DiskMonitor.MAX_BACKLOG_BYTES),
                new QueueLevel("peers", Unit.ENTRIES, ofPeers.size(), PeerConnections.MAX_PEERS),
                new QueueLevel("peer_buffers", Unit.BYTES, ofPeers.bufferedBytes(), maxBuffered),
                new QueueLevel("clients", Unit.ENTRIES, ofClients.clients(), maxClients),
                new QueueLevel("client_buffers", Unit.BYTES, ofClients.bufferedBytes(), maxBuffered),
                new QueueLevel("unanswered_broadcasts", Unit.BYTES, unanswered, ClientConnections.MAX_UNANSWERED_BYTES),
                new QueueLevel("send_buffer", Unit.BYTES, unsent, Channels.WRITE_BUFFER_LIMITS.high()),
                new QueueLevel(
                        "startup_broadcasts", Unit.BYTES, requests.queuedBytes(), RequestHandler.MAX_QUEUED_BYTES),
                new QueueLevel("pending_receipts", Unit.ENTRIES, requests.waiting(), RequestHandler.MAX_WAITING),
                new QueueLevel("handshakes", Unit.ENTRIES, handshakes, PendingConnections.MAX_PENDING));
    }
}
