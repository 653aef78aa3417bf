package dev.rumor.client;

import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.SchemaReply;
import dev.rumor.proto.client.v2.SchemaRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/// The requests of a [RumorClient] about the rules for values.
///
/// @param exchange sends a request that can take some extra time, and returns its reply
@NullMarked
record SchemaClient(BiFunction<ClientRequest.Builder, Duration, ClientReply> exchange) {

    /// The daemon compiles a new rule, and checks the existing values.
    private static final Duration CHECKING = Duration.ofSeconds(15);

    SchemaReport set(SchemaRule rule, String message, Wait wait) {
        SchemaRequest.Builder request =
                change(message, wait).setSet(SchemaMessages.toProtobuf(Arguments.required(rule, "rule")));
        return SchemaMessages.report(send(request, wait.within().plus(CHECKING)), wait);
    }

    List<SchemaRule> list() {
        SchemaReply reply = send(SchemaRequest.newBuilder().setList(true), Duration.ZERO);
        return reply.getRulesList().stream().map(SchemaMessages::rule).toList();
    }

    Optional<Acknowledgement> delete(String pattern, String message, Wait wait) {
        SchemaReply reply =
                send(change(message, wait).setDelete(Arguments.required(pattern, "pattern")), wait.within());
        return reply.hasWritten()
                ? Optional.of(RecordMessages.fromProtobuf(reply.getWritten(), wait))
                : Optional.empty();
    }

    private static SchemaRequest.Builder change(String message, Wait wait) {
        return SchemaMessages.change(Arguments.required(message, "message"), Arguments.required(wait, "wait"));
    }

    private SchemaReply send(SchemaRequest.Builder request, Duration extraTime) {
        ClientRequest.Builder message = ClientRequest.newBuilder().setSchema(request);
        return exchange.apply(message, extraTime).getSchema();
    }
}
