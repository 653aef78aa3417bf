package dev.rumor.consul.events;

import dev.rumor.api.Batches;
import dev.rumor.api.NodeApi;
import dev.rumor.api.Principal;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.internal.ReadEvents;
import dev.rumor.client.security.Rights;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.net.RateLimitedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The latest events for this member, in the order of their arrival: a watcher handles only the events after the
/// last one that it knows. The first request starts to read the record log, so events survive a restart, and cost
/// nothing on a node where nobody lists them.
final class RecentEvents {

    private static final int MAX_EVENTS = 256;

    private record Reader(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    private final Session session;
    private final RateLimitedLog warnings =
            new RateLimitedLog(LoggerFactory.getLogger("rumor")::warn, System::nanoTime);
    private final Set<CompletableFuture<Boolean>> waiting = ConcurrentHashMap.newKeySet();
    private final Map<Long, CompletableFuture<Boolean>> expected = new ConcurrentHashMap<>();
    private volatile List<UserEvent> events = List.of();
    private volatile @Nullable CompletableFuture<Boolean> loaded;

    /// Belongs to the reading thread.
    private final CursorTracker position = new CursorTracker("start");

    RecentEvents(NodeApi node) {
        Rights rights = new Rights("events", Rights.parseRules(List.of("read", UserEvent.TOPIC, "discover", "*")));
        this.session = node.open(new Reader(rights, true, "the Consul API"), RouteTable.MAX_WAIT);
    }

    /// Completes when the stored events are read. Call it on the HTTP event loop.
    CompletableFuture<List<UserEvent>> list() {
        CompletableFuture<Boolean> current = loaded;
        return (current == null ? start() : current).thenApply(done -> events);
    }

    CompletableFuture<Boolean> awaitChange(List<UserEvent> since) {
        CompletableFuture<Boolean> change = new CompletableFuture<>();
        waiting.add(change);
        change.whenComplete((done, failure) -> waiting.remove(change));
        if (loaded == null || !events.equals(since)) {
            change.complete(true);
        }
        return change;
    }

    /// Completes when [#list] accounts for an event that this node is about to store, or after a second.
    CompletableFuture<Boolean> expect(UserEvent event) {
        if (loaded == null) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        expected.put(event.index(), read);
        read.whenComplete((done, failure) -> expected.remove(event.index()));
        return read.completeOnTimeout(false, 1, TimeUnit.SECONDS);
    }

    private CompletableFuture<Boolean> start() {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        loaded = started;
        Thread.ofVirtual().name("rumor-consul-events").start(() -> {
            try {
                session.ready().join();
                read(false);
                started.complete(true);
                read(true);
            } catch (RuntimeException failure) {
                started.completeExceptionally(failure);
            } finally {
                loaded = null; // the next read continues at the cursor, or reports why it cannot
                waiting.forEach(each -> each.complete(true));
            }
        });
        return started;
    }

    private void read(boolean follows) {
        ReadOptions options = ReadOptions.after(position.cursor()).topic(UserEvent.TOPIC);
        try (Batches<RecordBatch> batches =
                session.withCursorSuffixes().read(options, follows).join()) {
            RecordBatch batch;
            do {
                CompletableFuture<RecordBatch> next = new CompletableFuture<>();
                batches.next(next::complete);
                batch = next.join();
                add(batch.records());
                position.update(batch.startCursor());
                batch.steps().forEach(each -> ReadEvents.pass(position, each, true));
            } while (!batch.isLast());
        }
    }

    private void add(List<ReceivedRecord> records) {
        List<UserEvent> all = new ArrayList<>(events);
        List<CompletableFuture<Boolean>> senders = new ArrayList<>();
        for (ReceivedRecord record : records) {
            Optional<UserEvent> event = UserEvent.decode(record.payload());
            if (event.isEmpty()) {
                warnings.log(
                        ErrorCode.INVALID,
                        "the record " + record.id() + " has the topic " + UserEvent.TOPIC + ", but is not an event");
            }
            event.filter(this::isForThisMember).ifPresent(all::add);
            event.map(each -> expected.get(each.index())).ifPresent(senders::add);
        }
        if (all.size() > events.size()) {
            events = List.copyOf(all.subList(Math.max(0, all.size() - MAX_EVENTS), all.size()));
            List.copyOf(waiting).forEach(each -> each.complete(true));
        }
        senders.forEach(each -> each.complete(true));
    }

    private boolean isForThisMember(UserEvent event) {
        return !event.hasFilter()
                || event.recipients().test(session.services().catalog().join());
    }
}
