package dev.rumor.dns;

import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.List;
import java.util.stream.Stream;

/// The result of a lookup.
///
/// @param aliases the CNAME records that lead from the question to the owner of the records
/// @param records all matching records, of which a response may contain only some
/// @param domain the domain whose SOA record accompanies a negative answer, or empty
record ZoneAnswer(DnsResponseCode code, List<ZoneRecord> aliases, List<ZoneRecord> records, String domain) {

    static final ZoneAnswer UNKNOWN = error(DnsResponseCode.SERVFAIL);

    static ZoneAnswer error(DnsResponseCode code) {
        return new ZoneAnswer(code, List.of(), List.of(), "");
    }

    /// The name exists, even if the list is empty.
    static ZoneAnswer of(List<ZoneRecord> records, String domain) {
        return new ZoneAnswer(DnsResponseCode.NOERROR, List.of(), records, domain);
    }

    /// @param hasChildren whether longer names exist. NXDOMAIN would deny them too (RFC 8020)
    static ZoneAnswer nothing(boolean hasChildren, String domain) {
        DnsResponseCode code = hasChildren ? DnsResponseCode.NOERROR : DnsResponseCode.NXDOMAIN;
        return new ZoneAnswer(code, List.of(), List.of(), domain);
    }

    ZoneAnswer after(ZoneRecord alias) {
        List<ZoneRecord> chain =
                Stream.concat(Stream.of(alias), aliases.stream()).toList();
        return new ZoneAnswer(code, chain, records, domain);
    }

    /// Whether the answer ends with a CNAME that the client must follow.
    boolean isAlias() {
        return !records.isEmpty() && records.getFirst().isAlias();
    }

    boolean isAuthoritative() {
        return code.equals(DnsResponseCode.NOERROR) || code.equals(DnsResponseCode.NXDOMAIN);
    }
}
