package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.text.JsonObject;
import dev.rumor.compat.program.Release01Program;
import dev.rumor.host.CommitLag;
import dev.rumor.host.NodeState;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.ResponseStream;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.tcp.TcpHost;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Sends the state of the cluster and the progress of new records to the dashboard, as server-sent events.
final class DashboardStream {

    private static final long POLL_MILLIS = 100;
    private static final long UPDATE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// While records are broadcast, every member lacks the newest ones for a moment.
    private static final Duration MIN_LAG = Duration.ofSeconds(2);

    /// The state of the cluster, and when it was read.
    private record Sample(String json, long nanos) {}

    private final TcpHost host;
    private final SpreadTracker tracker;
    private final MeterRegistry metrics;
    private final boolean readOnly;
    private final CommitLag commitLag = new CommitLag(System::nanoTime);
    private Sample latest = new Sample("", System.nanoTime() - UPDATE_NANOS);

    DashboardStream(TcpHost host, SpreadTracker tracker, MeterRegistry metrics, boolean readOnly) {
        this.host = host;
        this.tracker = tracker;
        this.metrics = metrics;
        this.readOnly = readOnly;
    }

    /// Like the status and the receipts, the events are for all clients, so they must not contain topics or keys.
    ApiResponse watch(ApiRequest request) {
        return new ApiResponse.Streamed(ApiResponse.EVENT_STREAM, this::writeTo);
    }

    /// Sends each sample, even if the state has not changed: the dashboard needs the samples to advance its plots
    /// and to know that the node still responds.
    private void writeTo(ResponseStream stream) throws InterruptedException {
        tracker.addWatcher();
        try {
            Sample sent = null;
            long sentVersion = 0;
            while (true) {
                Sample sample = sample();
                if (!sample.equals(sent)) {
                    stream.write(event("cluster", sample.json()));
                    sent = sample;
                }
                long newestVersion = sentVersion;
                for (SpreadTracker.Spread each : tracker.spreads()) {
                    if (each.version() > sentVersion) {
                        stream.write(event("spread", json(each)));
                        newestVersion = Math.max(newestVersion, each.version());
                    }
                }
                sentVersion = newestVersion;
                stream.flush();
                Thread.sleep(POLL_MILLIS);
            }
        } finally {
            tracker.removeWatcher();
        }
    }

    private static byte[] event(String name, Object data) {
        return ("event: " + name + "\ndata: " + data + "\n\n").getBytes(UTF_8);
    }

    private static JsonObject json(SpreadTracker.Spread spread) {
        JsonObject storedAfterMillis = new JsonObject();
        spread.storedAfterNanos().forEach((name, nanos) -> storedAfterMillis.put(name, nanos / 1_000 / 1e3));
        JsonObject json = new JsonObject().put("id", spread.id().toString()).put("stored_after_ms", storedAfterMillis);
        return Release01Program.addSpreadFields(json, spread.id(), storedAfterMillis);
    }

    /// All dashboards share the result.
    private synchronized Sample sample() throws InterruptedException {
        if (System.nanoTime() - latest.nanos() >= UPDATE_NANOS) {
            latest = new Sample(json(NodeResponse.await(host.state())).toString(), System.nanoTime());
        }
        return latest;
    }

    private JsonObject json(NodeState state) {
        boolean isLagging = commitLag.update(state).compareTo(MIN_LAG) >= 0;
        List<MemberStatus> members = state.status().members();
        long stored = tracker.storedCount();
        JsonObject json = new JsonObject()
                .put("name", state.settings().name())
                .put("cluster", state.settings().cluster())
                .put("version", state.settings().software())
                .put("writes", !readOnly)
                .put("records", state.records())
                .put("bytes", state.status().bytes())
                .put("stored", stored)
                .put("receipts", members.stream().noneMatch(each -> each.reachability() == Reachability.INDIRECT))
                .put(
                        "members",
                        members.stream()
                                .map(each -> member(
                                        each,
                                        isLagging
                                                && state.laggingMembers()
                                                        .contains(each.member().name())))
                                .toList());
        return Release01Program.addClusterFields(json, stored, metrics);
    }

    private static JsonObject member(MemberStatus status, boolean isLagging) {
        String reachability = status.reachability().name().toLowerCase(Locale.ROOT);
        JsonObject json = new JsonObject()
                .put("name", status.member().name())
                .put("state", status.member().isActive() ? "active" : "joining")
                .put("reachability", reachability)
                .put("lagging", isLagging);
        return Release01Program.addMemberFields(json, reachability);
    }
}
