package dev.rumor.wire.mapping;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.UsageReply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts the users of a key to the messages of client.proto, and back. A label of a later release becomes the
/// value that claims least.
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

    public static List<KeyUsage.Host> hosts(UsageReply reply) {
        return reply.getHostsList().stream()
                .map(host -> new KeyUsage.Host(
                        host.getName(),
                        Labels.parse(host.getState(), KeyUsage.HostState.INCOMPLETE),
                        host.getClientsList().stream().map(UsageMapper::client).toList(),
                        host.getTruncated()))
                .toList();
    }

    private static KeyUsage.Client client(UsageReply.Client client) {
        return new KeyUsage.Client(
                client.getName(),
                client.getKey(),
                client.getPrefix(),
                Labels.parse(client.getKind(), KeyUsage.Kind.READ),
                Instant.ofEpochMilli(client.getLastReadMs()),
                client.getWrite(),
                Labels.parse(client.getReceived(), KeyUsage.Received.UNKNOWN),
                client.hasCommand() ? Optional.of(command(client.getCommand())) : Optional.empty());
    }

    private static KeyUsage.Command command(UsageReply.Command command) {
        return new KeyUsage.Command(
                command.getProgram(),
                Labels.parse(command.getState(), KeyUsage.CommandState.PENDING),
                command.getReason(),
                command.getOutput(),
                command.getOutputHidden());
    }
}
