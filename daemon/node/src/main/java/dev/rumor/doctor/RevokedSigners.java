package dev.rumor.doctor;

import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.security.KnownClients;
import dev.rumor.wire.entries.JobEntry;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Finds the jobs of one member that trust a revoked token. Its key still makes valid signatures, so its holder needs
/// only some other way to write keys.
@NullMarked
public final class RevokedSigners {

    private RevokedSigners() {}

    public static List<Finding> of(String member, List<JobEntry> jobs, KnownClients clients) {
        return jobs.stream()
                .flatMap(job -> job.signers().orElse(List.of()).stream()
                        .flatMap(key -> clients.revocation(key).stream())
                        .map(revocation -> finding(member, job, revocation)))
                .distinct()
                .toList();
    }

    private static Finding finding(String member, JobEntry job, AccessStatement revocation) {
        return DiagnosisResults.finding(
                Finding.Severity.WARNING,
                WatcherStates.KIND,
                member,
                "the job " + job.name() + " trusts the signer '" + revocation.name() + "', whose token was revoked",
                "sign its keys with another signer, and then remove the key " + revocation.subject()
                        + " from 'signers' in the job");
    }
}
