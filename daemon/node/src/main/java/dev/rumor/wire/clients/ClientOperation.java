package dev.rumor.wire.clients;

import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.wire.frame.FieldLimits;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// A request with one reply, which neither changes its connection nor keeps an order with other requests.
///
/// @param <A> the arguments; they must not refer to the bytes of the frame
/// @param <R> the result
/// @param label the label `kind` of the request in the metrics; a released label must not change
/// @param replyLabel the same for the reply
/// @param decoder throws an [IllegalArgumentException] with a sentence for the user if the request is invalid
/// @param call its future is cancelled when the client goes away
/// @param limits adds the limits for the repeated fields of the request
@NullMarked
public record ClientOperation<A, R>(
        String label,
        String replyLabel,
        Size size,
        Effect effect,
        Predicate<ClientRequest> selector,
        Function<ClientRequest, A> decoder,
        BiFunction<Caller, A, CompletableFuture<R>> call,
        ReplyEncoder<A, R> encoder,
        Consumer<FieldLimits> limits) {

    enum Size {
        /// A client can have thousands of these requests unanswered.
        SMALL,
        /// The request or the reply can be large, so the next request of the connection waits for the reply.
        LARGE
    }

    /// See [Request#isWrite].
    enum Effect {
        READ,
        /// A reader reports about itself.
        REPORT,
        /// The request can change data that other clients see.
        WRITE
    }

    /// @param user the name that the client has stated
    record Caller(Session session, String user) {

        WriteNote note(String message) {
            return new WriteNote(user, message);
        }
    }

    interface ReplyEncoder<A, R> {
        void encode(ClientReply.Builder reply, A arguments, R result);
    }

    /// For a request without repeated fields.
    ClientOperation(
            String label,
            String replyLabel,
            Size size,
            Effect effect,
            Predicate<ClientRequest> selector,
            Function<ClientRequest, A> decoder,
            BiFunction<Caller, A, CompletableFuture<R>> call,
            ReplyEncoder<A, R> encoder) {
        this(label, replyLabel, size, effect, selector, decoder, call, encoder, none -> {});
    }

    boolean isWrite() {
        return effect == Effect.WRITE;
    }

    Request decode(ClientRequest request) {
        long id = request.getId();
        return ClientCodec.checked(id, () -> new Request.Call<>(id, this, decoder.apply(request)));
    }

    @Override
    public String toString() {
        return label;
    }
}
