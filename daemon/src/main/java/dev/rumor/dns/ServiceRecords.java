package dev.rumor.dns;

import dev.rumor.api.Catalog;
import dev.rumor.api.ServiceTags;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The records of the healthy instances of a service. Each list is computed for its first query. Not thread-safe.
final class ServiceRecords {

    private record Selection(String tag, DnsRecordType type, String domain) {}

    private static final Set<DnsRecordType> TYPES =
            Set.of(DnsRecordType.A, DnsRecordType.AAAA, DnsRecordType.ANY, DnsRecordType.CNAME, DnsRecordType.SRV);
    private static final int MAX_CACHED = 64;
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

    List<ZoneRecord> select(String tag, DnsRecordType type, String domain) {
        Selection selection = new Selection(tag, type, domain);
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

    /// A preference never makes an answer empty, so it applies to each tag and each type separately.
    private List<ZoneRecord> compute(Selection selection) {
        List<ServiceInstance> instances = healthy.stream()
                .filter(each -> selection.tag().isEmpty() || ServiceTags.has(each, selection.tag()::equals))
                .toList();
        List<ZoneRecord> preferred =
                records(instances.stream().filter(isPreferred).toList(), selection);
        return preferred.isEmpty() ? records(instances, selection) : preferred;
    }

    private List<ZoneRecord> records(List<ServiceInstance> instances, Selection selection) {
        if (selection.type().equals(DnsRecordType.SRV)) {
            String suffix = datacenter + "." + selection.domain();
            return instances.stream()
                    .flatMap(each -> ZoneRecord.host(each.address()).map(host -> srv(each, host, suffix)).stream())
                    .distinct()
                    .toList();
        }
        List<ZoneRecord> hosts = instances.stream()
                .flatMap(each -> ZoneRecord.host(each.address()).stream())
                .distinct()
                .toList();
        // A name cannot have both a CNAME and addresses.
        return hosts.stream().allMatch(ZoneRecord::isAlias)
                ? hosts
                : hosts.stream()
                        .filter(each -> !each.isAlias() && each.matches(selection.type()))
                        .toList();
    }

    private static ZoneRecord srv(ServiceInstance instance, ZoneRecord host, String suffix) {
        ServiceDefinition definition = instance.definition();
        int weight = instance.status() == CheckStatus.WARNING ? definition.warningWeight() : definition.weight();
        if (host.isAlias()) {
            return ZoneRecord.srv(weight, instance.port(), host.target(), null);
        }
        String node = instance.member().name() + ".node." + suffix;
        String target = definition.address().isEmpty() && ZoneRecord.isName(node)
                ? node
                : HexFormat.of().formatHex(host.data().array()) + ".addr." + suffix;
        return ZoneRecord.srv(weight, instance.port(), target, host);
    }
}
