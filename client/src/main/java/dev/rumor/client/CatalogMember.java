package dev.rumor.client;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A member in the catalogue of services, or an [external node][#isExternal].
@NullMarked
public final class CatalogMember extends ResultValue {

    private final String name;
    private final String origin;
    private final String address;
    private final int port;
    private final String version;
    private final Map<String, String> tags;
    private final boolean isAbsent;
    private final List<CheckState> checks;
    private final Instant written;

    CatalogMember(
            String name,
            String origin,
            String address,
            int port,
            String version,
            Map<String, String> tags,
            boolean isAbsent,
            List<CheckState> checks,
            Instant written) {
        this.name = name;
        this.origin = origin;
        this.address = address;
        this.port = port;
        this.version = version;
        this.tags = tags;
        this.isAbsent = isAbsent;
        this.checks = checks;
        this.written = written;
    }

    public String name() {
        return name;
    }

    public String origin() {
        return origin;
    }

    /// The IP address or host name of the member, without port and brackets.
    public String address() {
        return address;
    }

    /// The port for other members.
    public int port() {
        return port;
    }

    /// The version of Rumor that the member runs.
    public String version() {
        return version;
    }

    /// Sorted by name.
    public Map<String, String> tags() {
        return tags;
    }

    public boolean isAbsent() {
        return isAbsent;
    }

    /// The checks of the member itself, which apply to all its instances.
    public List<CheckState> checks() {
        return checks;
    }

    /// When the tags or checks have last changed, or else when the member has joined.
    public Instant written() {
        return written;
    }

    /// Whether this is a host without a daemon. It has no origin, port or version, and is never absent. Its tags are
    /// its metadata, and its checks have the status that a client has stated.
    public boolean isExternal() {
        return origin.isEmpty();
    }

    /// The value of the tag `zone`; empty if the member has none.
    public String zone() {
        return tags.getOrDefault("zone", "");
    }

    @Override
    List<Object> content() {
        return List.of(name, origin, address, port, version, tags, isAbsent, checks, written);
    }
}
