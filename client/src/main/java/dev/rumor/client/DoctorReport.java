package dev.rumor.client;

import dev.rumor.client.Finding.Severity;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.DoctorReply;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of [RumorClient#doctor].
@NullMarked
public final class DoctorReport extends WrappedResult<DoctorReply> {

    DoctorReport(DoctorReply content) {
        super(content);
    }

    /// The most severe ones first; empty if the cluster is well.
    public List<Finding> findings() {
        return content.getFindingsList().stream().map(Finding::new).toList();
    }

    /// The number of members that the node knows.
    public int members() {
        return content.getMembers();
    }

    /// The number of members that have answered, including the node.
    public int answered() {
        return content.getAnswered();
    }

    /// The highest severity of the findings.
    public Severity status() {
        return findings().stream()
                .map(Finding::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.OK);
    }
}
