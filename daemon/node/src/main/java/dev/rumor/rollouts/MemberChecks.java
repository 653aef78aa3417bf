package dev.rumor.rollouts;

import dev.rumor.api.Catalog;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceInstance;
import dev.rumor.state.rollout.RolloutHost.Checks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Summarises the checks of each member in one revision of the catalogue.
final class MemberChecks {

    private MemberChecks() {}

    /// See [dev.rumor.state.rollout.RolloutHost#checks].
    static Map<String, Checks> byMember(Catalog catalog, List<String> services) {
        Map<String, List<ServiceInstance>> instances = (services.isEmpty()
                        ? catalog.instancesOrAll("").stream()
                        : services.stream().flatMap(service -> catalog.instances(service).stream()))
                .collect(Collectors.groupingBy(each -> each.member().name()));
        Map<String, Checks> all = new HashMap<>();
        for (CatalogMember each : catalog.members()) {
            all.put(each.name(), of(each, instances.getOrDefault(each.name(), List.of()), services.isEmpty()));
        }
        return all;
    }

    private static Checks of(CatalogMember member, List<ServiceInstance> instances, boolean countsMember) {
        List<ServiceInstance> active = instances.stream()
                .filter(each -> !isInMaintenance(each.checks()))
                .toList();
        List<CheckState> checks = new ArrayList<>(countsMember ? member.checks() : List.of());
        active.forEach(each -> checks.addAll(each.checks()));
        checks.removeIf(CheckState::isDraining);
        int passing = (int) checks.stream()
                .filter(each -> each.status() == CheckStatus.PASSING)
                .count();
        boolean isInMaintenance = isInMaintenance(member.checks()) || active.isEmpty() && !instances.isEmpty();
        return new Checks(!instances.isEmpty(), passing, checks.size() - passing, isInMaintenance);
    }

    private static boolean isInMaintenance(List<CheckState> checks) {
        return checks.stream().anyMatch(each -> each.isMaintenance() && !each.isDraining());
    }
}
