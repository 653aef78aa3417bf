package dev.rumor.doctor;

import static dev.rumor.client.Finding.Severity.WARNING;

import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.text.Quantity;
import dev.rumor.state.cluster.DeletionWarnings;
import dev.rumor.state.deletions.Deletions;
import java.util.ArrayList;
import java.util.List;

/// The findings about forgotten deletions. They name no key, because every client may read them.
final class DeletionFindings {

    private static final String LATE_WRITE = "late_write";
    private static final String DELETIONS = "deletions";

    private DeletionFindings() {}

    static List<Finding> of(String member, DeletionWarnings warnings) {
        List<Finding> findings = new ArrayList<>();
        long late = warnings.recentLateWrites();
        if (late > 0) {
            findings.add(DiagnosisResults.finding(
                    WARNING,
                    LATE_WRITE,
                    member,
                    late == 1
                            ? "1 late write may have restored a deleted key"
                            : Quantity.number(late) + " late writes may have restored deleted keys",
                    "search its log for 'late write', and delete the unwanted keys again"));
        }
        if (warnings.isRecentlyShortened()) {
            long days = warnings.remembered().toDays();
            findings.add(DiagnosisResults.finding(
                    WARNING,
                    DELETIONS,
                    member,
                    "clients have deleted more than " + Quantity.number(Deletions.KEPT)
                            + " keys, so it remembers deletions for " + (days < 2 ? "less than 2" : days)
                            + " days instead of " + DeletionWarnings.EXPECTED.toDays(),
                    "check the keys when a disconnected host returns, and use --ttl for short-lived keys"));
        }
        return findings;
    }

    /// Whether all members usually have this finding, so that a report needs it only once.
    static boolean isShared(Finding finding) {
        return finding.kind().equals(LATE_WRITE) || finding.kind().equals(DELETIONS);
    }
}
