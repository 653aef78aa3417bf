package dev.rumor.restarts;

import dev.rumor.api.NodeException;
import dev.rumor.broadcasts.consumers.MemberList;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.security.Rights;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.client.text.Quantity;
import dev.rumor.doctor.WatcherStates;
import dev.rumor.host.Callback;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.jobs.JobDescriptions;
import dev.rumor.keys.replica.MemberEntries;
import dev.rumor.keys.replica.OwnedEntries;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.services.ServiceEngine;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.questions.RestartCodec;
import dev.rumor.wire.questions.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Connects the restarts to the node. A node without restarts runs no timer for them.
public final class RestartsFeature implements NodeFeature {
    private static final long TICK_MILLIS = 250;

    /// Each member has at most one entry, so its name is empty.
    private static final MemberEntries.Kind<List<Turn>> TURNS = new MemberEntries.Kind<>(
            "restarts",
            bytes -> RestartCodec.decodeValue(bytes).map(RestartCodec.Value::turns),
            turns -> RestartCodec.encode(new RestartCodec.Value(turns, List.of())),
            _ -> List.of(Turn.UNKNOWN));

    private final FeatureHost node;
    private final String name;
    private final ServiceEngine services;
    private final MemberQueries queries;
    private final Logger log;
    private final MemberEntries<List<Turn>> entries;
    private final NodeRestartHost host;
    private final LocalRestarts local;

    private Map<String, String> drained = Map.of();
    private volatile List<Finding> findings = List.of();
    /// The values of `restarts` whose instances are starting without a turn.
    private volatile Set<String> recovering = Set.of();

    private boolean isScheduled;
    private boolean isRestored;
    private volatile boolean isClosed;

    public RestartsFeature(
            FeatureHost node,
            String name,
            OwnedEntries owned,
            ServiceEngine services,
            MemberQueries queries,
            Logger log) {
        this.node = node;
        this.name = name;
        this.services = services;
        this.queries = queries;
        this.log = log;
        entries = new MemberEntries<>(node, owned, name, TURNS, new OwnTurns(owned));
        host = new NodeRestartHost(name, services, entries, queries, node);
        local = new LocalRestarts(host);
        owned.observe(TURNS.prefix(), entries);
        queries.serve(Question.Topic.RESTARTS, this::answer);
    }

    /// No restart waits for a write.
    private final class OwnTurns implements MemberEntries.Owner<List<Turn>> {

        private final OwnedEntries owned;

        OwnTurns(OwnedEntries owned) {
            this.owned = owned;
        }

        @Override
        public Map<String, List<Turn>> wanted() {
            List<Turn> turns = local.turns();
            return turns.isEmpty() ? Map.of() : Map.of("", turns);
        }

        @Override
        public CompletableFuture<Void> write(Map<String, Optional<byte[]>> changes, boolean isLimited) {
            return owned.write(name, changes, false);
        }

        @Override
        public void changed(Predicate<String> hosts) {
            if (!isRestored) {
                isRestored = true;
                List<Turn> stored = host.turns(name);
                local.restore(stored);
                if (!stored.isEmpty()) {
                    schedule();
                }
            }
            entries.claim("");
        }
    }

    /// Call this when the node has the keys.
    ///
    /// @throws NodeException if the job cannot take turns
    public RestartRequest.Reply request(RestartRequest request, Rights rights) {
        String restarts = request.pacing().restarts();
        if (request.step() != RestartRequest.Step.DONE) {
            findObstacle(restarts, rights).ifPresent(obstacle -> {
                throw obstacle;
            });
        }
        long job = JobDescriptions.id(rights.name(), request.job(), request.directory(), restarts);
        RestartRequest.Reply reply = local.request(job, request, each -> rights.allows(Rights.Action.REGISTER, each));
        publish();
        return reply;
    }

