package dev.rumor.client;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A member in the catalogue of services, or an [external node][#isExternal].
///
/// @param address the IP address or host name of the member, without port and brackets
/// @param port the port for other members
/// @param version the version of Rumor that the member runs
/// @param tags sorted by name
/// @param checks the checks of the member itself, which apply to all its instances
/// @param written when the tags or checks have last changed, or else when the member has joined
@NullMarked
public record CatalogMember(
        String name,
        String origin,
        String address,
        int port,
        String version,
        Map<String, String> tags,
        boolean isAbsent,
        List<CheckState> checks,
        Instant written) {

    /// Whether this is a host without a daemon. It has no origin, port or version, and is never absent. Its tags are
    /// its metadata, and its checks have the status that a client has stated.
    public boolean isExternal() {
        return origin.isEmpty();
    }

    /// The value of the tag `zone`; empty if the member has none.
    public String zone() {
        return tags.getOrDefault("zone", "");
    }
}
