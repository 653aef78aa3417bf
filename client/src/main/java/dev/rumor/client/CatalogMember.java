package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A member in the catalogue of services, or an [external node][#isExternal].
@NullMarked
public final class CatalogMember extends WrappedResult<Contents.OfCatalogMember> {

    CatalogMember(Contents.OfCatalogMember content) {
        super(content);
    }

    public String name() {
        return content.name();
    }

    public String origin() {
        return content.origin();
    }

    /// The IP address or host name of the member, without port and brackets.
    public String address() {
        return content.address();
    }

    /// The port for other members.
    public int port() {
        return content.port();
    }

    /// The version of Rumor that the member runs.
    public String version() {
        return content.version();
    }

    /// Sorted by name.
    public Map<String, String> tags() {
        return content.tags();
    }

    public boolean isAbsent() {
        return content.isAbsent();
    }

    /// The checks of the member itself, which apply to all its instances.
    public List<CheckState> checks() {
        return content.checks();
    }

    /// When the tags or checks have last changed, or else when the member has joined.
    public Instant written() {
        return content.written();
    }

    /// Whether this is a host without a daemon. It has no origin, port or version, and is never absent. Its tags are
    /// its metadata, and its checks have the status that a client has stated.
    public boolean isExternal() {
        return content.origin().isEmpty();
    }

    /// The value of the tag `zone`; empty if the member has none.
    public String zone() {
        return content.tags().getOrDefault("zone", "");
    }
}
