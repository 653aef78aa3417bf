package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import org.jspecify.annotations.NullMarked;

/// The state of a health check.
@NullMarked
public final class CheckState extends WrappedResult<Contents.OfCheckState> {

    /// The kind of the critical check that exists during maintenance.
    public static final String MAINTENANCE = "maintenance";

    /// The id of the check that exists while a job drains an instance consists of this text and the id of the
    /// instance.
    public static final String DRAINING_PREFIX = "_service_restart:";

    CheckState(Contents.OfCheckState content) {
        super(content);
    }

    /// Unique among the checks of a member.
    public String id() {
        return content.id();
    }

    public String name() {
        return content.name();
    }

    /// `http`, `tcp`, `ttl`, `grpc`, `script`, `maintenance`, or `stated` on an external node.
    public String kind() {
        return content.kind();
    }

    public CheckStatus status() {
        return content.status();
    }

    /// The notes of the definition, or the reason for the maintenance.
    public String notes() {
        return content.notes();
    }

    /// A short description of the result. The catalogue has the output of the last change of the status.
    public String output() {
        return content.output();
    }

    /// The id of the instance; empty for a check of the member.
    public String serviceId() {
        return content.serviceId();
    }

    /// Also true if the check [is draining][#isDraining].
    public boolean isMaintenance() {
        return content.kind().equals(MAINTENANCE);
    }

    /// Whether a job has taken the instance out of discovery for a restart.
    public boolean isDraining() {
        return isMaintenance() && content.id().startsWith(DRAINING_PREFIX);
    }
}
