package dev.rumor.dns;

import dev.rumor.api.Catalog;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/// Replaces the host names in the answer to one query by their addresses. A CNAME is not enough: glibc does not follow
/// it, and it can name only one host.
final class HostExpansion {

    private static final Set<DnsRecordType> ADDRESS_TYPES =
            Set.of(DnsRecordType.A, DnsRecordType.AAAA, DnsRecordType.ANY);
    private static final int MAX_DEPTH = 3;
    private static final int MAX_AWAITED = 64;

    private final Zone zone;
    private final Catalog catalog;
    private final HostCache hosts;
    private final List<HostCache.Host> awaited = new ArrayList<>();

    /// The answers for names in the own domains. A name that is being followed has a failure, which ends a cycle.
    private final Map<String, ZoneAnswer> followed = new HashMap<>();

    private int depth;
    private boolean isForTarget;

    HostExpansion(Zone zone, Catalog catalog, HostCache hosts) {
        this.zone = zone;
        this.catalog = catalog;
        this.hosts = hosts;
    }

    Catalog catalog() {
        return catalog;
    }

    /// Completes when the query should be answered again. Empty if the answer is final.
    Optional<CompletableFuture<?>> endOfWait(ZoneAnswer answer) {
        if (awaited.isEmpty()) {
            return Optional.empty();
        }
        // Lookups start in order, so the last ones usually end last.
        return Optional.of(CompletableFuture.allOf(awaited.reversed().stream()
                .map(each -> each.endOfWait(isForTarget || answer.isAuthoritative()))
                .filter(each -> !each.isDone())
                .limit(MAX_AWAITED)
                .toArray(CompletableFuture<?>[]::new)));
    }

    /// @param records those with host names come first. If there are any, the addresses can have any type
    ZoneAnswer expand(List<ZoneRecord> records, DnsRecordType type, String domain) {
        if (records.isEmpty() || !records.getFirst().needsAddresses()) {
            return ZoneAnswer.of(records, domain);
        }
        ZoneRecord first = records.getFirst();
        if (!first.isAlias()) {
            return ZoneAnswer.of(records.stream().map(this::withGlue).toList(), domain);
        } else if (records.size() == 1 && Zone.contains(first.host()) && !type.equals(DnsRecordType.CNAME)) {
            ZoneAnswer answer = follow(first.host(), type);
            return answer.isAuthoritative() ? answer.after(first) : answer;
        }
        return ADDRESS_TYPES.contains(type) ? addresses(records, type, domain) : anyAlias(records, domain);
    }

    /// One known host is enough, even with another type of address: nginx discards the A records if AAAA fails.
    private ZoneAnswer addresses(List<ZoneRecord> records, DnsRecordType type, String domain) {
        Set<ZoneRecord> found = new LinkedHashSet<>();
        boolean hasHost = false;
        boolean isCertain = true;
        for (ZoneRecord each : records) {
            ZoneAnswer answer = each.isAlias() ? resolve(each.host(), type, false) : ZoneAnswer.of(List.of(each), "");
            hasHost |= answer.code().equals(DnsResponseCode.NOERROR) && !answer.isAlias();
            isCertain &= answer.isAuthoritative();
            found.addAll(answer.records());
        }
        if (hasHost) {
            return ZoneAnswer.of(addressesIn(found, type), domain);
        }
        // The resolver of the client can know a name that does not exist on this host.
        return isCertain ? anyAlias(records, domain) : ZoneAnswer.UNKNOWN;
    }

    private static List<ZoneRecord> addressesIn(Collection<ZoneRecord> records, DnsRecordType type) {
        return records.stream()
                .filter(each -> !each.isAlias() && each.matches(type))
                .toList();
    }

    /// A name cannot have both a CNAME and addresses.
    private static ZoneAnswer anyAlias(List<ZoneRecord> records, String domain) {
        ZoneRecord chosen = records.get(ThreadLocalRandom.current().nextInt(records.size()));
        return ZoneAnswer.of(records.getLast().isAlias() ? List.of(chosen) : List.of(), domain);
    }

    private ZoneRecord withGlue(ZoneRecord srv) {
        return srv.needsAddresses()
                ? srv.withGlue(
                        addressesIn(resolve(srv.host(), DnsRecordType.ANY, true).records(), DnsRecordType.ANY))
                : srv;
    }

    private ZoneAnswer resolve(String name, DnsRecordType type, boolean isTarget) {
        if (Zone.contains(name)) {
            return follow(name, type);
        }
        HostCache.Host host = hosts.use(name, catalog.self().address());
        if (isTarget) {
            host.markAsTarget();
        }
        if (!host.isRecent()) {
            awaited.add(host);
        }
        HostCache.Known known = host.known();
        if (known.addresses().isEmpty()) {
            return known.isCertain() ? ZoneAnswer.nothing(false, "") : ZoneAnswer.UNKNOWN;
        }
        return ZoneAnswer.of(known.addresses(), "");
    }

    private ZoneAnswer follow(String name, DnsRecordType type) {
        ZoneAnswer answer = depth == MAX_DEPTH ? ZoneAnswer.UNKNOWN : followed.putIfAbsent(name, ZoneAnswer.UNKNOWN);
        if (answer == null) {
            depth++;
            answer = zone.lookUp(this, name + ".", type);
            depth--;
            followed.put(name, answer);
        }
        return answer;
    }

    /// Answers for a name of another domain, because some clients ignore the additional section and ask for the target
    /// of an SRV record. Such a query starts no lookup.
    ZoneAnswer target(String name, DnsRecordType type) {
        HostCache.Host host = hosts.target(name).orElse(null);
        if (host == null || !ADDRESS_TYPES.contains(type)) {
            return ZoneAnswer.UNKNOWN;
        } else if (!host.tryToShare()) {
            isForTarget = true;
            awaited.add(host);
            return ZoneAnswer.UNKNOWN;
        }
        List<ZoneRecord> addresses = host.known().addresses();
        return addresses.isEmpty() ? ZoneAnswer.UNKNOWN : ZoneAnswer.of(addressesIn(addresses, type), "");
    }
}