    /// The id of an instance that is not registered says nothing about its service, so any right `register` suffices.
    private Optional<NodeException> findObstacle(String restarts, Rights rights) {
        List<RestartHost.Instance> found = host.instances(restarts).orElse(List.of());
        if (found.size() > Turn.MAX_INSTANCES) {
            return Optional.of(new NodeException(
                    ErrorCode.INVALID,
                    "this host has " + found.size() + " instances of " + MalformedException.quote(restarts)
                            + ", and a job can restart at most " + Turn.MAX_INSTANCES));
        } else if (found.isEmpty()
                && rights.rules().stream().anyMatch(each -> each.action() == Rights.Action.REGISTER)) {
            return Optional.empty();
        }
        return rights.denial(
                        Rights.Action.REGISTER,
                        found.isEmpty() ? restarts : found.getFirst().service())
                .map(denial -> new NodeException(ErrorCode.DENIED, denial));
    }

    /// Why the next restart of a job would fail or take no turn. Any thread can call this method.
    public Optional<String> findProblem(Pacing pacing, Rights rights) {
        String quoted = MalformedException.quote(pacing.restarts());
        Optional<NodeException> obstacle = findObstacle(pacing.restarts(), rights);
        if (obstacle.isPresent()) {
            return Optional.of(
                    "it cannot restart its program: " + obstacle.get().getMessage());
        } else if (host.instances(pacing.restarts()).filter(List::isEmpty).isPresent()) {
            return Optional.of("it takes no turns, because this host has no instance of " + quoted);
        }
        return Optional.of("it cannot know when " + quoted + " has started,"
                        + " because there is no health check and no 'confirm'")
                .filter(_ -> !pacing.confirms() && host.lacksCheck(pacing.restarts()));
    }

    /// Why a job has not handled the keys that it has applied. A down instance needs no stored state, so it also
    /// counts after a restart of the job or the daemon. Any thread can call this method.
    public Optional<JobCodec.Answer> findOutage(Pacing pacing) {
        String quoted = MalformedException.quote(pacing.restarts());
        if (recovering.contains(pacing.restarts())) {
            return outage(State.RESTARTING, "waiting for " + quoted + " to start");
        }
        List<RestartHost.Instance> found = host.instances(pacing.restarts()).orElse(null);
        if (found == null) {
            return outage(State.WAITING, "waiting for the catalogue of services");
        } else if (found.isEmpty()) {
            return outage(State.FAILING, "failing: " + quoted + " is not registered");
        }
        return outage(State.FAILING, "failing: " + quoted + " is down")
                .filter(_ -> found.stream().anyMatch(each -> !each.problem().isEmpty()));
    }

    private static Optional<JobCodec.Answer> outage(State state, String description) {
        return Optional.of(new JobCodec.Answer(state.label(), description, Optional.empty()));
    }

    /// See [TurnRule#restarting].
    public List<String> restarting(String service, Pacing pacing) {
        return TurnRule.restarting(host.hosts(service.toLowerCase(Locale.ROOT)), pacing.drain());
    }

    /// Any thread can call this method.
    public void jobRemoved(String job) {
        node.tryPost(() -> local.forget(job));
    }

    private void schedule() {
        if (!isScheduled && !isClosed) {
            isScheduled = true;
            node.loop().schedule(() -> node.submit(this::tick), TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        isScheduled = false;
        local.proceed();
        publish();
    }

    private void publish() {
        if (isClosed || node.isStopping()) {
            return;
        }
        Map<String, String> current = local.drained();
        if (!current.equals(drained)) {
            drained = current;
            services.local()
                    .drain(current.entrySet().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey,
                                    each -> "the job " + MalformedException.quote(each.getValue()) + " restarts it")));
        }
        findings = local.all().flatMap(each -> findStandstill(each).stream()).toList();
        recovering = local.turns().stream()
                .filter(each -> each.phase() == Turn.Phase.RECOVERING)
                .map(Turn::restarts)
                .collect(Collectors.toSet());
        entries.publish();
        if (!local.isEmpty()) {
            schedule();
        }
    }

