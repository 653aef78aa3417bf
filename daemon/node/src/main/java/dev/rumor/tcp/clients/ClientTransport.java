package dev.rumor.tcp.clients;

import dev.rumor.client.security.Rights;
import dev.rumor.wire.clients.Reply;
import dev.rumor.wire.clients.Request;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// What a [ClientHandler] needs from the port that it shares with the peers of the node.
@NullMarked
interface ClientTransport {

    /// Empty if the credentials of the client are no longer valid.
    Optional<Rights> rights(Channel channel);

    /// See [dev.rumor.api.Authenticator#delayOfWrites].
    Optional<CompletableFuture<Void>> delayOfWrites(Rights client);

    void received(Request request, int bytes);

    void send(Channel channel, Reply reply, byte[] frame);

    /// Counts and logs a request for which the client lacks the right.
    void denied(Channel channel, String why);

    void closeRevoked(Channel channel, String why);

    void closeOutdated(Channel channel, String why);

    void closeInvalid(Channel channel, String why);
}
