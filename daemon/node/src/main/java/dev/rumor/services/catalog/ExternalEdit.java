package dev.rumor.services.catalog;

import dev.rumor.api.ChangeLog;
import dev.rumor.api.ExternalNode;
import dev.rumor.api.ExternalNode.Check;
import dev.rumor.api.NodeException;
import dev.rumor.client.CheckState;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.security.Rights;
import dev.rumor.services.registry.ServiceChanges;
import dev.rumor.wire.entries.ExternalEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Turns one request about an external node into changes of entries. Each method throws a [NodeException] if the
/// request is refused. The client needs the right `register` for each service whose address or health it can change.
final class ExternalEdit {

    /// Of the instances and checks of one node, because each change visits all of them.
    private static final int MAX_PARTS = 4096;

    private static final int MAX_CHECKS_PER_REQUEST = 256;

    private final Rights rights;
    private final ChangeLog log;
    private final ExternalHost before;
    private final Map<String, Optional<byte[]>> changes = new TreeMap<>();
    private ExternalHost host;

    ExternalEdit(Rights rights, ChangeLog log, ExternalHost host) {
        this.rights = rights;
        this.log = log;
        this.before = host;
        this.host = host;
        require(Rights.Action.EXTERNAL, host.key());
    }

    /// Also writes unchanged parts, because another member can have accepted a change that is still on its way.
    Map<String, Optional<byte[]>> register(ExternalNode.Update update) {
        limit("checks in one request", 0, update.checks().size(), MAX_CHECKS_PER_REQUEST);
        if (!update.keepsNode() || !host.exists()) {
            putNode(update.node());
        }
        update.service().ifPresent(this::putService);
        update.checks().forEach(this::putCheck);
        limit("instances and checks of an external node", parts(before), parts(host), MAX_PARTS);
        var former = before.checksByService();
        host.checksByService()
                .forEach((id, checks) -> limit(
                        "checks of an instance or a node",
                        former.getOrDefault(id, List.of()).size(),
                        checks.size(),
                        ServiceLimits.MAX_CHECKS));
        return changes;
    }

    /// See [dev.rumor.api.Services#deregisterExternal].
    Map<String, Optional<byte[]>> deregister(String serviceId, String checkId) {
        if (!serviceId.isEmpty()) {
            requireRightFor(serviceId);
            host.checksOf(serviceId).forEach(each -> remove(each.path()));
            remove(host.servicePath(serviceId));
        } else if (!checkId.isEmpty()) {
            host.check(checkId).ifPresent(old -> requireRightFor(old.state().serviceId()));
            remove(host.checkPath(checkId));
        } else {
            requireRightFor("");
            host.entries().values().forEach(each -> remove(each.path()));
        }
        return changes;
    }

    private void putNode(ExternalNode node) {
        if (node.address().isEmpty()) {
            throw new NodeException(
                    ErrorCode.INVALID, "the node '" + node.name() + "' needs an address, other than 0.0.0.0 and ::");
        }
        if (host.exists() && !host.node().equals(node)) {
            requireRightFor("");
        }
        put(new ExternalEntry(node, null, null));
    }

    private void putService(ServiceDefinition service) {
        require(Rights.Action.REGISTER, service.name());
        requireRightFor(service.id());
        ExternalEntry entry = new ExternalEntry(host.node(), service, null);
        if (host.service(service.id()).isEmpty()) {
            // These checks were written concurrently with the removal of an earlier instance.
            host.checksOf(service.id()).forEach(each -> remove(each.path()));
        }
        put(entry);
    }

    private void putCheck(Check check) {
        String serviceId = check.state().serviceId();
        if (!serviceId.isEmpty() && host.service(serviceId).isEmpty()) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "the check '" + check.state().id() + "' belongs to the instance '" + serviceId
                            + "', which the node does not have");
        }
        requireRightFor(serviceId);
        host.check(check.state().id())
                .ifPresent(old -> requireRightFor(old.state().serviceId()));
        put(new ExternalEntry(host.node(), null, check));
    }

    private void put(ExternalEntry entry) {
        String path = host.path(entry);
        report(host.get(path), Optional.of(entry));
        changes.put(path, Optional.of(entry.encode()));
        host = host.with(path, entry, Instant.EPOCH);
    }

    private void remove(String path) {
        if (host.get(path).isPresent()) {
            report(host.get(path), Optional.empty());
            changes.put(path, Optional.empty());
            host = host.with(path, null, Instant.EPOCH);
        }
    }

    private void report(Optional<ExternalEntry> old, Optional<ExternalEntry> now) {
        ExternalEntry entry = now.or(() -> old).orElseThrow();
        ExternalNode node = entry.node();
        ServiceChanges parts = new ServiceChanges(log, node.name());
        if (entry.service() != null) {
            parts.service(old.map(ExternalEntry::service), now.map(ExternalEntry::service));
        } else if (entry.check() instanceof Check check) {
            if (!definitionOfCheck(old).equals(definitionOfCheck(now))) {
                parts.check(check.state(), now.isPresent());
            }
        } else if (!old.equals(now)) {
            String action = now.isPresent() ? "register-node" : "deregister-node";
            log.add(action, "node", node.name(), "address", node.address());
        }
    }

    /// A monitor reports each result with a registration, so the status and the output do not count.
    private static Optional<List<String>> definitionOfCheck(Optional<ExternalEntry> entry) {
        return entry.map(ExternalEntry::check).map(check -> {
            CheckState state = check.state();
            return List.of(check.definition(), state.name(), state.notes(), state.serviceId());
        });
    }

    /// @param serviceId empty for all instances of the node
    private void requireRightFor(String serviceId) {
        if (!serviceId.isEmpty()) {
            host.service(serviceId).ifPresent(service -> require(Rights.Action.REGISTER, service.name()));
            return;
        }
        for (ExternalHost.Stored each : host.entries().values()) {
            if (each.entry().service() instanceof ServiceDefinition service) {
                require(Rights.Action.REGISTER, service.name());
            }
        }
    }

    private void require(Rights.Action action, String subject) {
        rights.denial(action, subject).ifPresent(denial -> {
            throw new NodeException(ErrorCode.DENIED, denial);
        });
    }

    private static int parts(ExternalHost host) {
        return host.entries().values().size() - 1;
    }

    /// Concurrent writes can exceed a limit together. The existing parts must then remain changeable.
    private static void limit(String things, int before, int after, int max) {
        if (after > Math.max(before, max)) {
            throw new NodeException(
                    ErrorCode.INVALID, "too many " + things + ": " + after + ", but the limit is " + max);
        }
    }
}
