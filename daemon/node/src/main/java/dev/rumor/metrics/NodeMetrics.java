package dev.rumor.metrics;

import dev.rumor.client.wire.Library;
import dev.rumor.host.DropReason;
import dev.rumor.host.FailedWaits;
import dev.rumor.host.FeatureFigures;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.RunningNode;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.clients.Reply;
import dev.rumor.wire.clients.Request;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/// The metrics of one node. Pass a new instance to `Rumor.start`, and bind it to a Micrometer registry:
///
/// ```
/// NodeMetrics metrics = new NodeMetrics();
/// metrics.bindTo(registry);
/// Rumor rumor = Rumor.start(config, metrics);
/// ```
///
/// The event loop of the node updates the counters. The gauges are updated every five seconds. Reading a value
/// never blocks the event loop.
public final class NodeMetrics implements NodeObserver, MeterBinder {

    private final LongSupplier clock;
    private final CompositeMeterRegistry registry = newRegistry();
    private final MeterFactory meters = new MeterFactory(registry);
    final DropMetrics drops = new DropMetrics(meters);
    private final RecordMetrics records;
    private final DiskMetrics disk = new DiskMetrics(meters);
    private final GossipMetrics gossip = new GossipMetrics(meters);
    private final FrameMetrics frames = new FrameMetrics(meters);
    final StatusMetrics status;

    /// Pending requests to leave the cluster or to evict a member. Their refusals do not count as refused
    /// broadcasts.
    private final Set<Long> membershipRequests = new HashSet<>();

    private volatile StatusPoller poller;
    private volatile FeatureFigures features = FeatureFigures.NONE;

    public NodeMetrics() {
        this(System::nanoTime, System::currentTimeMillis);
    }

    /// @param clock monotonic nanoseconds
    /// @param wallMillis milliseconds since 1970
    NodeMetrics(LongSupplier clock, LongSupplier wallMillis) {
        this.clock = clock;
        new ServiceMetrics(meters, () -> features.catalog().get()).register();
        new RolloutMetrics(meters, () -> features.rollouts().get()).register();
        DoctorMetrics.register(meters, () -> features);
        ConsumerMetrics.register(meters, () -> features.consumers().get());
        records = new RecordMetrics(meters, drops.records, wallMillis);
        status = new StatusMetrics(meters, clock);
        meters.counter(
                "key.writes",
                "",
                "Keys that were set or deleted through this node, without internal entries.",
                () -> features.keyWrites().getAsLong());
        meters.counter(
                "leases.refused",
                "",
                "Requests of processes for a lease that this node could not grant, for example without a majority.",
                () -> features.refusedLeases().getAsLong());
        for (FailedWaits.Kind kind : FailedWaits.Kind.values()) {
            meters.counter(
                    "waits.failed",
                    "",
                    "Waits of clients that have ended without success, by kind: for members to store a write, for"
                            + " consumers to handle a broadcast, or for jobs to apply keys.",
                    () -> features.failedWaits().applyAsLong(kind),
                    "kind",
                    MeterFactory.label(kind));
        }
    }

    /// An application creates the metrics before it starts the node, which checks the other libraries.
    private static CompositeMeterRegistry newRegistry() {
        Library.checkProtobuf(); // the counters of frames use the generated classes
        Library.find("io/micrometer/core/instrument/Meter", "micrometer-core")
                .ifPresent(found -> found.requireAtLeast("1.5"));
        return new CompositeMeterRegistry();
    }

    /// Adds all meters to a registry. Each node needs a separate registry. Call this method before the node
    /// starts, because histograms do not contain earlier values.
    @Override
    public void bindTo(MeterRegistry target) {
        registry.add(target);
    }

    /// The time since the event loop of the node last responded. Up to five seconds are normal, because the
    /// event loop is queried every five seconds.
    Duration loopSilence() {
        StatusPoller current = poller;
        return current == null ? Duration.ZERO : current.silence();
    }

    @Override
    public void started(RunningNode node) {
        features = node.features();
        features.invalidFiles().getAsDouble(); // starts the check whose result the first scrape shows
        meters.gauge(
                "build.info", "", "Always 1; the label version names the release.", () -> 1, "version", node.version());
        meters.gauge(
                "node.info",
                "",
                "Always 1; the labels name the node and its cluster.",
                () -> 1,
                "node",
                node.name(),
                "cluster",
                node.cluster());
        for (DropReason reason : DropReason.values()) {
            drops.addCounter(reason.label(), () -> node.dropCount().applyAsLong(reason));
        }
        node.dataDir()
                .ifPresent(directory -> meters.gauge(
                        "disk", "bytes", "Size of the files in the data directory.", () -> sizeOf(directory)));
        meters.gauge(
                "certificate.expiry.timestamp",
                "seconds",
                "Time at which the certificate of the node or of its authority expires; 0 without --tls-cert.",
                () -> node.certificateExpiry().get().orElse(Instant.EPOCH).getEpochSecond());
        poller = new StatusPoller(node, status, clock);
        meters.gauge(
                "loop.silence",
                "seconds",
                "Time since the event loop of the node last responded. If it exceeds a few seconds, the node hangs.",
                () -> loopSilence().toNanos() / 1e9);
        poller.start();
    }

