package dev.rumor.metrics;

import dev.rumor.api.Catalog;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Gauges for services and checks. Their value is NaN while the node is not ready.
@NullMarked
record ServiceMetrics(MeterFactory meters, Supplier<Optional<Catalog>> source) {

    void register() {
        add(
                "services",
                "Services in the cluster.",
                catalog -> catalog.services().size());
        add("isolated", "1 while at least half of the members are absent.", catalog -> catalog.isIsolated() ? 1 : 0);
        for (CheckStatus status : CheckStatus.values()) {
            String[] tags = {"status", status.label()};
            add("service.instances", "Instances of services in the cluster.", each -> instances(each, status), tags);
            add("checks", "Health checks of this member, without maintenance.", each -> checks(each, status), tags);
        }
    }

    private void add(String name, String description, ToDoubleFunction<Catalog> value, String... tags) {
        meters.gauge(
                name,
                "",
                description,
                () -> source.get().map(value::applyAsDouble).orElse(Double.NaN),
                tags);
    }

    private static long instances(Catalog catalog, CheckStatus status) {
        return catalog.services().stream()
                .flatMap(service -> service.instances().stream())
                .filter(instance -> instance.status() == status)
                .count();
    }

    private static long checks(Catalog catalog, CheckStatus status) {
        Stream<CheckState> ofInstances =
                catalog.instancesOf(catalog.self()).stream().flatMap(instance -> instance.checks().stream());
        return Stream.concat(catalog.self().checks().stream(), ofInstances)
                .filter(check -> check.status() == status && !check.isMaintenance())
                .count();
    }
}
