package dev.rumor.client.json;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The JSON of `rumor usage` and of `GET /v1/usage`.
@NullMarked
public final class UsageJson {
    private UsageJson() {}

    public static String format(KeyUsage usage) {
        return new JsonObject()
                .put("key", usage.key())
                .put("prefix", usage.isPrefix())
                .put("complete", usage.isComplete())
                .put("hosts", usage.hosts().stream().map(UsageJson::host).toList())
                .toString();
    }

    /// @param hosts the members that have forgotten a reader
    public static String forgotten(List<String> hosts) {
        return new JsonObject().put("forgotten_on", hosts).toString();
    }

    private static JsonObject host(KeyUsage.Host host) {
        return new JsonObject()
                .put("name", host.name())
                .put("state", host.state().label())
                .put("reason", host.state().reason())
                .put("truncated", host.isTruncated())
                .put("clients", host.clients().stream().map(UsageJson::client).toList());
    }

    private static JsonObject client(KeyUsage.Client client) {
        JsonObject json = new JsonObject()
                .put("name", client.name())
                .put("key", client.key())
                .put("prefix", client.isPrefix())
                .put("kind", client.kind().label())
                .put("last_read", Timestamps.format(client.lastRead()))
                .put("write", client.write())
                .put("received", client.received().label());
        client.command().ifPresent(command -> json.put("command", command(command)));
        return json;
    }

    private static JsonObject command(KeyUsage.Command command) {
        return new JsonObject()
                .put("program", command.program())
                .put("state", command.state().label())
                .put("reason", command.reason())
                .put("output", command.output())
                .put("output_hidden", command.isOutputHidden());
    }
}
