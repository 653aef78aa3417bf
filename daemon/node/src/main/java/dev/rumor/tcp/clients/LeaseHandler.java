package dev.rumor.tcp.clients;

import dev.rumor.api.Consumers;
import dev.rumor.api.NodeApi;
import dev.rumor.api.NodeException;
import dev.rumor.api.Renewal;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.wire.clients.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Renews the lease of the process that reads on one connection. It belongs to the event loop of the connection.
@NullMarked
final class LeaseHandler {

    private final NodeApi node;
    private final Consumers consumers;
    private final Executor loop;
    private final Consumer<Reply> replies;

    /// 0 unless the present read belongs to a process that uses leases.
    private long process;

    /// The only request that can still get an answer.
    private @Nullable CompletableFuture<Renewal> newest;

    LeaseHandler(NodeApi node, Consumers consumers, Executor loop, Consumer<Reply> replies) {
        this.node = node;
        this.consumers = consumers;
        this.loop = loop;
        this.replies = replies;
    }

    /// Call this before the node opens the stream. A later report must not get the leases of another process.
    void standFor(ClientProcess reader) {
        process = reader.lease() == ClientProcess.Lease.NONE ? 0 : reader.id();
    }

    /// @param hasStream false until the node has opened the read. It would then grant the lease of an older stream
    void renew(long id, long timeMillis, boolean hasStream) {
        if (process == 0 || !hasStream) {
            replies.accept(new Reply.Lease(id, Renewal.refused("this connection has no stream that uses leases")));
            return;
        }
        CompletableFuture<Renewal> asked = consumers.renew(process, timeMillis);
        newest = asked;
        asked.whenCompleteAsync(
                (renewal, failure) -> {
                    if (asked == newest && !asked.isCancelled()) {
                        replies.accept(new Reply.Lease(id, failure == null ? renewal : refusal(failure)));
                    }
                },
                loop);
    }

    private static Renewal refusal(Throwable failure) {
        return Renewal.refused(String.valueOf(NodeException.of(failure).getMessage()));
    }

    /// The client lacks a right, but its process runs on with its earlier data.
    void denied() {
        if (process != 0) {
            node.processRefused(process);
        }
    }

    void endRead() {
        process = 0;
        newest = null;
    }
}