    private Optional<Finding> findStandstill(Restart restart) {
        return restart.waiting().flatMap(wait -> wait.standstill().map(time -> finding(restart.name(), wait, time)));
    }

    private Finding finding(String job, TurnWait wait, Duration time) {
        return DiagnosisResults.finding(
                Finding.Severity.WARNING,
                WatcherStates.KIND,
                name,
                "the job " + MalformedException.quote(job) + ": no turn has ended for "
                        + Quantity.format(Duration.ofSeconds(time.toSeconds())) + ", and it is " + wait.describe(),
                "correct or revert the change; evict a lost host, or write a key again if it is no member;"
                        + " in an emergency, run:"
                        + " rumor service skip-turns "
                        + wait.wanted().service());
    }

    /// Any thread can call this method.
    public List<Finding> findings() {
        return Stream.concat(
                        findings.stream(),
                        local.loops().find(host.nanos()).stream().map(this::finding))
                .toList();
    }

    private Finding finding(RestartLoops.Series loop) {
        return DiagnosisResults.finding(
                Finding.Severity.WARNING,
                WatcherStates.KIND,
                name,
                "the job " + MalformedException.quote(loop.job()) + ": it has restarted its program " + loop.restarts()
                        + " times without a rest",
                "find the source that keeps changing: a restart may write a key, register another port,"
                        + " or fail the check of a listed service");
    }

    /// Until it has its entry, this member does not know its turns, and is silent.
    private void answer(byte[] question, Consumer<byte[]> reply) {
        RestartCodec.decodeInquiry(question)
                .filter(inquiry -> entries.isLoaded()
                        && (inquiry.hosts().isEmpty() || inquiry.hosts().contains(name)))
                .ifPresent(inquiry -> {
                    String service = inquiry.service();
                    if (inquiry.skips()
                            && host.members(service, MemberList.of(queries)).contains(name)) {
                        local.skip(service);
                        log.warn(
                                "for {}, jobs restart {} without turns, as requested by an admin",
                                Quantity.format(RestartRequest.SKIP_TIME),
                                MalformedException.quote(service));
                    }
                    reply.accept(
                            RestartCodec.encode(new RestartCodec.Value(local.answer(service), host.healthy(service))));
                });
    }

    /// See [dev.rumor.client.RumorClient#skipTurns]. Call this when the node has the catalogue.
    public void skipTurns(String service, Callback<List<String>> done) {
        String key = service.toLowerCase(Locale.ROOT);
        MemberList members = MemberList.of(queries);
        Set<String> hosts = host.members(key, members);
        if (hosts.isEmpty()) {
            throw new NodeException(
                    ErrorCode.NOT_KNOWN,
                    "no member runs the service " + MalformedException.quote(service)
                            + "; 'rumor service list' shows the names");
        }
        Set<String> present = hosts.stream()
                .filter(each -> each.equals(name) || members.canAnswer(each))
                .collect(Collectors.toSet());
        host.ask(new RestartCodec.Inquiry(present, key, true), answers -> {
            Map<Boolean, List<String>> answered = hosts.stream()
                    .sorted()
                    .collect(Collectors.partitioningBy(
                            each -> answers.getOrDefault(each, Optional.empty()).isPresent()));
            List<String> silent = answered.getOrDefault(false, List.of());
            List<String> reached = answered.getOrDefault(true, List.of());
            if (silent.isEmpty()) {
                done.succeeded(reached);
            } else {
                done.failed(new NodeException(
                        ErrorCode.OUTCOME_UNKNOWN,
                        (reached.isEmpty()
                                        ? ""
                                        : "the jobs on " + ReaderText.abridge(reached) + " skip their turns, but ")
                                + ReaderText.abridge(silent) + " did not answer"));
            }
        });
    }

    /// Call this when the node has left the cluster, which deletes its entry. Any thread can call this method.
    public void memberLeft() {
        close("");
    }

    @Override
    public void close(String reason) {
        isClosed = true;
        entries.close();
    }
}
