package dev.rumor.dns;

import dev.rumor.api.Catalog;
import dev.rumor.api.ServiceNames;
import dev.rumor.api.ServiceNames.Reading;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceInstance;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Looks up names of the form `SUBJECT.KIND[.DATACENTER].DOMAIN` in the catalogue. Not thread-safe.
final class Zone {

    private static final Set<String> DOMAINS = Set.of("rumor", "consul");
    private static final Set<String> KINDS = Set.of("service", "node", "addr");
    private static final Pattern HEX_ADDRESS = Pattern.compile("[0-9a-f]{8}|[0-9a-f]{32}");

    private record Lookup(HostExpansion hosts, DnsRecordType type, String domain) {

        Catalog catalog() {
            return hosts.catalog();
        }

        ZoneAnswer matching(Stream<ZoneRecord> records) {
            return hosts.expand(
                    records.filter(each -> each.isAlias() || each.matches(type)).toList(), type, domain);
        }

        /// A preference never makes an answer empty, so it applies to each tag and each type separately.
        ZoneAnswer instances(ServiceRecords records, String tag) {
            ZoneAnswer preferred = hosts.expand(records.select(tag, type, domain, true), type, domain);
            if (!preferred.records().isEmpty() && !preferred.isAlias()) {
                return preferred;
            }
            ZoneAnswer all = hosts.expand(records.select(tag, type, domain, false), type, domain);
            return all.isAlias() && preferred.isAlias() ? preferred : all;
        }
    }

    private final String datacenter;
    private final Predicate<ServiceInstance> isPreferred;
    private final ReverseZone reverse;

    /// @param isPreferred answers contain only these instances, unless none of them matches the query. The result must
    ///     depend on nothing but the instance, because a service keeps its records
    Zone(String datacenter, Predicate<ServiceInstance> isPreferred) {
        this.datacenter = datacenter;
        this.isPreferred = isPreferred;
        this.reverse = new ReverseZone(datacenter);
    }

    /// @param name in lower case, with the final dot
    ZoneAnswer lookUp(HostExpansion hosts, String name, DnsRecordType type) {
        if (name.endsWith(".in-addr.arpa.") || name.endsWith(".ip6.arpa.")) {
            return reverse.lookUp(hosts.catalog(), name, type);
        }
        String host = withoutLastLabel(name);
        String domain = lastLabel(host);
        return DOMAINS.contains(domain)
                ? inDomain(new Lookup(hosts, type, domain), withoutLastLabel(host))
                : hosts.target(host, type);
    }

    /// Whether a host name is in the own domains. A host can also have the name "consul" or "rumor".
    static boolean contains(String host) {
        return !DOMAINS.contains(host) && DOMAINS.contains(lastLabel(host));
    }

    private ZoneAnswer inDomain(Lookup lookup, String name) {
        if (name.isEmpty()) {
            Optional<ZoneRecord> server = ZoneRecord.pointer(DnsRecordType.NS, "ns." + lookup.domain());
            return lookup.matching(Stream.concat(Stream.of(ZoneRecord.soa(lookup.domain())), server.stream()));
        } else if (name.equals("ns")) {
            return lookup.matching(ZoneRecord.host(lookup.catalog().self().address()).stream());
        }
        String local = lastLabel(name).equals(datacenter) ? withoutLastLabel(name) : name;
        String kind = lastLabel(local);
        String subject = withoutLastLabel(local);
        if (local.isEmpty() || KINDS.contains(local)) {
            return ZoneAnswer.nothing(true, lookup.domain());
        }
        return switch (kind) {
            case "service" -> service(lookup, subject);
            case "node" -> node(lookup, subject);
            case "addr" ->
                HEX_ADDRESS.matcher(subject).matches()
                        ? lookup.matching(
                                Stream.of(ZoneRecord.address(HexFormat.of().parseHex(subject))))
                        : ZoneAnswer.nothing(false, lookup.domain());
            default -> {
                if (KINDS.contains(lastLabel(subject))) {
                    yield ZoneAnswer.UNKNOWN; // another datacenter
                }
                // Consul also accepts _NAME._TAG without "service".
                yield kind.startsWith("_") ? service(lookup, local) : ZoneAnswer.nothing(false, lookup.domain());
            }
        };
    }

    private static ZoneAnswer node(Lookup lookup, String name) {
        Optional<CatalogMember> member = lookup.catalog().node(name);
        if (member.isPresent()) {
            return lookup.matching(ZoneRecord.host(member.get().address()).stream());
        }
        boolean hasChildren = lookup.catalog().nodes().stream().anyMatch(each -> isBelow(each.name(), name));
        return ZoneAnswer.nothing(hasChildren, lookup.domain());
    }

    private ServiceRecords records(Reading reading) {
        return reading.service().cached(this, each -> new ServiceRecords(each, datacenter, isPreferred));
    }

    private ZoneAnswer service(Lookup lookup, String subject) {
        List<Reading> readings = ServiceNames.readings(lookup.catalog(), subject);
        Optional<Reading> chosen = ServiceNames.choose(readings);
        if (chosen.isPresent()) {
            ServiceRecords records = records(chosen.get());
            if (records.hasInstance(chosen.get().tag())) {
                return lookup.instances(records, chosen.get().tag());
            }
        }
        // _TAG is the parent of _NAME._TAG.
        boolean hasChildren = subject.startsWith("_") && !subject.contains("._");
        for (Reading reading : readings) {
            hasChildren |= records(reading).tags().anyMatch(each -> isBelow(each, reading.tag()));
        }
        int tag = subject.indexOf("._");
        String parent = tag < 0 ? subject : subject.substring(0, tag);
        hasChildren |= lookup.catalog().services().stream()
                .anyMatch(
                        each -> isBelow(each.name(), parent) && !each.healthy().isEmpty());
        return ZoneAnswer.nothing(hasChildren, lookup.domain());
    }

    private static boolean isBelow(String name, String parent) {
        int start = name.length() - parent.length();
        return start > 0
                && name.charAt(start - 1) == '.'
                && name.regionMatches(true, start, parent, 0, parent.length());
    }

    private static String lastLabel(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static String withoutLastLabel(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }
}
