package dev.rumor.client;

import dev.rumor.client.Finding.Severity;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of [RumorClient#doctor].
///
/// @param findings the most severe ones first; empty if the cluster is well
/// @param members the number of members that the node knows
/// @param answered the number of members that have answered, including the node
@NullMarked
public record DoctorReport(List<Finding> findings, int members, int answered) {

    public DoctorReport {
        findings = List.copyOf(findings);
    }

    /// The highest severity of the findings.
    public Severity status() {
        return findings.stream()
                .map(Finding::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.OK);
    }
}
