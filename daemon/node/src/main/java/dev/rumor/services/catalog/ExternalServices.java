package dev.rumor.services.catalog;

import dev.rumor.api.ChangeLog;
import dev.rumor.api.ExternalNode;
import dev.rumor.api.NodeException;
import dev.rumor.api.ServiceMemory;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.replica.OwnedEntries;
import dev.rumor.services.registry.WaitingRequests;
import dev.rumor.wire.entries.ExternalEntry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Changes external nodes. One write is open at a time, so each request sees the results of the earlier ones. Any
/// thread can call the methods, once the node has a catalogue.
public final class ExternalServices {

    /// For the objects of a waiting request, and of each of its checks.
    private static final int REQUEST_BYTES = 4096;

    private final ExternalHosts hosts;
    private final PublishedCatalog catalog;
    private final OwnedEntries entries;
    private final Executor executor;
    private final WaitingRequests waiting = new WaitingRequests("changes of external nodes");
    private CompletableFuture<?> last = CompletableFuture.allOf();

    public ExternalServices(ExternalHosts hosts, PublishedCatalog catalog, OwnedEntries entries, Executor executor) {
        this.hosts = hosts;
        this.catalog = catalog;
        this.entries = entries;
        this.executor = executor;
    }

    public CompletableFuture<Void> register(Rights rights, ChangeLog log, ExternalNode.Update update) {
        ExternalNode node = update.node();
        return write(memory(update), () -> {
            ExternalHost host = hosts.get(node.name());
            ExternalEdit edit = new ExternalEdit(rights, log, host);
            refuseMember(node.name());
            Map<String, Optional<byte[]>> changes = edit.register(update);
            boolean keepsId =
                    host.exists() && (update.keepsNode() || host.node().id().equalsIgnoreCase(node.id()));
            if (!keepsId && !node.id().isEmpty()) {
                // Consul renames a node by its id, and drops its instances and checks.
                hosts.all().stream()
                        .filter(other -> other.node().id().equalsIgnoreCase(node.id()))
                        .forEach(other -> changes.putAll(new ExternalEdit(rights, log, other).deregister("", "")));
            }
            return changes;
        });
    }

    public CompletableFuture<Void> deregister(
            Rights rights, ChangeLog log, String node, String serviceId, String checkId) {
        return write(REQUEST_BYTES + 2L * (serviceId.length() + checkId.length()), () -> {
            Map<String, Optional<byte[]>> changes =
                    new ExternalEdit(rights, log, hosts.get(node)).deregister(serviceId, checkId);
            if (changes.isEmpty()) {
                refuseMember(node);
            }
            return changes;
        });
    }

    private void refuseMember(String name) {
        catalog.newest().orElseThrow().member(name).ifPresent(member -> {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "'" + member.name() + "' is a member, not an external node; change its services at its own daemon"
                            + " (/v1/agent/service), or use 'rumor evict' if it will not return");
        });
    }

    private static long memory(ExternalNode.Update update) {
        long memory = REQUEST_BYTES + new ExternalEntry(update.node(), null, null).encode().length;
        for (ExternalNode.Check check : update.checks()) {
            memory += REQUEST_BYTES
                    + 2L * (check.definition().length() + check.state().output().length());
        }
        return memory + update.service().map(ServiceMemory::waiting).orElse(0L);
    }

    private CompletableFuture<Void> write(long memory, Supplier<Map<String, Optional<byte[]>>> edit) {
        return waiting.admit(memory, () -> enqueue(edit));
    }

    private synchronized CompletableFuture<Void> enqueue(Supplier<Map<String, Optional<byte[]>>> edit) {
        // The last step follows the task that puts the change into the catalogue.
        CompletableFuture<Void> done = last.handleAsync((_, _) -> edit.get(), executor)
                .thenCompose(changes -> changes.isEmpty() ? CompletableFuture.allOf() : entries.writeExternal(changes))
                .whenCompleteAsync((_, _) -> {}, executor);
        last = done;
        return done;
    }
}
