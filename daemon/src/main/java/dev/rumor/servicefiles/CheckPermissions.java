package dev.rumor.servicefiles;

import dev.rumor.client.CheckDefinition;
import dev.rumor.consul.migration.MigrationReport;
import dev.rumor.consul.migration.MigrationReport.Kind;
import dev.rumor.node.NodeSettings;
import dev.rumor.services.registry.TargetPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Finds the settings that allow a daemon on this host to run some checks. It only resolves their host names.
@NullMarked
final class CheckPermissions {

    /// No lookup starts later, because a name server that is down delays each one.
    private static final Duration LOOKUP_TIME = Duration.ofSeconds(30);

    private CheckPermissions() {}

    static void propose(List<CheckDefinition> checks, MigrationReport report) {
        if (checks.stream().anyMatch(each -> each.kind() == CheckDefinition.Kind.SCRIPT)) {
            report.set(NodeSettings.CHECK_SCRIPTS.name(), "true");
            report.add(Kind.NOTE, "the files have script checks, which will run as the user of the daemon");
        }
        Set<String> networks = new TreeSet<>();
        long deadline = System.nanoTime() + LOOKUP_TIME.toNanos();
        checks.stream()
                .flatMap(each -> each.endpoint().stream())
                .map(InetSocketAddress::getHostString)
                .distinct()
                .forEach(host -> {
                    try {
                        TargetPolicy.networkFor(resolve(host, deadline))
                                .ifPresent(each -> networks.add(each.toString()));
                    } catch (UnknownHostException | IllegalArgumentException _) {
                        report.add(
                                Kind.UNKNOWN,
                                "cannot resolve " + host
                                        + ", the host of a check; add its network to --check-networks");
                    }
                });
        if (!networks.isEmpty()) {
            report.set(NodeSettings.CHECK_NETWORKS.name(), String.join(",", networks));
        }
    }

    private static List<InetAddress> resolve(String host, long deadline) throws UnknownHostException {
        return System.nanoTime() - deadline < 0
                ? List.of(InetAddress.getAllByName(host))
                : List.of(InetAddress.ofLiteral(host));
    }
}
