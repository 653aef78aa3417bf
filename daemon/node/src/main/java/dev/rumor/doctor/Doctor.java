package dev.rumor.doctor;

import dev.rumor.api.NodeException;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.host.Callback;
import dev.rumor.host.NodeState;
import dev.rumor.host.ProtocolNode;
import dev.rumor.host.keys.KeyValues;
import dev.rumor.protocol.KnownMembers;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.DoctorAnswer;
import dev.rumor.protocol.message.Message.DoctorQuery;
import dev.rumor.protocol.message.Message.StatedFinding;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.MalformedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Examines the cluster for the clients of this node, and answers the queries of other members.
public final class Doctor {

    /// @param state includes the connectivity
    /// @param send sends a message on links
    /// @param signatures null without security
    public record Host(
            ProtocolNode node,
            Supplier<NodeState> state,
            BiConsumer<List<Long>, Message> send,
            ScheduledExecutorService loop,
            @Nullable Signatures signatures) {}

    /// Clients share a report for this time per member. However many of them ask, this node then receives about 100
    /// answers per second at most.
    private static final long REUSE_NANOS = Duration.ofMillis(10).toNanos();

    private final Host host;
    private final OwnFindings own;
    private final HostFiles files;
    private final OverdueRecords overdue = new OverdueRecords();
    private final QueryRoutes routes;

    /// The waiting clients, and whether each is an admin.
    private final Map<Callback<DoctorReport>, Boolean> clients = new LinkedHashMap<>();

    private @Nullable Examination running;
    private @Nullable DoctorReport last;
    private long lastNanos;

    public Doctor(Host host, KeyValues keys, Optional<NodeSecurity> security, Optional<Path> dataDir) {
        this.host = host;
        this.own = new OwnFindings(host.node().settings().name(), keys, security);
        this.files = new HostFiles(host.node().settings().name(), dataDir, security.map(NodeSecurity::secretFile));
        this.routes = new QueryRoutes(() -> members().linksSince(ClusterVersion.V0_4), host.send(), System::nanoTime);
    }

    private KnownMembers members() {
        return host.node().knownMembers().orElseThrow();
    }

    /// Call this method every few seconds. Returns the state that it has used.
    public NodeState observe() {
        NodeState state = host.state().get();
        overdue.observe(state, System.nanoTime());
        return state;
    }

    /// @return a task that stops waiting without calling the callback
    public Runnable examine(boolean isAdmin, Callback<DoctorReport> client) {
        clients.put(client, isAdmin);
        if (last != null && System.nanoTime() - lastNanos < last.members() * REUSE_NANOS) {
            deliver(last);
        } else if (running == null) {
            running = new Examination(host, overdue.list(), this::ask, report -> {
                running = null;
                last = report;
                lastNanos = System.nanoTime();
                deliver(report);
            });
            running.start();
        }
        return () -> clients.remove(client);
    }

    private void ask(DoctorQuery query) {
        routes.start(query);
        answer(query, this::collect);
    }

    private void deliver(DoctorReport report) {
        DoctorReport limited = new DoctorReport(
                report.findings().stream()
                        .map(HostFiles::withoutPath)
                        .distinct()
                        .toList(),
                report.members(),
                report.answered());
        takeClients().forEach((client, isAdmin) -> client.succeeded(isAdmin ? report : limited));
    }

    private Map<Callback<DoctorReport>, Boolean> takeClients() {
        Map<Callback<DoctorReport>, Boolean> taken = new LinkedHashMap<>(clients);
        clients.clear();
        return taken;
    }

    /// Call this method after the node has handled the message.
    public void received(long link, Message message) {
        if (message instanceof DoctorQuery query && members().isAccepted(link) && routes.accept(link, query)) {
            answer(query, answer -> host.send().accept(List.of(link), answer));
        } else if (message instanceof DoctorAnswer answer && members().isAccepted(link) && !routes.forward(answer)) {
            collect(answer);
        }
    }

    private void collect(DoctorAnswer answer) {
        if (running != null) {
            running.add(answer);
        }
    }

    private void answer(DoctorQuery query, Consumer<DoctorAnswer> receiver) {
        files.inspect().thenAccept(found -> host.loop().execute(() -> receiver.accept(answerWith(query, found))));
    }

    private DoctorAnswer answerWith(DoctorQuery query, List<Finding> ofFiles) {
        NodeState state = host.state().get();
        List<StatedFinding> findings = own.find(state, query.overdue(), ofFiles).stream()
                .limit(DoctorAnswer.MAX_FINDINGS)
                .map(each -> new StatedFinding(
                        each.severity().label(), each.kind(), each.member(), fit(each.message()), fit(each.remedy())))
                .toList();
        Origin self = members().self();
        DoctorAnswer answer = new DoctorAnswer(
                query.id(),
                Message.Relayed.MAX_HOPS,
                self,
                Math.max(0, System.currentTimeMillis()),
                overdue.of(self),
                findings,
                "");
        Signatures signatures = host.signatures();
        return signatures == null
                ? answer
                : answer.withSignature(signatures
                        .sign(answer.statement(state.settings().cluster(), query))
                        .signature());
    }

    /// A path can contain any character, and a peer closes the connection for an invalid text.
    private static String fit(String text) {
        return MalformedException.printable(text, StatedFinding.MAX_CHARACTERS - 1);
    }

    public void close(String reason) {
        takeClients().keySet().forEach(client -> client.failed(new NodeException(ErrorCode.STOPPED, reason)));
    }
}
