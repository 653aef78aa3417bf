package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The state of a health check.
@NullMarked
public final class CheckState extends ResultValue {

    /// The kind of the critical check that exists during maintenance.
    public static final String MAINTENANCE = "maintenance";

    /// The id of the check that exists while a job drains an instance consists of this text and the id of the
    /// instance.
    public static final String DRAINING_PREFIX = "_service_restart:";

    private final String id;
    private final String name;
    private final String kind;
    private final CheckStatus status;
    private final String notes;
    private final String output;
    private final String serviceId;

    CheckState(String id, String name, String kind, CheckStatus status, String notes, String output, String serviceId) {
        this.id = id;
        this.name = name;
        this.kind = kind;
        this.status = status;
        this.notes = notes;
        this.output = output;
        this.serviceId = serviceId;
    }

    /// Unique among the checks of a member.
    public String id() {
        return id;
    }

    public String name() {
        return name;
    }

    /// `http`, `tcp`, `ttl`, `grpc`, `script`, `maintenance`, or `stated` on an external node.
    public String kind() {
        return kind;
    }

    public CheckStatus status() {
        return status;
    }

    /// The notes of the definition, or the reason for the maintenance.
    public String notes() {
        return notes;
    }

    /// A short description of the result. The catalogue has the output of the last change of the status.
    public String output() {
        return output;
    }

    /// The id of the instance; empty for a check of the member.
    public String serviceId() {
        return serviceId;
    }

    /// Also true if the check [is draining][#isDraining].
    public boolean isMaintenance() {
        return kind.equals(MAINTENANCE);
    }

    /// Whether a job has taken the instance out of discovery for a restart.
    public boolean isDraining() {
        return isMaintenance() && id.startsWith(DRAINING_PREFIX);
    }

    @Override
    List<Object> content() {
        return List.of(id, name, kind, status, notes, output, serviceId);
    }
}
