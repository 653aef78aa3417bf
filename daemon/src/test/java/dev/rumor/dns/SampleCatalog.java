package dev.rumor.dns;

import dev.rumor.api.Catalog;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.Contents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.helpers.NOPLogger;

/// A catalogue with all kinds of names and addresses, which a cluster on loopback cannot have.
record SampleCatalog(
        long revision, List<CatalogMember> members, List<Catalog.Service> services, boolean isIsolated, Instant written)
        implements Catalog {

    private record Instances(String name, List<ServiceInstance> instances, Instant written, Map<Object, Object> cache)
            implements Catalog.Service {

        @Override
        public List<ServiceInstance> healthy() {
            return instances.stream().filter(ServiceInstance::isHealthy).toList();
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> T cached(Object key, Function<Catalog.Service, T> compute) {
            return (T) cache.computeIfAbsent(key, _ -> compute.apply(this));
        }
    }

    static Catalog create() {
        CatalogMember n1 = member("n1", "192.0.2.1");
        CatalogMember dotted = member("db.Example.org", "2001:db8::1");
        CatalogMember named = member("named", "host.example.org");
        CatalogMember tooLong = member("x".repeat(64), "192.0.2.64");
        List<ServiceInstance> all = new ArrayList<>(List.of(
                passing(
                        n1,
                        at("web", "").withTags(List.of("Blue", "v1.2", "v1.3")).withWeight(5)),
                instance(n1, at("web", "192.0.2.2").withWeight(5).withWarningWeight(2), CheckStatus.WARNING),
                instance(n1, at("web", "192.0.2.3").withTags(List.of("red")), CheckStatus.CRITICAL),
                instance(n1, at("down", ""), CheckStatus.CRITICAL),
                passing(n1, at("blue.web", "192.0.2.66")),
                passing(n1, at("red.web", "192.0.2.66")),
                passing(n1, at("_web._tcp", "192.0.2.66")),
                passing(n1, at("3.web", "192.0.2.66").withTags(List.of("v1"))),
                passing(n1, at("any", "0.0.0.0")),
                passing(n1, at("any", "::")),
                passing(n1, at("six", "2001:db8::2")),
                passing(dotted, at("api.shop", "")),
                passing(named, at("hosted", "")),
                passing(named, at("mixed", "")),
                passing(n1, at("mixed", "")),
                passing(n1, at("mixed", "192.0.2.1")),
                passing(n1, at("mixed", "no..name")),
                passing(n1, at("local", "localhost")),
                passing(n1, at("alias", "n1.node.consul")),
                passing(n1, at("loop", "loop.service.consul")),
                passing(tooLong, at("long", ""))));
        Map.of("twelve", 12, "large", 500, "huge", 2000)
                .forEach((name, count) -> IntStream.range(0, count)
                        .forEach(k -> all.add(passing(n1, at(name, "127.1." + k / 256 + "." + k % 256)))));
        return of(List.of(n1, dotted, named, tooLong), all);
    }

    /// Knows no name, and makes a query wait for this result.
    static HostCache noHosts() {
        HostCache.Patience endless = new HostCache.Patience(Duration.ofHours(1), Duration.ofHours(1));
        return new HostCache((_, _) -> List.of(), endless, System::nanoTime, NOPLogger.NOP_LOGGER);
    }

    static Catalog of(List<CatalogMember> members, List<ServiceInstance> all) {
        List<Catalog.Service> services = new ArrayList<>();
        all.stream()
                .collect(Collectors.groupingBy(ServiceInstance::name))
                .forEach((name, list) -> services.add(new Instances(name, list, Instant.EPOCH, new HashMap<>())));
        return new SampleCatalog(1, members, services, false, Instant.EPOCH);
    }

    static CatalogMember member(String name, String address) {
        return new Contents.OfCatalogMember(
                        name, name, address, 7400, "0.3.0", Map.of(), false, List.of(), Instant.EPOCH)
                .result();
    }

    static ServiceDefinition at(String name, String address) {
        return ServiceDefinition.of(name, 80).withAddress(address);
    }

    static ServiceInstance passing(CatalogMember member, ServiceDefinition definition) {
        return instance(member, definition, CheckStatus.PASSING);
    }

    private static ServiceInstance instance(CatalogMember member, ServiceDefinition definition, CheckStatus status) {
        return new Contents.OfServiceInstance(member, definition, List.of(), status, Instant.EPOCH).result();
    }

    @Override
    public CatalogMember self() {
        return members.getFirst();
    }

    @Override
    public Optional<CatalogMember> member(String name) {
        return members.stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst();
    }

    @Override
    public Optional<Catalog.Service> service(String name) {
        return services.stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst();
    }
}
