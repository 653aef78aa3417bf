package dev.rumor.doctor;

import dev.rumor.access.ClusterAccess;
import dev.rumor.api.FileProblem;
import dev.rumor.api.NodeException;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.host.Callback;
import dev.rumor.host.NodeState;
import dev.rumor.host.PeriodicChecks;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.questions.DoctorCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Examines the cluster for the clients of this node, and answers the queries of other members.
public final class Doctor implements NodeFeature {

    /// @param state includes the connectivity
    public record Host(
            String name,
            Supplier<NodeState> state,
            MemberQueries queries,
            ScheduledExecutorService loop,
            Optional<ClusterAccess> access,
            BooleanSupplier isStopping) {}

    /// Clients share a report for this time per member. However many of them ask, this node then receives about 100
    /// answers per second at most.
    private static final long REUSE_NANOS = Duration.ofMillis(10).toNanos();

    private final Host host;
    private final OwnFindings own;
    private final HostFiles files;
    private final FileChecks fileChecks;
    private final WatcherStates watchers;
    private final AtomicLong countedInterval = new AtomicLong(Long.MIN_VALUE);
    private final OverdueRecords overdue = new OverdueRecords();

    /// The waiting clients, and whether each is an admin.
    private final Map<Callback<DoctorReport>, Boolean> clients = new LinkedHashMap<>();

    private final List<Supplier<List<Finding>>> sources = new ArrayList<>();

    private @Nullable Examination running;
    private @Nullable DoctorReport last;
    private long lastNanos;
    private volatile double rememberedSeconds = Double.NaN;

    public Doctor(Host host, KeyValues keys, Optional<NodeSecurity> security, Optional<Path> dataDir, Logger log) {
        this.host = host;
        this.own = new OwnFindings(host.name(), keys, security);
        this.watchers = new WatcherStates(host.name(), System::nanoTime);
        this.fileChecks = new FileChecks(host.name(), log);
        this.files = new HostFiles(host.name(), dataDir, security.map(NodeSecurity::secretFile), fileChecks::run);
        host.queries().serve(Question.Topic.FINDINGS, this::answer);
    }

    /// Any thread can call this method.
    public WatcherStates watchers() {
        return watchers;
    }

    /// Any thread can call this method.
    public int failingWatchers() {
        return watchers.findings().size();
    }

    /// Any thread can call this method.
    ///
    /// @param check runs for each report, on a thread that may wait for the disk
    public void addFileCheck(Supplier<List<FileProblem>> check) {
        fileChecks.add(check);
    }

    /// @param source returns the findings of a feature, which all have the same kind
    public void addFindings(Supplier<List<Finding>> source) {
        sources.add(source);
    }

    /// Returns the result of the last check, or NaN, and starts the next check. So a node that nobody asks does no
    /// work. Any thread can call this method.
    public double invalidFiles() {
        long interval = PeriodicChecks.lastNanoTime();
        if (countedInterval.getAndSet(interval) != interval) {
            files.inspect();
        }
        return fileChecks.count();
    }

    /// For how many seconds the node remembers deletions, or NaN. Any thread can call this method.
    public double deletionsRemembered() {
        return rememberedSeconds;
    }

    /// Call this method every few seconds. Returns the state that it has used.
    public NodeState observe() {
        NodeState state = host.state().get();
        overdue.observe(state, System.nanoTime());
        rememberedSeconds = own.keys().deletionWarnings().remembered().toSeconds();
        return state;
    }

    /// @return a task that stops waiting without calling the callback
    public Runnable examine(boolean isAdmin, Callback<DoctorReport> client) {
        clients.put(client, isAdmin);
        if (last != null && System.nanoTime() - lastNanos < last.members() * REUSE_NANOS) {
            deliver(last);
        } else if (running == null) {
            running = new Examination(
                    host.state(),
                    overdue.list(),
                    new AccessComparison(
                            host.access().flatMap(AccessFindings::state),
                            host.access().map(ClusterAccess::revokedNodes).orElse(Set.of())),
                    report -> {
                        running = null;
                        last = report;
                        lastNanos = System.nanoTime();
                        deliver(report);
                    });
            host.queries().ask(running);
        }
        return () -> clients.remove(client);
    }

    private void deliver(DoctorReport report) {
        DoctorReport limited = DiagnosisResults.report(
                report.findings().stream().map(FindingDetails::hide).distinct().toList(),
                report.members(),
                report.answered());
        takeClients().forEach((client, isAdmin) -> client.succeeded(isAdmin ? report : limited));
    }

    private Map<Callback<DoctorReport>, Boolean> takeClients() {
        Map<Callback<DoctorReport>, Boolean> taken = new LinkedHashMap<>(clients);
        clients.clear();
        return taken;
    }

    private void answer(byte[] question, Consumer<byte[]> reply) {
        DoctorCodec.decodeQuestion(question)
                .ifPresent(asked -> files.inspect()
                        .thenAccept(found -> host.loop().execute(() -> reply.accept(answerWith(asked, found)))));
    }

    private byte[] answerWith(DoctorCodec.Asked asked, List<Finding> ofFiles) {
        NodeState state = host.state().get();
        List<Finding> ofHost = Stream.of(
                        ofFiles,
                        FindingDetails.limit(watchers.findings()),
                        sources.stream()
                                .flatMap(source -> FindingDetails.limit(source.get()).stream())
                                .toList(),
                        host.access()
                                .map(each -> AccessFindings.of(host.name(), each, Instant.now()))
                                .orElse(List.of()))
                .flatMap(List::stream)
                .distinct()
                .toList();
        List<Finding> findings = own.find(state, asked.overdue(), ofHost);
        long wallMillis = Math.max(0, System.currentTimeMillis());
        return DoctorCodec.encodeAnswer(new DoctorCodec.Findings(
                wallMillis,
                overdue.of(host.queries().self()),
                findings,
                host.access().flatMap(AccessFindings::state).map(each -> each.answerTo(asked))));
    }

    /// A duplicate continues its examinations, because their reports explain its problem.
    @Override
    public void close(String reason) {
        if (host.isStopping().getAsBoolean()) {
            takeClients().keySet().forEach(client -> client.failed(new NodeException(ErrorCode.STOPPED, reason)));
        }
    }
}
