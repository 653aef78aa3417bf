package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.DoctorReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// One problem of a cluster, see [RumorClient#doctor].
@NullMarked
public final class Finding extends WrappedResult<DoctorReply.Finding> {

    public static final List<String> KINDS = List.of(
            "absent",
            "flapping",
            "lagging",
            "broken_link",
            "disk",
            "clock",
            "capacity",
            "version",
            "duplicate",
            "restore",
            "certificate",
            "secret_file",
            "file",
            "watcher",
            "late_write",
            "deletions",
            "access",
            "consumer",
            "unknown");

    Finding(DoctorReply.Finding content) {
        super(content);
    }

    public Severity severity() {
        return Labels.parse(content.getSeverity(), Severity.UNKNOWN);
    }

    /// One of [#KINDS], or a kind of a later release.
    public String kind() {
        return content.getKind();
    }

    /// The name of the member that needs attention.
    public String member() {
        return content.getMember();
    }

    /// The problem, for people.
    public String message() {
        return content.getMessage();
    }

    /// The solution, for people.
    public String remedy() {
        return content.getRemedy();
    }

    /// In ascending order. An unknown state can hide a critical one, so it ranks above a warning.
    public enum Severity implements Labelled {
        /// Only the status of a report without findings.
        OK,
        WARNING,
        UNKNOWN,
        CRITICAL
    }
}
