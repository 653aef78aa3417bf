package dev.rumor.dns;

import dev.rumor.api.Catalog;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The PTR records of the members, and of the instances at other addresses. Not thread-safe.
final class ReverseZone {

    private static final Pattern IPV4 = Pattern.compile("((?:[0-9]{1,3}\\.){4})in-addr\\.arpa\\.");
    private static final Pattern IPV6 = Pattern.compile("((?:[0-9a-f]\\.){32})ip6\\.arpa\\.");

    private final String suffix;
    private final Map<ZoneRecord, Set<String>> members = new HashMap<>();
    private final Map<ZoneRecord, Set<String>> services = new HashMap<>();
    private long revision = Long.MIN_VALUE;

    ReverseZone(String datacenter) {
        this.suffix = "." + datacenter + ".consul";
    }

    /// An unknown address gets SERVFAIL, because another server may know it.
    ZoneAnswer lookUp(Catalog catalog, String name, DnsRecordType type) {
        List<ZoneRecord> records = address(name).stream()
                .flatMap(address -> names(catalog, address).stream())
                .flatMap(each -> ZoneRecord.pointer(DnsRecordType.PTR, each + suffix).stream())
                .toList();
        return records.isEmpty()
                ? ZoneAnswer.UNKNOWN
                : ZoneAnswer.of(records.getFirst().matches(type) ? records : List.of(), "");
    }

    private static Optional<ZoneRecord> address(String name) {
        Matcher ipv4 = IPV4.matcher(name);
        if (ipv4.matches()) {
            return ZoneRecord.host(reverse(ipv4.group(1), ".")).filter(each -> !each.isAlias());
        }
        Matcher ipv6 = IPV6.matcher(name);
        return ipv6.matches()
                ? Optional.of(ZoneRecord.address(HexFormat.of().parseHex(reverse(ipv6.group(1), ""))))
                : Optional.empty();
    }

    private static String reverse(String labels, String separator) {
        return String.join(separator, List.of(labels.split("\\.")).reversed());
    }

    private Set<String> names(Catalog catalog, ZoneRecord address) {
        if (revision != catalog.revision()) {
            members.clear();
            services.clear();
            catalog.nodes().forEach(each -> add(members, each.address(), each.name() + ".node"));
            for (Catalog.Service service : catalog.services()) {
                String name = service.name() + ".service";
                service.instances().forEach(each -> add(services, each.address(), name));
            }
            revision = catalog.revision();
        }
        return members.getOrDefault(address, services.getOrDefault(address, Set.of()));
    }

    private static void add(Map<ZoneRecord, Set<String>> index, String host, String name) {
        ZoneRecord.host(host)
                .ifPresent(address ->
                        index.computeIfAbsent(address, _ -> new HashSet<>()).add(name));
    }
}
