package dev.rumor.dns;

import dev.rumor.api.Catalog;
import dev.rumor.api.ServiceNames;
import dev.rumor.api.ServiceNames.Reading;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceInstance;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Looks up names of the form `SUBJECT.KIND[.DATACENTER].DOMAIN` in the catalogue. Not thread-safe.
final class Zone {

    private static final Set<String> DOMAINS = Set.of("rumor", "consul");
    private static final Set<String> KINDS = Set.of("service", "node", "addr");
    private static final Pattern HEX_ADDRESS = Pattern.compile("[0-9a-f]{8}|[0-9a-f]{32}");
    private static final int MAX_ALIASES = 3;

    private record Lookup(Catalog catalog, DnsRecordType type, String domain) {

        ZoneAnswer matching(Stream<ZoneRecord> records) {
            return ZoneAnswer.of(
                    records.filter(each -> each.isAlias() || each.matches(type)).toList(), domain);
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
    ZoneAnswer lookUp(Catalog catalog, String name, DnsRecordType type) {
        return name.endsWith(".arpa.")
                ? reverse.lookUp(catalog, name, type)
                : follow(catalog, withoutLastLabel(name), type, 0);
    }

    /// Chooses one alias, and follows it within the own domains.
    private ZoneAnswer follow(Catalog catalog, String name, DnsRecordType type, int depth) {
        String domain = lastLabel(name);
        if (!DOMAINS.contains(domain) || depth > MAX_ALIASES) {
            return ZoneAnswer.error(DnsResponseCode.SERVFAIL);
        }
        ZoneAnswer answer = inDomain(new Lookup(catalog, type, domain), withoutLastLabel(name));
        List<ZoneRecord> records = answer.records();
        if (records.isEmpty() || !records.getFirst().isAlias()) {
            return answer;
        }
        ZoneRecord alias = records.get(ThreadLocalRandom.current().nextInt(records.size()));
        String target = alias.target().toLowerCase(Locale.ROOT);
        // A host can have the name "consul" or "rumor".
        if (alias.matches(type) || DOMAINS.contains(target) || !DOMAINS.contains(lastLabel(target))) {
            return ZoneAnswer.of(List.of(alias), domain);
        }
        ZoneAnswer followed = follow(catalog, target, type, depth + 1);
        return followed.isAuthoritative() ? followed.after(alias) : followed;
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
                    yield ZoneAnswer.error(DnsResponseCode.SERVFAIL); // another datacenter
                }
                // Consul also accepts _NAME._TAG without "service".
                yield kind.startsWith("_") ? service(lookup, local) : ZoneAnswer.nothing(false, lookup.domain());
            }
        };
    }

    private static ZoneAnswer node(Lookup lookup, String name) {
        Optional<CatalogMember> member = lookup.catalog().member(name);
        if (member.isPresent()) {
            return lookup.matching(ZoneRecord.host(member.get().address()).stream());
        }
        boolean hasChildren = lookup.catalog().members().stream().anyMatch(each -> isBelow(each.name(), name));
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
                return ZoneAnswer.of(
                        records.select(chosen.get().tag(), lookup.type(), lookup.domain()), lookup.domain());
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
