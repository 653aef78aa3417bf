package dev.rumor.consul.catalog;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.Contents;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A check with the member and the instance to which it belongs, as Consul lists it.
public record CheckRow(String node, CheckState state, String serviceName, List<String> serviceTags, Instant written) {

    /// Consul orders all its tables by names in lower case.
    static final Comparator<CheckRow> ORDER =
            Comparator.comparing(row -> row.state().id(), String.CASE_INSENSITIVE_ORDER);

    private static final CheckState ALIVE = serfHealth(CheckStatus.PASSING, "Agent alive and reachable");
    private static final CheckState ABSENT = serfHealth(CheckStatus.CRITICAL, "Agent not live or unreachable");
    private static final CheckState PRESUMED =
            serfHealth(CheckStatus.PASSING, "Agent unreachable; this node is isolated and reports the last status");

    private static CheckState serfHealth(CheckStatus status, String output) {
        return new Contents.OfCheckState("serfHealth", "Serf Health Status", "", status, "", output, "").result();
    }

    static Stream<CheckRow> ofMember(CatalogMember member) {
        return ofMember(member, false);
    }

    private static Stream<CheckRow> ofMember(CatalogMember member, boolean isPresumedHealthy) {
        CheckState liveness = member.isAbsent() ? ABSENT : ALIVE;
        Stream<CheckState> serfHealth =
                member.isExternal() ? Stream.empty() : Stream.of(isPresumedHealthy ? PRESUMED : liveness);
        return Stream.concat(serfHealth, member.checks().stream())
                .map(check -> new CheckRow(member.name(), check, "", List.of(), member.written()))
                .sorted(ORDER);
    }

    static Stream<CheckRow> ofInstance(ServiceInstance instance) {
        List<String> tags = instance.definition().tags();
        return instance.checks().stream()
                .map(check -> new CheckRow(instance.member().name(), check, instance.name(), tags, instance.written()))
                .sorted(ORDER);
    }

    /// Traefik computes the health from these checks, so they must agree with [ServiceInstance#status].
    static List<CheckRow> affecting(ServiceInstance instance) {
        return Stream.concat(ofMember(instance.member(), instance.isPresumedHealthy()), ofInstance(instance))
                .toList();
    }

    /// Other results show the same check as critical at the same time.
    boolean isPresumed() {
        return state.equals(PRESUMED);
    }

    String notes() {
        return state.isMaintenance() && state.notes().isEmpty()
                ? "Maintenance mode is enabled for this " + (state.serviceId().isEmpty() ? "node" : "service")
                        + ", but no reason was provided. This is a default message."
                : state.notes();
    }
}
