package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// An instance of a service in the catalogue.
@NullMarked
public final class ServiceInstance extends WrappedResult<Contents.OfServiceInstance> {

    ServiceInstance(Contents.OfServiceInstance content) {
        super(content);
    }

    public CatalogMember member() {
        return content.member();
    }

    /// Without the definitions of its checks, which only its own member knows.
    public ServiceDefinition definition() {
        return content.definition();
    }

    /// The checks of the instance; see also [CatalogMember#checks].
    public List<CheckState> checks() {
        return content.checks();
    }

    /// The worst status of the checks of the instance and its member. Critical if the member is absent, except for
    /// [#isPresumedHealthy].
    public CheckStatus status() {
        return content.status();
    }

    /// When the definition or a check of the instance has last changed.
    public Instant written() {
        return content.written();
    }

    /// The name of the service.
    public String name() {
        return content.definition().name();
    }

    public String id() {
        return content.definition().id();
    }

    /// The address of the instance, or else the address of its member.
    public String address() {
        return content.definition().address().isEmpty()
                ? content.member().address()
                : content.definition().address();
    }

    public int port() {
        return content.definition().port();
    }

    /// Whether clients should use this instance: it is passing, or has a warning.
    public boolean isHealthy() {
        return content.status() != CheckStatus.CRITICAL;
    }

    /// Whether an isolated node reports the last known status, because the service has no other healthy instance.
    public boolean isPresumedHealthy() {
        return content.member().isAbsent() && isHealthy();
    }
}
