package dev.rumor.rollouts;

import dev.rumor.api.Catalog;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.replica.RolloutAccess;
import dev.rumor.net.Loops;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.services.ServiceEngine;
import dev.rumor.services.catalog.PublishedCatalog;
import dev.rumor.services.checks.CheckResults;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.JobRestarts;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.usage.KeyUsers;
import dev.rumor.usage.LocalUsers;
import dev.rumor.usage.OpenQuestions;
import dev.rumor.usage.StagedReads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Gives the rollouts of the replica the gates of this member, and the tags of all members.
public final class LocalRollouts implements NodeFeature, RolloutAccess.Local {

    private record Parts(
            RolloutEngine engine,
            RolloutAccess access,
            PublishedCatalog catalog,
            CheckGates checks,
            RolloutMonitor monitor,
            OpenQuestions questions,
            KeyUsers users,
            DeployQueue deployQueue) {}

    /// A rollout whose values this member shows.
    private record Shown(long mark, Duration soak) {}

    private final String name;
    private final ScheduledExecutorService loop;
    private final Logger log;

    private final CommandGates commands;
    private final StagedReads stagedReads = new StagedReads(this::gateChanged);
    private final LocalUsers localUsers;
    private final AtomicBoolean isCheckPosted = new AtomicBoolean();
    private volatile Map<String, Shown> shown = Map.of();
    private @Nullable Parts parts;
    private JobRestarts restarts = JobRestarts.NONE;
    private boolean isClosed;

    /// The last result of [MemberChecks], because a plan asks for each member.
    private Map<String, Checks> memberChecks = Map.of();

    private List<String> checkedServices = List.of();
    private long checkedRevision = -1;

    public LocalRollouts(String name, String cluster, ScheduledExecutorService loop, Logger log) {
        this.name = name;
        this.loop = loop;
        this.log = log;
        this.commands = new CommandGates(cluster, System::nanoTime, this::gateChanged, stagedReads::received);
        this.localUsers = new LocalUsers(commands::uses, stagedReads);
    }

    /// Call this before the node starts. The constructor of the keys already needs this object.
    public void connect(KeyValues keys, ServiceEngine services, MemberQueries queries) {
        CheckResults results = services.local().results();
        CheckGates checks = new CheckGates(name, results, keys.map());
        OpenQuestions questions = new OpenQuestions(queries, loop);
        DeployQueue deployQueue = new DeployQueue(queries, questions, keys, loop);
        KeyUsers users = new KeyUsers(queries, localUsers, keys.watchers()::shown, questions);
        parts = new Parts(
                keys.rollouts(),
                keys.rolloutAccess(),
                services.catalog(),
                checks,
                new RolloutMonitor(keys, loop, log),
                questions,
                users,
                deployQueue);
        results.setListener(this::gateChanged);
    }

    private Parts parts() {
        return Objects.requireNonNull(parts);
    }

    public RolloutMonitor monitor() {
        return parts().monitor();
    }

    public DeployQueue deployQueue() {
        return parts().deployQueue();
    }

    @Override
    public void start() {
        localUsers.start(loop);
    }

    @Override
    public void close(String reason) {
        isClosed = true;
        monitor().close(reason);
        parts().questions().close();
        deployQueue().close();
    }

    @Override
    public void awaitEnd() {
        localUsers.close();
    }

    // --- users

    public LocalUsers localUsers() {
        return localUsers;
    }

    public KeyUsers users() {
        return parts().users();
    }

    @Override
    public OptionalLong receivedNanos(String key) {
        OptionalLong first = stagedReads.first(key);
        return first.isEmpty()
                ? first
                : OptionalLong.of(first.getAsLong() - parts().access().toNanoTime(0));
    }

    @Override
    public boolean hasOtherReader(String key, List<String> names) {
        return stagedReads.hasOtherReader(key, names);
    }

    // --- gates

    public CommandGates commands() {
        return commands;
    }

    /// Runs on any thread.
    private void gateChanged() {
        if (!shown.isEmpty() && !isCheckPosted.getAndSet(true)) {
            post(() -> {
                isCheckPosted.set(false);
                parts().access().gatesChanged();
            });
        }
    }

    @Override
    public List<Gate> gates(String rollout, List<String> keys, long sinceNanos) {

        Shown values = shown.get(rollout);
        CheckGates checks = parts().checks();
        Duration soak = values == null ? Duration.ZERO : values.soak();
        List<Gate> gates = new ArrayList<>(
                sinceNanos == Long.MIN_VALUE
                        ? checks.current()
                        : checks.since(parts().access().toNanoTime(sinceNanos), soak));
        gates.addAll(commands.gates(keys, values == null ? 0 : values.mark(), () -> isSoaking(rollout)));
        return gates;
    }

    @Override
    public boolean hasStoppedJob(List<String> keys) {
        return localUsers.hasStoppedJob(keys);
    }

    /// Call this before the node starts.
    public void setRestarts(JobRestarts ofJobs) {
        restarts = ofJobs;
    }

    @Override
    public JobRestarts restarts() {
        return restarts;
    }

    private boolean isSoaking(String rollout) {
        return parts().engine().status(rollout).stream()
                .flatMap(status -> status.hosts().stream())
                .noneMatch(host -> host.origin().name().equals(name) && host.phase() == HostPhase.HEALTHY);
    }

    // --- the selection of members

    @Override
    public Checks checks(Member member, List<String> services) {
        catalog()
                .filter(each -> each.revision() != checkedRevision || !services.equals(checkedServices))
                .ifPresent(each -> {
                    checkedRevision = each.revision();
                    checkedServices = services;
                    memberChecks = MemberChecks.byMember(each, services);
                });
        return memberChecks.getOrDefault(member.name(), Checks.NONE);
    }

    @Override
    public boolean hasTag(Member member, String tag) {
        String[] wanted = tag.split("=", 2);
        return catalog()
                .flatMap(catalog -> catalog.member(member.name()))
                .map(found -> found.tags().get(wanted[0]))
                .filter(value -> wanted.length == 1 || value.equals(wanted[1]))
                .isPresent();
    }

    private Optional<Catalog> catalog() {
        return parts().catalog().newest();
    }

    // --- the state of this member

    private void post(Runnable task) {
        Loops.post(loop, () -> {
            if (!isClosed) {
                task.run();
            }
        });
    }

    @Override
    public void stagedChanged(StagedValues after) {
        Map<String, Shown> current = new HashMap<>();
        for (KeyEntry entry : after.byKey().values()) {
            current.computeIfAbsent(entry.attributes().rollout(), id -> describe(id, entry));
        }
        current.keySet().stream()
                .filter(id -> !shown.containsKey(id))
                .forEach(id -> log.info("this member shows the staged values of the rollout {}", id));
        shown = current;
        stagedReads.setStaged(after);
        commands.setShown(after.byKey().values().stream()
                .collect(Collectors.groupingBy(
                        StagedValues::markOf, Collectors.toMap(KeyEntry::key, KeyMapper::value))));

        statusChanged();
    }

    private Shown describe(String rollout, KeyEntry staged) {
        Duration soak = parts().engine().status(rollout).orElseThrow().soak();
        return new Shown(StagedValues.markOf(staged), soak);
    }

    @Override
    public void statusChanged() {
        monitor().changed();
    }
}
