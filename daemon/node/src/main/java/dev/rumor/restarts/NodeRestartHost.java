package dev.rumor.restarts;

import dev.rumor.api.Catalog;
import dev.rumor.broadcasts.consumers.MemberList;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.security.Rights;
import dev.rumor.host.TypedQuestion;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.keys.replica.MemberEntries;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.services.ServiceEngine;
import dev.rumor.services.checks.CheckResults;
import dev.rumor.wire.questions.RestartCodec;
import dev.rumor.wire.questions.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives the restarts the catalogue, the checks and the members of a real node.
final class NodeRestartHost implements RestartHost {
    private final String name;
    private final ServiceEngine services;
    private final MemberEntries<List<Turn>> entries;
    private final MemberQueries queries;
    private final FeatureHost node;

    NodeRestartHost(
            String name,
            ServiceEngine services,
            MemberEntries<List<Turn>> entries,
            MemberQueries queries,
            FeatureHost node) {
        this.name = name;
        this.services = services;
        this.entries = entries;
        this.queries = queries;
        this.node = node;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public double random() {
        return ThreadLocalRandom.current().nextDouble();
    }

    private Optional<Catalog> catalog() {
        return services.catalog().current(Rights.ALL);
    }

    /// Any thread can call this method.
    @Override
    public Optional<List<Instance>> instances(String restarts) {
        return catalog()
                .map(catalog -> select(catalog, restarts).map(this::describe).toList());
    }

    /// Any thread can call this method.
    boolean lacksCheck(String restarts) {
        return catalog().stream()
                .flatMap(catalog -> select(catalog, restarts))
                .anyMatch(each -> each.checks().stream().allMatch(CheckState::isMaintenance));
    }

    private Stream<ServiceInstance> select(Catalog catalog, String restarts) {
        List<ServiceInstance> ofService = own(catalog, restarts).toList();
        return ofService.isEmpty()
                ? services.local().serviceOf(restarts).stream()
                        .flatMap(service -> own(catalog, service))
                        .filter(each -> each.id().equals(restarts))
                : ofService.stream();
    }

    private Stream<ServiceInstance> own(Catalog catalog, String service) {
        return catalog.instances(service).stream()
                .filter(each -> each.member().name().equals(name));
    }

    private Instance describe(ServiceInstance instance) {
        boolean isHealthy = Stream.concat(instance.checks().stream(), instance.member().checks().stream())
                .noneMatch(each -> each.status() == CheckStatus.CRITICAL && !each.isDraining());
        boolean isFailing = false;
        String problem = "";
        long now = System.nanoTime();
        OptionalLong oldest = OptionalLong.of(now);
        for (CheckState check :
                instance.checks().stream().filter(each -> !each.isMaintenance()).toList()) {
            // The catalogue can still lack the latest result, and has the output of an older one.
            Optional<CheckResults.Latest> latest = services.local().results().latest(check.id());
            Optional<CheckState> failure = Stream.concat(
                            latest.map(CheckResults.Latest::state).stream(), Stream.of(check))
                    .filter(each -> each.status() == CheckStatus.CRITICAL)
                    .findFirst();
            if (failure.isPresent()) {
                String output = failure.get().output();
                isFailing |= !output.equals(HealthNotice.NO_RESULT);
                problem = "the check '" + check.id() + "' is critical" + (output.isEmpty() ? "" : ": " + output);
            }
            OptionalLong began = latest.map(CheckResults.Latest::began).orElse(OptionalLong.empty());
            if (began.isEmpty() || oldest.isPresent() && began.getAsLong() - oldest.getAsLong() < 0) {
                oldest = began;
            }
        }
        return new Instance(
                instance.id(), instance.name().toLowerCase(Locale.ROOT), isHealthy, isFailing, problem, oldest);
    }

    /// The ids of the instances of this member that are in discovery.
    List<String> healthy(String service) {
        return services.catalog().newest().stream()
                .flatMap(catalog -> own(catalog, service))
                .filter(ServiceInstance::isHealthy)
                .map(ServiceInstance::id)
                .toList();
    }

    @Override
    public List<TurnRule.Host> hosts(String service) {
        return catalog().map(catalog -> hosts(catalog, service)).orElse(List.of());
    }

    private List<TurnRule.Host> hosts(Catalog catalog, String service) {
        Map<String, Set<String>> healthy = new TreeMap<>();
        for (ServiceInstance each : catalog.instances(service)) {
            Set<String> ids = healthy.computeIfAbsent(each.member().name(), _ -> new HashSet<>());
            if (each.isHealthy()) {
                ids.add(each.id());
            }
        }
        entries.all()
                .map(MemberEntries.Known::host)
                .filter(host -> !turns(host, service).isEmpty())
                .forEach(host -> healthy.putIfAbsent(host, Set.of()));
        List<TurnRule.Host> hosts = new ArrayList<>();
        // The entry of a removed member can remain for a while.
        healthy.forEach((host, ids) -> catalog.node(host)
                .ifPresent(node -> hosts.add(new TurnRule.Host(host, node.isAbsent(), ids, turns(host, service)))));
        return hosts;
    }

    /// A host can have been a member several times, so its last removal counts.
    @Override
    public boolean isEvicted(String host) {
        return node.subscriptions().logs().removals().values().stream()
                .filter(each -> each.origin().name().equals(host))
                .max(Comparator.comparingLong(Removal::removedMillis))
                .filter(each -> each.reason() == Removal.Reason.EVICTED)
                .isPresent();
    }

    List<Turn> turns(String host) {
        return Optional.ofNullable(entries.of(host).get(""))
                .map(MemberEntries.Known::entry)
                .orElse(List.of());
    }

    private List<Turn> turns(String host, String service) {
        return turns(host).stream()
                .filter(each -> each.service().equals(service) || each.equals(Turn.UNKNOWN))
                .toList();
    }

    /// The members that can have a turn for the service, also absent ones.
    Set<String> members(String service, MemberList members) {
        return hosts(service).stream()
                .map(TurnRule.Host::name)
                .filter(host -> host.equals(name) || members.contains(host))
                .collect(Collectors.toSet());
    }

    @Override
    public void ask(String service, Consumer<Map<String, Optional<TurnRule.Host>>> done) {
        MemberList members = MemberList.of(queries);
        Set<String> hosts = members(service, members).stream()
                .filter(host -> !host.equals(name) && members.canAnswer(host))
                .collect(Collectors.toSet());
        ask(new RestartCodec.Inquiry(hosts, service, false), done);
    }

    /// The callback does not run while the node handles an answer.
    void ask(RestartCodec.Inquiry inquiry, Consumer<Map<String, Optional<TurnRule.Host>>> done) {
        TypedQuestion.ask(
                queries,
                Question.Topic.RESTARTS,
                inquiry.hosts(),
                RestartCodec.encode(inquiry),
                RestartCodec::decodeValue,
                answers -> {
                    Map<String, Optional<TurnRule.Host>> all = new TreeMap<>();
                    for (String each : inquiry.hosts()) {
                        all.put(
                                each,
                                Optional.ofNullable(answers.get(each))
                                        .map(value -> new TurnRule.Host(
                                                each, false, Set.copyOf(value.healthy()), value.turns())));
                    }
                    node.tryPost(() -> done.accept(all));
                });
    }

    @Override
    public void runChecks(String instance) {
        services.local().runChecks(instance);
    }
}
