package dev.rumor.doctor;

import dev.rumor.access.ClusterAccess;
import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Encoding;
import dev.rumor.security.KnownClients;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.questions.DoctorCodec.AccessState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The findings about the grants and revocations of one member.
final class AccessFindings {

    static final String KIND = "access";

    private static final String UNSAVED = "it cannot save the grants and revocations";
    private static final double NEARLY_FULL = 0.8;

    private AccessFindings() {}

    /// Empty for a member without an access file, which serves no clients of the cluster.
    static Optional<AccessState> state(ClusterAccess access) {
        KnownClients clients = access.clients();
        Map<String, Boolean> writers = clients.writers();
        String hash = Encoding.text(Encoding.hash("writers", Encoding.utf8(writers.toString())));
        return clients.hasFile()
                ? Optional.of(new AccessState(access.commonHash(), hash, Optional.of(writers)))
                : Optional.empty();
    }

    static List<Finding> of(String member, ClusterAccess access, Instant now) {
        KnownClients clients = access.clients();
        List<String> orphaned = new ArrayList<>();
        List<String> expiring = new ArrayList<>();
        for (AccessStatement each : clients.statements()) {
            if (!clients.isByAdmins(each)) {
                orphaned.add(each.name());
            } else if (each.expires()
                    .filter(end -> end.isAfter(now) && NodeSecurity.endsSoon(each.time(), end, now))
                    .isPresent()) {
                expiring.add(each.name());
            }
        }
        List<Finding> findings = new ArrayList<>();
        if (!orphaned.isEmpty()) {
            findings.add(warning(
                    member,
                    "the signer of the statements about " + ClusterFindings.names(orphaned)
                            + " is no longer an admin, so its grants do not count,"
                            + " and new members miss its revocations",
                    "correct the access file, or run 'rumor access sign' with this member as --node"));
        }
        if (!expiring.isEmpty()) {
            findings.add(warning(
                    member,
                    "the access of " + ClusterFindings.names(expiring) + " expires soon",
                    "extend it with 'rumor access change NAME --expires DURATION', or revoke it"));
        }
        if (access.usage() >= NEARLY_FULL) {
            findings.add(warning(
                    member,
                    "the grants and revocations use " + (int) (access.usage() * 100) + " % of their limit",
                    "give short-lived tokens an expiry instead of revoking them"));
        }
        if (access.cannotSave()) {
            findings.add(warning(member, UNSAVED, "repair its disk before it restarts"));
        }
        return findings;
    }

    static Finding warning(String member, String message, String remedy) {
        return DiagnosisResults.finding(Finding.Severity.WARNING, KIND, member, message, remedy);
    }

    /// Whether all members usually have this finding, so that a report needs it only once.
    static boolean isShared(Finding finding) {
        return finding.kind().equals(KIND) && !finding.message().equals(UNSAVED);
    }
}
