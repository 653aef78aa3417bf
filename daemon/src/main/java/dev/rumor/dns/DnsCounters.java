package dev.rumor.dns;

import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/// The figures of a DNS server. Any thread can read them.
public final class DnsCounters {

    /// The response codes that the server uses, by their names in lower case.
    public static final Map<String, Integer> CODES =
            Map.of("noerror", 0, "formerr", 1, "servfail", 2, "nxdomain", 3, "notimp", 4, "refused", 5, "badvers", 16);

    final AtomicLongArray responses = new AtomicLongArray(Collections.max(CODES.values()) + 1);
    final AtomicLong truncated = new AtomicLong();
    final AtomicLong ignored = new AtomicLong();
    final AtomicLong overloads = new AtomicLong();
    final AtomicLong connections = new AtomicLong();

    DnsCounters() {}

    public long responses(int code) {
        return responses.get(code);
    }

    public long truncated() {
        return truncated.get();
    }

    /// Messages that were no queries.
    public long ignored() {
        return ignored.get();
    }

    /// Queries that were dropped, and connections that were closed, because of a limit.
    public long overloads() {
        return overloads.get();
    }

    public long connections() {
        return connections.get();
    }
}
