package dev.rumor.client;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// An instance of a service in the catalogue.
@NullMarked
public final class ServiceInstance extends ResultValue {

    private final CatalogMember member;
    private final ServiceDefinition definition;
    private final List<CheckState> checks;
    private final CheckStatus status;
    private final Instant written;

    ServiceInstance(
            CatalogMember member,
            ServiceDefinition definition,
            List<CheckState> checks,
            CheckStatus status,
            Instant written) {
        this.member = member;
        this.definition = definition;
        this.checks = checks;
        this.status = status;
        this.written = written;
    }

    public CatalogMember member() {
        return member;
    }

    /// Without the definitions of its checks, which only its own member knows.
    public ServiceDefinition definition() {
        return definition;
    }

    /// The checks of the instance; see also [CatalogMember#checks].
    public List<CheckState> checks() {
        return checks;
    }

    /// The worst status of the checks of the instance and its member. Critical if the member is absent, except for
    /// [#isPresumedHealthy].
    public CheckStatus status() {
        return status;
    }

    /// When the definition or a check of the instance has last changed.
    public Instant written() {
        return written;
    }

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

    @Override
    List<Object> content() {
        return List.of(member, definition, checks, status, written);
    }
}