    private static long sizeOf(Path directory) {
        File[] files = directory.toFile().listFiles();
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
    }

    @Override
    public void observe(Event event, List<Effect> effects) {
        switch (event) {
            case Event.Started started -> {
                records.started(started);
                disk.damaged(started.logs().stream()
                        .mapToInt(log -> log.damaged().size())
                        .sum());
            }
            case Event.BroadcastRequested request -> records.writeRequested(request);
            case Event.SendBufferFull _ -> drops.slowPeers.increment();
            case Event.Received received -> messageHandled(received.message(), effects);
            case Event.Damaged _ -> disk.damaged(1);
            case Event.Trimmed trimmed -> records.trimmed(trimmed.bytes());
            case Event.LeaveRequested request -> membershipRequests.add(request.request());
            case Event.EvictRequested request -> membershipRequests.add(request.request());
            case Event.OriginOpened _,
                    Event.SeedsReached _,
                    Event.Synchronised _,
                    Event.AlarmExpired _,
                    Event.StopRequested _ -> {}
            case Event.Connected _, Event.Authenticated _, Event.Disconnected _, Event.SendBufferDrained _ -> {}
            case Event.Stored _, Event.Sent _, Event.NotSent _, Event.StoreFailed _, Event.ChangesApplied _ -> {}
            case Event.ErasureRequested _ -> {}
            case Event.Receiving _, Event.WaitCancelled _, Event.StatusRequested _ -> {}
            case Event.DetailChanged _, Event.DiskChanged _, Event.HealthChanged _, Event.ChangesPending _ -> {}
            case Event.IdentityLoaded _, Event.Overloaded _ -> {}
        }
        effects.forEach(this::observe);
    }

    private void messageHandled(Message message, List<Effect> effects) {
        if (message instanceof Message.Runs runs) {
            records.runsReceived(runs.runs(), effects);
        } else if (message instanceof Message.Digest) {
            gossip.digestReceived(effects);
        }
    }

    private void observe(Effect effect) {
        switch (effect) {
            case Effect.Send send -> sent(send.message());
            case Effect.Append append -> records.appended(append.run());
            case Effect.Skip skip -> records.skipped(skip);
            case Effect.Forget forget -> records.forgotten(forget.origin());
            case Effect.Acknowledge acknowledge -> records.acknowledged(acknowledge);
            case Effect.Complete complete -> membershipRequests.remove(complete.request());
            case Effect.Reject reject -> {
                records.rejected(reject.request());
                if (!membershipRequests.remove(reject.request())) {
                    drops.broadcasts.increment();
                }
            }
            case Effect.RefuseIdentity _ -> status.identityRefused();
            case Effect.Warn warn -> warned(warn.kind());
            case Effect.OpenOrigin _, Effect.Ready _, Effect.Stop _, Effect.SetAlarm _ -> {}
            case Effect.SendRuns _, Effect.Accept _, Effect.Close _, Effect.Connect _, Effect.Disconnect _ -> {}
            case Effect.AppendOwn _, Effect.Trim _, Effect.MoveRecords _ -> {}
            case Effect.SaveEntry _, Effect.DeleteEntry _, Effect.SaveClusterVersion _ -> {}
            case Effect.Deliver _, Effect.Confirm _, Effect.ReportStatus _, Effect.ReceiveState _ -> {}
        }
    }

    private void warned(Effect.Warn.Kind kind) {
        switch (kind) {
            case TRIMMED_EARLY -> records.trimmedEarly();
            case FORGED -> drops.forged.increment();
            case UNCONFIRMED -> drops.unconfirmed.increment();
            case OTHER -> {}
        }
    }

    private void sent(Message message) {
        if (message instanceof Message.Fetch fetch) {
            records.requested(fetch.missing());
        } else if (message instanceof Message.Refusal refusal) {
            drops.refusedPeers(refusal.reason()).increment();
        }
    }

    @Override
    public void messageReceived(Message message, int bytes) {
        frames.messageReceived(message, bytes);
    }

    @Override
    public void messageSent(Message message, int bytes, int links) {
        frames.messageSent(message, bytes, links);
        if (message instanceof Message.Runs runs) {
            records.sent(runs.runs(), links);
        }
    }

    @Override
    public void receivedFromOtherZone(int bytes) {
        frames.fromOtherZones.add(bytes);
    }

    @Override
    public void sentToOtherZone(int bytes) {
        frames.toOtherZones.add(bytes);
    }

    @Override
    public void requestReceived(Request request, int bytes) {
        frames.requestReceived(request, bytes);
    }

    @Override
    public void replySent(Reply reply, int bytes) {
        frames.replySent(reply, bytes);
    }

    @Override
    public void synced(int recordCount, long nanos) {
        disk.synced(recordCount, nanos);
    }

    @Override
    public void readFailed() {
        disk.readFailed();
    }

    @Override
    public void diskFull(boolean full) {
        disk.setFull(full);
    }

    @Override
    public void readingPaused() {
        disk.readingPaused();
    }
}
