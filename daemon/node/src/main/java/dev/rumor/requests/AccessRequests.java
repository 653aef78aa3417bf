package dev.rumor.requests;

import dev.rumor.access.ClusterAccess;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.client.AccessResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.AccessList;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.security.Rights;
import dev.rumor.host.NodeState;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.questions.AccessCodec;
import java.util.List;

/// The requests of one client that list or change the access to the cluster.
record AccessRequests(NodeRequests parts, Principal client) {

    void list(String name, Answer<AccessList> answer) {
        NodeSecurity security = requireAdmin();
        answer.runOnLoop(() -> {
            NodeState state = parts.node().view().state();
            requireReady(security);
            // A long list would delay the event loop.
            Thread.startVirtualThread(() -> answer.run(_ -> {
                List<String> ids = security.clusterIds();
                answer.succeeded(new AccessList(
                        state.settings().cluster(),
                        ids,
                        client.rights().name(),
                        security.clients().rows(name, ids)));
            }));
        });
    }

    void change(List<AccessStatement> statements, String revokedName, Answer<AccessResult> answer) {
        NodeSecurity security = requireAdmin();
        ClusterAccess access = parts.access().orElseThrow();
        answer.runOnLoop(() -> {
            requireReady(security);
            statements.stream()
                    .filter(each -> each.revokesNode()
                            && security.clients().revocation(each.subject()).isEmpty())
                    .forEach(each -> checkNode(each, security));
            access.submit(new AccessCodec.Submission(statements, revokedName), answer::succeeded);
        });
    }

    /// Checks a new revocation. A new signature of an old one must always be possible.
    private static void checkNode(AccessStatement revocation, NodeSecurity security) {
        String name = revocation.name();
        if (!security.hasAuthority()) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "this cluster has a secret, so " + name
                            + " needs no certificate; replace the secret, and then evict it");
        } else if (revocation.subject().equals(AccessStatement.subjectOf(security.httpsCertificate()))) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "this node itself uses the key of this certificate; use --node with a member that has another key");
        }
    }

    private NodeSecurity requireAdmin() {
        Checks.allow(client.rights().denial(Rights.Action.ADMIN, ""));
        NodeSecurity security = parts.security();
        if (security == null) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "this node runs without security, so it has no tokens;"
                            + " start it with --secret-file and --access-file");
        }
        return security;
    }

    private static void requireReady(NodeSecurity security) {
        if (security.awaitsGrants()) {
            throw new NodeException(ErrorCode.NOT_READY, Handshake.NOT_READY);
        }
    }
}
