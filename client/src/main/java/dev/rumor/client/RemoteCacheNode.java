package dev.rumor.client;

import dev.rumor.client.caches.CacheNode;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.ContactChanges;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The daemon of a client, for its caches.
@NullMarked
record RemoteCacheNode(RumorClient client, Connector daemon) implements CacheNode {

    @Override
    public Link open(ConsumerOptions options, ClientProcess process) {
        Connection connection = Connection.open(daemon.address(), daemon.options, daemon.identity, process.id());
        return new ConsumerLink(connection, options, process, false, new ContactChanges(), TrustedOrigins.ANY);
    }

    @Override
    public void end(ClientProcess process) {
        daemon.end(process);
    }

    @Override
    public Handling purge(String cache, List<String> keys, Duration within) {
        return client.purge(cache, keys, within);
    }
}
