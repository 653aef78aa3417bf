package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// The state of a health check.
///
/// @param id unique among the checks of a member
/// @param kind `http`, `tcp`, `ttl`, `grpc`, `script`, `maintenance`, or `stated` on an external node
/// @param notes the notes of the definition, or the reason for the maintenance
/// @param output a short description of the result. The catalogue has the output of the last change of the status
/// @param serviceId the id of the instance; empty for a check of the member
@NullMarked
public record CheckState(
        String id, String name, String kind, CheckStatus status, String notes, String output, String serviceId) {

    /// The kind of the critical check that exists during maintenance.
    public static final String MAINTENANCE = "maintenance";

    /// The id of the check that exists while a job drains an instance consists of this text and the id of the
    /// instance.
    public static final String DRAINING_PREFIX = "_service_restart:";

    /// Also true if the check [is draining][#isDraining].
    public boolean isMaintenance() {
        return kind.equals(MAINTENANCE);
    }

    /// Whether a job has taken the instance out of discovery for a restart.
    public boolean isDraining() {
        return isMaintenance() && id.startsWith(DRAINING_PREFIX);
    }
}
