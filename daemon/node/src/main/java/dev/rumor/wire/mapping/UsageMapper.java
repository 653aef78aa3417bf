package dev.rumor.wire.mapping;

import dev.rumor.client.KeyUsage;
import dev.rumor.proto.client.v2.UsageReply;
import org.jspecify.annotations.NullMarked;

/// Encodes the users of a key.
@NullMarked
public final class UsageMapper {

    private UsageMapper() {}

    public static UsageReply toProtobuf(KeyUsage usage) {
        UsageReply.Builder reply = UsageReply.newBuilder();
        for (KeyUsage.Host host : usage.hosts()) {
            reply.addHostsBuilder()
                    .setName(host.name())
                    .setState(host.state().label())
                    .addAllClients(
                            host.clients().stream().map(UsageMapper::toProtobuf).toList())
                    .setTruncated(host.isTruncated());
        }
        return reply.build();
    }

    private static UsageReply.Client toProtobuf(KeyUsage.Client client) {
        UsageReply.Client.Builder message = UsageReply.Client.newBuilder()
                .setName(client.name())
                .setKey(client.key())
                .setPrefix(client.isPrefix())
                .setKind(client.kind().label())
                .setLastReadMs(client.lastRead().toEpochMilli())
                .setWrite(client.write())
                .setReceived(client.received().label());
        client.command()
                .ifPresent(command -> message.getCommandBuilder()
                        .setProgram(command.program())
                        .setState(command.state().label())
                        .setReason(command.reason())
                        .setOutput(command.output())
                        .setOutputHidden(command.isOutputHidden()));
        return message.build();
    }
}
