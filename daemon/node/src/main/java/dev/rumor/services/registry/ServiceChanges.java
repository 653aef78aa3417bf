package dev.rumor.services.registry;

import dev.rumor.api.ChangeLog;
import dev.rumor.client.CheckState;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.wire.entries.Registration;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the changes of instances, of the definitions of checks, and of maintenance. It omits the target of a check,
/// which can contain a secret.
///
/// @param node the name of an external node; empty for this member
public record ServiceChanges(ChangeLog log, String node) {

    /// The removal of an instance implies that of its checks.
    public static void compare(Optional<Registration> before, Optional<Registration> after, ChangeLog log) {
        ServiceChanges changes = new ServiceChanges(log, "");
        changes.service(before.map(Registration::service), after.map(Registration::service));
        after.ifPresent(now -> changes.checks(before.orElse(Registration.PLAIN_MEMBER), now));
    }

    private void checks(Registration before, Registration after) {
        Stream.concat(before.states().stream(), after.states().stream())
                .filter(each -> !definition(before, each.id()).equals(definition(after, each.id())))
                .forEach(each -> after.check(each.id())
                        .ifPresentOrElse(now -> check(now.state(), true), () -> check(each, false)));
    }

    /// Maintenance has only its reason.
    private static Optional<Object> definition(Registration owner, String checkId) {
        return owner.check(checkId)
                .map(check -> check.definition() == null ? check.state().notes() : check.definition());
    }

    public void service(Optional<ServiceDefinition> before, Optional<ServiceDefinition> after) {
        if (!before.equals(after)) {
            ServiceDefinition service = after.or(() -> before).orElseThrow();
            log.add(
                    after.isPresent() ? "register-service" : "deregister-service",
                    "node",
                    node,
                    "service",
                    service.name(),
                    "instance",
                    service.id(),
                    "address",
                    service.address(),
                    "port",
                    String.valueOf(service.port()));
        }
    }

    public void check(CheckState check, boolean exists) {
        if (!check.isMaintenance()) {
            String action = exists ? "register-check" : "deregister-check";
            log.add(action, "node", node, "instance", check.serviceId(), "check", check.id());
        } else if (exists) {
            log.add("start-maintenance", "instance", check.serviceId(), "reason", check.notes());
        } else {
            log.add("end-maintenance", "instance", check.serviceId());
        }
    }
}
