package dev.rumor.client;

import dev.rumor.client.wire.Release;
import dev.rumor.client.wire.RequestLimits;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.VersionsReply;
import dev.rumor.proto.client.v2.VersionsRequest;
import org.jspecify.annotations.NullMarked;

/// The request with which each connection begins. The client checks the answer before it sends a write, and before it
/// believes any other reply.
@NullMarked
final class VersionExchange {

    /// No other request of a connection has this id.
    static final long FIRST_REQUEST = -1;

    private VersionExchange() {}

    static ClientRequest.Builder request() {
        return ClientRequest.newBuilder()
                .setVersions(VersionsRequest.newBuilder().setClient(Release.CURRENT));
    }

    /// The first request also states the author of the connection's writes, and the identity for its reads.
    static ClientRequest firstRequest(ClientIdentity identity) {
        ClientRequest.Builder request = request().setId(FIRST_REQUEST);
        // Java reports "?" for a user without a name, as in many containers.
        String user = System.getProperty("user.name", "?");
        request.getVersionsBuilder()
                .setUser(user.equals("?") ? "" : shorten(user))
                .setName(shorten(identity.name()))
                .setInspecting(identity.isInspecting());
        return request.build();
    }

    private static String shorten(String name) {
        return name.substring(0, Math.min(name.length(), RequestLimits.MAX_USER_CHARACTERS));
    }

    /// An older daemon would ignore the fields that it does not know. Its refusal is temporary, so that a reader tries
    /// the next daemon.
    ///
    /// @throws RumorException if the daemon refuses the connection, or is older than this client
    static VersionsReply check(Address daemon, ClientReply reply) {
        boolean knowsRequest = reply.getFailure().getCode() != Failure.Code.CODE_UNSUPPORTED;
        if (knowsRequest) {
            Connection.checkReply(reply, ClientReply.AnsweredCase.VERSIONS);
        }
        String version = knowsRequest ? reply.getVersions().getDaemon() : "0.2 or older";
        if (Release.isBefore(version, Release.CURRENT)) {
            String message = daemon + " runs Rumor " + version + ", and this client needs " + Release.CURRENT
                    + " or newer; upgrade the daemons before their clients";
            throw RumorException.refused(ErrorCode.NEEDS_UPGRADE, message, 0, true);
        }
        return reply.getVersions();
    }
}
