package dev.rumor.client;

import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.UsageReply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decodes the users of a key. A label of a later release becomes the value that claims least.
///
/// This class is internal, and can change in any release. Members use the same reply among each other.
@NullMarked
public final class UsageMessages {

    private UsageMessages() {}

    public static List<KeyUsage.Host> hosts(UsageReply reply) {
        return reply.getHostsList().stream()
                .map(host -> new KeyUsage.Host(
                        host.getName(),
                        Labels.parse(host.getState(), KeyUsage.HostState.INCOMPLETE),
                        host.getClientsList().stream()
                                .map(UsageMessages::client)
                                .toList(),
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
