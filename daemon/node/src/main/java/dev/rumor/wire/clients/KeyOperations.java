package dev.rumor.wire.clients;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.ChangeMessages;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.ForgetRequest;
import dev.rumor.proto.client.v2.SchemaReply;
import dev.rumor.proto.client.v2.SchemaRequest;
import dev.rumor.proto.client.v2.UsageRequest;
import dev.rumor.wire.clients.ClientOperation.Effect;
import dev.rumor.wire.clients.ClientOperation.Size;
import dev.rumor.wire.mapping.HistoryMapper;
import dev.rumor.wire.mapping.ProtobufMapper;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// The operations about the history of keys, their users, and the rules for their values.
@NullMarked
final class KeyOperations {

    /// @param subject the new rule, or the pattern of the rule to delete
    record SchemaChange<T>(T subject, String message, Wait waitFor) {}

    static final ClientOperation<HistoryQuery, HistoryPage> HISTORY = new ClientOperation<>(
            "history",
            "history_page",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasHistory,
            request -> HistoryMapper.fromProtobuf(request.getHistory()),
            (caller, query) -> caller.session().history().read(query, ""),
            (reply, _, page) -> reply.setHistory(HistoryMapper.toProtobuf(page)));

    static final ClientOperation<UsageRequest, KeyUsage> USAGE = new ClientOperation<>(
            "usage",
            "usage",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasUsage,
            ClientRequest::getUsage,
            (caller, request) -> caller.session().usage(request.getKey(), request.getPrefix()),
            (reply, _, usage) -> reply.getUsageBuilder().addAllHosts(Wrapping.messages(usage.hosts())));

    static final ClientOperation<ForgetRequest, List<String>> FORGET = new ClientOperation<>(
            "forget",
            "forgotten",
            Size.LARGE,
            Effect.WRITE,
            ClientRequest::hasForget,
            ClientRequest::getForget,
            (caller, request) -> caller.session()
                    .forgetReader(request.getKey(), request.getPrefix(), request.getClient(), request.getHost()),
            (reply, _, hosts) -> reply.getForgetBuilder().addAllHosts(hosts));

    static final ClientOperation<SchemaChange<SchemaRule>, SchemaReport> SET_SCHEMA = new ClientOperation<>(
            "set_schema",
            "schema_set",
            Size.LARGE,
            Effect.WRITE,
            request -> request.getSchema().hasSet(),
            request -> change(request.getSchema(), schema -> ChangeMessages.fromProtobuf(schema.getSet())),
            (caller, set) -> caller.session().schemas().set(set.subject(), caller.note(set.message()), set.waitFor()),
            (reply, set, report) -> reply.getSchemaBuilder()
                    .setWritten(ProtobufMapper.toProtobuf(report.acknowledgement(), set.waitFor()))
                    .setChecked(report.checked())
                    .setUnchecked(report.unchecked())
                    .setInvalid(report.invalid())
                    .addAllViolations(Wrapping.messages(report.violations())));

    static final ClientOperation<SchemaChange<String>, Optional<Acknowledgement>> DELETE_SCHEMA = new ClientOperation<>(
            "delete_schema",
            "schema_deleted",
            Size.LARGE,
            Effect.WRITE,
            request -> request.getSchema().hasDelete(),
            request -> change(request.getSchema(), SchemaRequest::getDelete),
            (caller, delete) -> caller.session()
                    .schemas()
                    .delete(delete.subject(), caller.note(delete.message()), delete.waitFor()),
            (reply, delete, written) -> {
                SchemaReply.Builder schema = reply.getSchemaBuilder();
                written.ifPresent(write -> schema.setWritten(ProtobufMapper.toProtobuf(write, delete.waitFor())));
            });

    static final ClientOperation<SchemaRequest, List<SchemaRule>> SCHEMAS = new ClientOperation<>(
            "schemas",
            "schemas",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasSchema,
            request -> checkList(request.getSchema()),
            (caller, _) -> caller.session().schemas().list(),
            (reply, _, rules) -> reply.getSchemaBuilder()
                    .addAllRules(rules.stream().map(ChangeMessages::toProtobuf).toList()));

    /// [#SCHEMAS] takes the remaining requests about schemas, so it follows the others.
    static final List<ClientOperation<?, ?>> ALL = List.of(HISTORY, USAGE, FORGET, SET_SCHEMA, DELETE_SCHEMA, SCHEMAS);

    private KeyOperations() {}

    private static <T> SchemaChange<T> change(SchemaRequest request, Function<SchemaRequest, T> subject) {
        Wait wait = checkWait(request);
        return new SchemaChange<>(subject.apply(request), request.getMessage(), wait);
    }

    private static SchemaRequest checkList(SchemaRequest request) {
        checkWait(request);
        if (!request.hasList()) {
            throw new IllegalArgumentException("a request about schemas needs list, set or delete");
        }
        return request;
    }

    private static Wait checkWait(SchemaRequest request) {
        return request.hasWait() ? ProtobufMapper.fromProtobuf(request.getWait()) : Wait.local();
    }
}
