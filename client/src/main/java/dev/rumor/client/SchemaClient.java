package dev.rumor.client;

import dev.rumor.client.internal.ChangeMessages;
import dev.rumor.client.internal.Contents;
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
                change(message, wait).setSet(ChangeMessages.toProtobuf(Arguments.required(rule, "rule")));
        SchemaReply reply = send(request, wait.within().plus(CHECKING));
        List<SchemaReport.Violation> violations = reply.getViolationsList().stream()
                .map(SchemaReport.Violation::new)
                .toList();
        Acknowledgement written = RecordMessages.fromProtobuf(reply.getWritten(), wait);
        return new SchemaReport(new Contents.OfSchemaReport(
                written, reply.getChecked(), reply.getUnchecked(), reply.getInvalid(), violations));
    }

    List<SchemaRule> list() {
        SchemaReply reply = send(SchemaRequest.newBuilder().setList(true), Duration.ZERO);
        return reply.getRulesList().stream().map(ChangeMessages::fromProtobuf).toList();
    }

    Optional<Acknowledgement> delete(String pattern, String message, Wait wait) {
        SchemaReply reply =
                send(change(message, wait).setDelete(Arguments.required(pattern, "pattern")), wait.within());
        return reply.hasWritten()
                ? Optional.of(RecordMessages.fromProtobuf(reply.getWritten(), wait))
                : Optional.empty();
    }

    static SchemaRequest.Builder change(String message, Wait wait) {
        SchemaRequest.Builder request = SchemaRequest.newBuilder().setMessage(Arguments.required(message, "message"));
        RecordMessages.encode(Arguments.required(wait, "wait")).ifPresent(request::setWait);
        return request;
    }

    private SchemaReply send(SchemaRequest.Builder request, Duration extraTime) {
        ClientRequest.Builder message = ClientRequest.newBuilder().setSchema(request);
        return exchange.apply(message, extraTime).getSchema();
    }
}
