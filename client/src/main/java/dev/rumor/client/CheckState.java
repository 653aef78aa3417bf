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

    public boolean isMaintenance() {
        return kind.equals(MAINTENANCE);
    }
}
