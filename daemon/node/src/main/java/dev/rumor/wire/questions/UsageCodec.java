package dev.rumor.wire.questions;

import com.google.protobuf.CodedOutputStream;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.UsageReply;
import dev.rumor.proto.peer.v2.ClientsQuery;
import dev.rumor.proto.peer.v2.ForgetQuery;
import dev.rumor.proto.peer.v2.TurnAnswer;
import dev.rumor.proto.peer.v2.TurnQuery;
import dev.rumor.proto.peer.v2.UsesQuery;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.usage.Use;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.ProtobufCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts the questions about the users of keys, and their answers. Invalid content has an empty result.
@NullMarked
public final class UsageCodec {

    private static final int MAX_ITEMS = 4_096;

    /// The size of an answer without clients.
    private static final int HOST_BYTES = 32;

    /// The index is the code in an answer.
    private static final List<Use> USES = List.of(
            Use.NONE,
            Use.UNKNOWN,
            Use.READ,
            Use.POLL,
            Use.WATCH,
            Use.COMMAND,
            Use.EXPORT,
            Use.STOPPED,
            Use.JOB,
            Use.JOB_AND_READ,
            Use.JOB_AND_POLL,
            Use.JOB_AND_WATCH);

    private static final FieldLimits LIMITS = new FieldLimits(UsageReply.getDescriptor())
            .with(UsageReply.Host.getDescriptor(), UsageReply.Host.CLIENTS_FIELD_NUMBER, MAX_ITEMS)
            .with(TurnQuery.getDescriptor(), TurnQuery.PREFIX_FIELD_NUMBER, 1)
            .with(TurnAnswer.getDescriptor(), TurnAnswer.LAST_WRITE_FIELD_NUMBER, 1)
            .with(ForgetQuery.getDescriptor(), ForgetQuery.KEY_FIELD_NUMBER, 1)
            .with(UsesQuery.getDescriptor(), UsesQuery.KEYS_FIELD_NUMBER, MAX_ITEMS)
            .with(ClientsQuery.getDescriptor(), ClientsQuery.READABLE_FIELD_NUMBER, MAX_ITEMS);

    /// See `ClientsQuery` in questions.proto.
    public record ClientsQuestion(String key, boolean isPrefix, List<String> readable, boolean isAdmin, int maxBytes) {}

    private UsageCodec() {}

    /// Empty if the keys do not fit into a query.
    public static Optional<byte[]> encodeKeys(List<String> keys) {
        UsesQuery query = UsesQuery.newBuilder().addAllKeys(keys).build();
        boolean fits = keys.size() <= MAX_ITEMS && query.getSerializedSize() <= Message.Query.MAX_BYTES;
        return fits ? Optional.of(query.toByteArray()) : Optional.empty();
    }

    public static Optional<List<String>> decodeKeys(byte[] content) {
        return parse(content, UsesQuery.getDefaultInstance()).map(UsesQuery::getKeysList);
    }

    public static byte[] encodeUses(List<Use> uses) {
        ByteBuffer codes = ByteBuffer.allocate(uses.size());
        uses.forEach(use -> codes.put((byte) USES.indexOf(use)));
        return codes.array();
    }

    public static Optional<List<Use>> decodeUses(byte[] content, int keys) {
        List<Use> uses = new ArrayList<>(content.length);
        for (byte code : content) {
            uses.add(code >= 0 && code < USES.size() ? USES.get(code) : Use.UNKNOWN);
        }
        return uses.size() == keys ? Optional.of(uses) : Optional.empty();
    }

    public static byte[] encodeQuestion(ClientsQuestion question) {
        return ClientsQuery.newBuilder()
                .setKey(question.key())
                .setPrefix(question.isPrefix())
                .addAllReadable(question.readable())
                .setAdmin(question.isAdmin())
                .setMaxBytes(question.maxBytes())
                .build()
                .toByteArray();
    }

    public static Optional<ClientsQuestion> decodeQuestion(byte[] content) {
        return parse(content, ClientsQuery.getDefaultInstance())
                .map(query -> new ClientsQuestion(
                        query.getKey(),
                        query.getPrefix(),
                        query.getReadableList(),
                        query.getAdmin(),
                        Math.clamp(query.getMaxBytes(), 0, Message.QueryAnswer.MAX_BYTES)));
    }

    /// Leaves out the clients that do not fit.
    public static byte[] encodeHost(KeyUsage.Host host, int maxBytes) {
        UsageReply.Host whole = Wrapping.message(host);
        UsageReply.Host.Builder kept = UsageReply.Host.newBuilder().setState(whole.getState());
        int left = maxBytes - HOST_BYTES;
        for (UsageReply.Client client : whole.getClientsList()) {
            int bytes = CodedOutputStream.computeMessageSize(UsageReply.Host.CLIENTS_FIELD_NUMBER, client);
            if (bytes <= left && kept.getClientsCount() < MAX_ITEMS) {
                kept.addClients(client);
                left -= bytes;
            } else {
                kept.setTruncated(true);
            }
        }
        return UsageReply.newBuilder().addHosts(kept).build().toByteArray();
    }

    /// @param name of the member that has signed the answer
    public static Optional<KeyUsage.Host> decodeHost(String name, byte[] content) {
        return parse(content, UsageReply.getDefaultInstance())
                .flatMap(reply -> reply.getHostsList().stream().findFirst())
                .map(host -> Wrapping.wrap(KeyUsage.Host.class, host))
                .map(host -> KeyResults.host(name, host.state(), host.clients(), host.isTruncated()));
    }

    static <M extends com.google.protobuf.Message> Optional<M> parse(byte[] content, M type) {
        return ProtobufCodec.tryParse(content, LIMITS, type, message -> message);
    }
}
