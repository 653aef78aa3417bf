package dev.rumor.dns;

import dev.rumor.api.Catalog;
import dev.rumor.api.ServiceTags;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import io.netty.handler.codec.dns.DnsRecordType;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The records of the healthy instances of a service. Each list is computed for its first query. Not thread-safe.
final class ServiceRecords {

    private record Selection(String tag, DnsRecordType type, String domain, boolean onlyPreferred) {}

    private static final Set<DnsRecordType> TYPES =
            Set.of(DnsRecordType.A, DnsRecordType.AAAA, DnsRecordType.ANY, DnsRecordType.CNAME, DnsRecordType.SRV);
    private static final int MAX_CACHED = 128;
    private static final int MAX_CACHED_RECORDS = 20_000;

    private final String datacenter;
    private final Predicate<ServiceInstance> isPreferred;

    private final List<ServiceInstance> healthy;
    private final ServiceTags tags;

    private final Map<Selection, List<ZoneRecord>> cache = new HashMap<>();
    private int cachedRecords;

    ServiceRecords(Catalog.Service service, String datacenter, Predicate<ServiceInstance> isPreferred) {
        this.datacenter = datacenter;
        this.isPreferred = isPreferred;
        this.healthy = service.healthy();
        this.tags = new ServiceTags(healthy);
    }

    ServiceTags tags() {
        return tags;
    }

    /// @param tag in lower case; empty for any instance
    boolean hasInstance(String tag) {
        return tag.isEmpty() ? !healthy.isEmpty() : tags.contains(tag);
    }

    /// The records for [HostExpansion#expand].
    List<ZoneRecord> select(String tag, DnsRecordType type, String domain, boolean onlyPreferred) {
        Selection selection = new Selection(tag, type, domain, onlyPreferred);
        List<ZoneRecord> records = TYPES.contains(type) ? cache.get(selection) : List.of();
        if (records == null) {
            if (cache.size() > MAX_CACHED || cachedRecords > MAX_CACHED_RECORDS) {
                cache.clear();
                cachedRecords = 0;
            }
            records = compute(selection);
            cache.put(selection, records);
            cachedRecords += records.size();
        }
        return records;
    }

    private List<ZoneRecord> compute(Selection selection) {
        boolean isSrv = selection.type().equals(DnsRecordType.SRV);
        String suffix = datacenter + "." + selection.domain();
        List<ZoneRecord> records = healthy.stream()
                .filter(each -> selection.tag().isEmpty() || ServiceTags.has(each, selection.tag()::equals))
                .filter(each -> !selection.onlyPreferred() || isPreferred.test(each))
                .flatMap(each ->
                        host(each, selection.type()).map(host -> isSrv ? srv(each, host, suffix) : host).stream())
                .distinct()
                .sorted(Comparator.comparing(each -> !each.needsAddresses()))
                .toList();
        return records.stream().anyMatch(ZoneRecord::isAlias)
                ? records
                : records.stream()
                        .filter(each -> each.matches(selection.type()))
                        .toList();
    }

    /// As in Consul, two tagged addresses replace the address, and a query for any type prefers IPv6.
    private static Optional<ZoneRecord> host(ServiceInstance instance, DnsRecordType type) {
        return tagged(instance, "lan_ipv6")
                .filter(_ -> !type.equals(DnsRecordType.A))
                .or(() -> tagged(instance, "lan_ipv4").filter(_ -> !type.equals(DnsRecordType.AAAA)))
                .or(() -> ZoneRecord.host(instance.address()));
    }

    private static Optional<ZoneRecord> tagged(ServiceInstance instance, String name) {
        return Optional.ofNullable(instance.definition().taggedAddresses().get(name))
                .flatMap(each -> ZoneRecord.host(each.address()))
                .filter(each -> !each.isAlias() && new BigInteger(each.data().array()).signum() != 0);
    }

    private static ZoneRecord srv(ServiceInstance instance, ZoneRecord host, String suffix) {
        ServiceDefinition definition = instance.definition();
        int weight = instance.status() == CheckStatus.WARNING ? definition.warningWeight() : definition.weight();
        if (host.isAlias()) {
            return ZoneRecord.srv(weight, instance.port(), host.target(), List.of());
        }
        String node = instance.member().name() + ".node." + suffix;
        boolean isAtNode = definition.address().isEmpty()
                && ZoneRecord.host(instance.address()).equals(Optional.of(host));
        String target = isAtNode && ZoneRecord.isName(node)
                ? node
                : HexFormat.of().formatHex(host.data().array()) + ".addr." + suffix;
        return ZoneRecord.srv(weight, instance.port(), target, List.of(host));
    }
}
