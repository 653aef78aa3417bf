package dev.rumor.host;

import dev.rumor.client.MemberFault;
import dev.rumor.client.internal.ClusterResults;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.DiskFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads the faults of the members from their details.
@NullMarked
final class MemberFaults {

    private MemberFaults() {}

    static List<MemberFault> of(Status status, Details own, KeyHealth keys) {
        return of(status, own, keys.contact().clockOffsets(), System.currentTimeMillis());
    }

    /// Omits absent members, because their statements are outdated.
    ///
    /// @param own the details of this node. Its entry can lag behind them
    /// @param clockOffsets how far the clock of each connected member is ahead, in milliseconds
    static List<MemberFault> of(Status status, Details own, Map<String, Long> clockOffsets, long wallMillis) {
        Map<String, MemberFault> faults = new TreeMap<>();
        for (Status.MemberStatus each : status.members()) {
            String name = each.member().name();
            Details details = each.reachability() == Status.Reachability.SELF
                    ? own
                    : each.member().details();
            String disk = disk(details.get(Details.DISK));
            boolean isTooSmall = details.has(Details.TOO_SMALL);
            Optional<Duration> behind =
                    behind(details.get(Details.BEHIND), wallMillis + clockOffsets.getOrDefault(name, 0L));
            boolean hasFault = !disk.isEmpty()
                    || isTooSmall
                    || behind.filter(Duration::isPositive).isPresent();
            if (hasFault && each.reachability() != Status.Reachability.ABSENT) {
                faults.put(name, ClusterResults.fault(name, disk, isTooSmall, behind));
            }
        }
        return List.copyOf(faults.values());
    }

    /// The result becomes the label of a metric, so a peer must not choose its text.
    private static String disk(String stated) {
        boolean isKnown = stated.isEmpty()
                || Stream.of(DiskFault.values()).anyMatch(each -> each.label().equals(stated));
        return isKnown ? stated : DiskFault.FAILING.label();
    }

    private static Optional<Duration> behind(String stated, long nowMillis) {
        if (stated.isEmpty() || !stated.matches("[0-9]{1,18}")) {
            return Optional.empty();
        }
        long since = Long.parseLong(stated);
        return Optional.of(Duration.ofMillis(since == 0 ? 0 : Math.max(1, nowMillis - since)));
    }
}
