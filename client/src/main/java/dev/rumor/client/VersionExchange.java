package dev.rumor.client;

import dev.rumor.client.wire.RequestLimits;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.VersionsReply;
import dev.rumor.proto.client.v2.VersionsRequest;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The request with which each connection begins, and the answers of all releases. The client does not wait for the
/// answer before it sends further requests, but checks it before it believes any other reply.
@NullMarked
final class VersionExchange {

    /// The release of this client.
    static final String RELEASE = "0.8";

    /// No other request of a connection has this id.
    static final long FIRST_REQUEST = -1;

    /// Releases 0.1 and 0.2 both refuse the request. They differ only in the text of this failure.
    private static final String FAILURE_OF_0_1 = "this daemon knows broadcast, read, members, status, holders";

    private VersionExchange() {}

    static ClientRequest.Builder request() {
        return ClientRequest.newBuilder()
                .setVersions(VersionsRequest.newBuilder().setClient(RELEASE));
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

    /// @throws RumorException if this client would misread the replies of the daemon
    static void check(Address daemon, ClientReply reply) {
        if (reply.getFailure().getText().startsWith(FAILURE_OF_0_1)) {
            throw RumorException.failed(daemon + " runs Rumor 0.1, which this client of release " + RELEASE
                    + " cannot use; upgrade the daemon. It may have stored records that this client has broadcast");
        }
    }

    /// Runs a request that a daemon of release 0.2 does not know, and explains its refusal.
    static <T> T requiring(String feature, Address daemon, Supplier<T> request) {
        try {
            return request.get();
        } catch (RumorException e) {
            // A temporary refusal concerns the cluster version, and already names the members to upgrade.
            if (e.code() != ErrorCode.NEEDS_UPGRADE || e.isTemporary()) {
                throw e;
            }
            throw lacks(feature, daemon);
        }
    }

    /// The failure is temporary, so that a reader tries the next node.
    static RumorException lacks(String feature, Address daemon) {
        String message = daemon + " runs a release of Rumor without " + feature + "; upgrade it to " + RELEASE;
        return RumorException.refused(ErrorCode.NEEDS_UPGRADE, message, 0, true);
    }

    static RumorException lacksKeys(Address daemon, VersionsReply reply) {
        String problem = "cannot trust the key of an origin: " + daemon;
        return reply.hasSignsRecords()
                ? RumorException.failed(problem + " runs without security, so no record has a signature; give the "
                        + "cluster a secret, or trust a name")
                : RumorException.refused(
                        ErrorCode.NEEDS_UPGRADE,
                        problem + " runs a release of Rumor that knows only names; upgrade the daemon",
                        0,
                        true);
    }

    /// @param version empty for release 0.2
    static boolean isBeforeRelease06(String version) {
        return version.isEmpty() || version.matches("0\\.[0-5]\\..*");
    }

    static boolean isBeforeRelease07(String version) {
        return isBeforeRelease06(version) || version.startsWith("0.6.");
    }

    /// @throws RumorException if the daemon does not know jobs. It is temporary, so that a watch tries the next node
    static LocalHost host(Address daemon, VersionsReply reply) {
        if (!reply.hasHost()) {
            String message = daemon + " runs a release of Rumor without jobs; upgrade the daemon";
            throw RumorException.refused(ErrorCode.NEEDS_UPGRADE, message, 0, true);
        }
        return new LocalHost(reply.getHost().getName(), reply.getHost().getTagsMap());
    }

    /// @param members needed only for a daemon of release 0.2
    static Versions versions(ClientReply reply, Supplier<List<Member>> members) {
        if (reply.getFailure().getCode() != Failure.Code.CODE_UNSUPPORTED) {
            return StatusMessages.fromProtobuf(Connection.checkReply(reply, ClientReply.AnsweredCase.VERSIONS)
                    .getVersions());
        }
        List<Member> all = members.get();
        boolean hasNewerMember = !all.stream().allMatch(VersionExchange::runsRelease02);
        List<String> heldBackBy = all.stream()
                .filter(each ->
                        hasNewerMember && (runsRelease02(each) || each.version().endsWith("(held at 0.2)")))
                .map(Member::name)
                .toList();
        return new Versions("0.2.0", "0.2", heldBackBy);
    }

    /// Release 0.2 calls itself 0.1.0.
    private static boolean runsRelease02(Member member) {
        return member.version().equals("0.1.0");
    }
}
