package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A member of the cluster, as seen by one node.
@NullMarked
public final class Member extends WrappedResult<dev.rumor.proto.client.v2.Member> {

    Member(dev.rumor.proto.client.v2.Member content) {
        super(content);
    }

    public String name() {
        return content.getName();
    }

    /// `joining` (the member does not have all records yet) or `active`.
    public String state() {
        return content.getState();
    }

    /// `self`, `connected`, `indirect` (connected to other members), or `absent` (not reachable by any member).
    public String reachability() {
        return content.getReachability();
    }

    /// Whether the member loses its records when it stops.
    public boolean ephemeral() {
        return content.getEphemeral();
    }

    /// When the member joined the cluster.
    public Instant joined() {
        return Instant.ofEpochMilli(content.getJoinedMs());
    }

    /// The addresses that other members connect to, each as `host:port`.
    public List<String> addresses() {
        return content.getAddressesList();
    }

    /// The version of Rumor that the member runs.
    public String version() {
        return content.getVersion();
    }
}
