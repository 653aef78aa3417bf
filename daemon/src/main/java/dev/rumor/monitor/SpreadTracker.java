package dev.rumor.monitor;

import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeObserver;
import dev.rumor.http.api.Spreads;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/// Measures how fast the records of this node reach the other members, for the dashboard. Members confirm a
/// record immediately only if a client waits for members or consumers, so other records are not tracked.
///
/// The node calls [#observe] on its event loop. The methods for dashboards are thread-safe.
public final class SpreadTracker implements NodeObserver, Spreads {

    static final int MAX_SPREADS = 24;

    /// The number of broadcasts that are tracked before this node has stored them.
    private static final int MAX_REQUESTS = 64;

    private final LongSupplier clock;
    private final AtomicInteger watchers = new AtomicInteger();

    /// The time of each tracked broadcast that this node has not stored yet.
    private final Map<Long, Long> requests = new HashMap<>();

    private final Deque<Spread> spreads = new ArrayDeque<>();
    private long lastVersion;
    private volatile long storedCount;
    private volatile List<Spread> published = List.of();

    /// @param clock monotonic nanoseconds
    public SpreadTracker(LongSupplier clock) {
        this.clock = clock;
    }

    // --- for dashboards, on any thread

    @Override
    public void addWatcher() {
        watchers.incrementAndGet();
    }

    @Override
    public void removeWatcher() {
        watchers.decrementAndGet();
    }

    @Override
    public List<Spread> spreads() {
        return published;
    }

    @Override
    public long storedCount() {
        return storedCount;
    }

    // --- on the event loop

    @Override
    public boolean measuresDelivery() {
        return watchers.get() > 0;
    }

    @Override
    public void observe(Event event, List<Effect> effects) {
        switch (event) {
            case Event.BroadcastRequested request -> requested(request);
            case Event.Received(long link, Message.Receipts message) -> received(message.receipts());
            default -> {}
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.Append append -> storedCount += append.run().count();
                case Effect.AppendOwn append ->
                    storedCount +=
                            append.drafts().stream().mapToLong(Run.Draft::count).sum();
                case Effect.Acknowledge stored -> acknowledged(stored);
                case Effect.Reject rejected -> requests.remove(rejected.request());
                default -> {}
            }
        }
    }

    private void requested(Event.BroadcastRequested request) {
        if (watchers.get() == 0) {
            requests.clear();
            spreads.clear();
            published = List.of();
        } else if (!request.quorum().equals(Quorum.ONE) && requests.size() < MAX_REQUESTS) {
            requests.put(request.request(), clock.getAsLong());
        }
    }

    private void acknowledged(Effect.Acknowledge stored) {
        Long start = requests.remove(stored.request());
        if (start != null) {
            long last = stored.first() + stored.count() - 1;
            Map<String, Long> storedAfter = Map.of(stored.origin().name(), clock.getAsLong() - start);
            spreads.add(new Spread(ApiMapper.id(stored.origin(), last), start, storedAfter, ++lastVersion));
            if (spreads.size() > MAX_SPREADS) {
                spreads.remove();
            }
            published = List.copyOf(spreads);
        }
    }

    private void received(List<Message.Receipt> receipts) {
        if (spreads.isEmpty()) {
            return;
        }
        for (int remaining = spreads.size(); remaining > 0; remaining--) {
            spreads.add(update(spreads.remove(), receipts));
        }
        published = List.copyOf(spreads);
    }

    private Spread update(Spread spread, List<Message.Receipt> receipts) {
        Map<String, Long> storedAfter = new LinkedHashMap<>(spread.storedAfterNanos());
        Origin origin = ApiMapper.origin(spread.id());
        for (Message.Receipt receipt : receipts) {
            if (receipt.origin().equals(origin)
                    && receipt.upTo().number() >= spread.id().number()) {
                storedAfter.putIfAbsent(receipt.member().name(), clock.getAsLong() - spread.startNanos());
            }
        }
        return storedAfter.size() == spread.storedAfterNanos().size()
                ? spread
                : new Spread(spread.id(), spread.startNanos(), storedAfter, ++lastVersion);
    }
}
