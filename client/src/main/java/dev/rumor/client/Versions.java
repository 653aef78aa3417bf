package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.VersionsReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The versions of a node and of its cluster.
@NullMarked
public final class Versions extends WrappedResult<VersionsReply> {

    Versions(VersionsReply content) {
        super(content);
    }

    /// The version of Rumor that the node runs, for example `0.8.0`.
    public String daemon() {
        return content.getDaemon();
    }

    /// The release whose features the cluster can use, for example `0.7`. It rises when all members allow this, and
    /// never falls.
    public String cluster() {
        return content.getCluster();
    }

    /// The names of the members that keep the cluster version below that of the newest member, because they run an
    /// older release or have the setting `max-cluster-version`.
    public List<String> heldBackBy() {
        return content.getHeldBackByList();
    }
}
