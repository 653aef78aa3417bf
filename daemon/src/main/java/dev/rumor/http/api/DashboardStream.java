package dev.rumor.http.api;

import dev.rumor.api.NodeException;
import dev.rumor.api.Session;
import dev.rumor.client.Member;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.StreamedBody;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Sends the state of the cluster and the progress of new records to the dashboard, as server-sent events.
final class DashboardStream {

    private static final long POLL_MILLIS = 100;
    private static final long UPDATE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// While records are broadcast, every member lacks the newest ones for a moment.
    private static final Duration MIN_LAG = Duration.ofSeconds(2);

    private final Sessions sessions;
    private final Spreads tracker;
    private final boolean readOnly;
    private final ScheduledExecutorService loop;

    /// The dashboards that have requested a part. They share one timer.
    private final Set<Dashboard> waiting = new LinkedHashSet<>();

    private boolean isPolling;

    /// The latest state of the cluster, which all dashboards share; null if the node has not answered yet.
    private Piece sample;

    private long sampleNanos = System.nanoTime() - UPDATE_NANOS;
    private CompletableFuture<Session.Overview> requested;

    /// @param loop the HTTP event loop, on which all methods run
    DashboardStream(Sessions sessions, Spreads tracker, boolean readOnly, ScheduledExecutorService loop) {
        this.sessions = sessions;
        this.tracker = tracker;
        this.readOnly = readOnly;
        this.loop = loop;
    }

    /// Like the status and the receipts, the events are for all clients, so they must not contain topics or keys.
    ApiResponse watch(ApiRequest request) {
        return new ApiResponse.Streamed(ApiResponse.EVENT_STREAM, new Dashboard(sessions.of(request)));
    }

    private void poll() {
        isPolling = false;
        if (waiting.isEmpty()) {
            sample = null;
            requested = null;
            return;
        }
        startPolling();
        List<Dashboard> dashboards = List.copyOf(waiting);
        if (requested != null && requested.isDone()) {
            CompletableFuture<Session.Overview> answer = requested;
            requested = null;
            if (answer.isCompletedExceptionally()) {
                dashboards.forEach(each -> each.send(() -> {
                    throw NodeException.of(answer.exceptionNow());
                }));
                return;
            }
            sample = Piece.of(event("cluster", json(answer.join())));
        }
        requestSample(dashboards.getFirst().session);
        dashboards.forEach(Dashboard::sendNews);
    }

    private void requestSample(Session session) {
        if (requested == null && (sample == null || System.nanoTime() - sampleNanos >= UPDATE_NANOS)) {
            sampleNanos = System.nanoTime();
            requested = session.overview();
        }
    }

    private void startPolling() {
        if (!isPolling) {
            isPolling = true;
            loop.schedule(this::poll, POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private final class Dashboard implements StreamedBody {

        private final Session session;
        private Consumer<Supplier<Part>> receiver;
        private Piece sentSample;
        private long sentVersion;

        Dashboard(Session session) {
            this.session = session;
            tracker.addWatcher();
        }

        @Override
        public void next(Consumer<Supplier<Part>> next) {
            receiver = next;
            waiting.add(this);
            requestSample(session);
            startPolling();
        }

        /// Sends each sample, even if the state has not changed: the dashboard needs the samples to advance its
        /// plots and to know that the node still responds.
        void sendNews() {
            if (sample == null) {
                return;
            }
            List<Piece> pieces = new ArrayList<>(sample == sentSample ? List.of() : List.of(sample));
            sentSample = sample;
            long knownVersion = sentVersion;
            for (Spreads.Spread each : tracker.spreads()) {
                if (each.version() > knownVersion) {
                    pieces.add(new Piece(0, () -> event("spread", json(each))));
                    sentVersion = Math.max(sentVersion, each.version());
                }
            }
            if (!pieces.isEmpty()) {
                send(() -> new Part(pieces, 0, false));
            }
        }

        void send(Supplier<Part> part) {
            waiting.remove(this);
            receiver.accept(part);
        }

        @Override
        public void close() {
            waiting.remove(this);
            tracker.removeWatcher();
        }
    }

    private static String event(String name, Object data) {
        return "event: " + name + "\ndata: " + data + "\n\n";
    }

    private static JsonObject json(Spreads.Spread spread) {
        JsonObject storedAfterMillis = new JsonObject();
        spread.storedAfterNanos().forEach((name, nanos) -> storedAfterMillis.put(name, nanos / 1_000 / 1e3));
        return new JsonObject().put("id", spread.id().toString()).put("stored_after_ms", storedAfterMillis);
    }

    private JsonObject json(Session.Overview node) {
        List<String> lagging = node.lag().compareTo(MIN_LAG) >= 0 ? node.lagging() : List.of();
        long stored = tracker.storedCount();
        return new JsonObject()
                .put("name", node.status().name())
                .put("cluster", node.status().cluster())
                .put("version", node.status().version())
                .put("writes", !readOnly)
                .put("records", node.status().records())
                .put("bytes", node.status().bytes())
                .put("stored", stored)
                .put(
                        "receipts",
                        node.members().stream()
                                .noneMatch(each -> each.reachability().equals("indirect")))
                .put(
                        "members",
                        node.members().stream()
                                .map(each -> member(each, lagging.contains(each.name())))
                                .toList());
    }

    private static JsonObject member(Member member, boolean isLagging) {
        return new JsonObject()
                .put("name", member.name())
                .put("state", member.state())
                .put("reachability", member.reachability())
                .put("lagging", isLagging);
    }
}
