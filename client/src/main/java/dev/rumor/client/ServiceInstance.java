package dev.rumor.client;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// An instance of a service in the catalogue.
///
/// @param definition without the definitions of its checks, which only its own member knows
/// @param checks the checks of the instance; see also [CatalogMember#checks]
/// @param status the worst status of the checks of the instance and its member. Critical if the member is absent,
///     except for [#isPresumedHealthy]
/// @param written when the definition or a check of the instance has last changed
@NullMarked
public record ServiceInstance(
        CatalogMember member,
        ServiceDefinition definition,
        List<CheckState> checks,
        CheckStatus status,
        Instant written) {

    /// The name of the service.
    public String name() {
        return definition.name();
    }

    public String id() {
        return definition.id();
    }

    /// The address of the instance, or else the address of its member.
    public String address() {
        return definition.address().isEmpty() ? member.address() : definition.address();
    }

    public int port() {
        return definition.port();
    }

    /// Whether clients should use this instance: it is passing, or has a warning.
    public boolean isHealthy() {
        return status != CheckStatus.CRITICAL;
    }

    /// Whether an isolated node reports the last known status, because the service has no other healthy instance.
    public boolean isPresumedHealthy() {
        return member.isAbsent() && isHealthy();
    }
}
