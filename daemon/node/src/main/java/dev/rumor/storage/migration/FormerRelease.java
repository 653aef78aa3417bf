package dev.rumor.storage.migration;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// Finds out which release has last run on a data directory. A release leaves the files that it does not know
/// untouched, so only the stored entry of the node shows that they are outdated or were never written.
@NullMarked
public final class FormerRelease {

    private static final ClusterVersion FIRST_WITH_USAGE = new ClusterVersion(0, 4);
    private static final ClusterVersion FIRST_WITH_EVIDENCE = new ClusterVersion(0, 4);
    private static final ClusterVersion FIRST_WITH_GRANTS = new ClusterVersion(0, 5);

    private FormerRelease() {}

    /// Whether the previous process has noted no readers of keys.
    public static boolean hadNoUsage(Event.Started started) {
        return entryBefore(FIRST_WITH_USAGE, started).isPresent();
    }

    /// Whether the previous process knew no grants and revocations.
    public static boolean hadNoGrants(Event.Started started) {
        return entryBefore(FIRST_WITH_GRANTS, started).isPresent();
    }

    /// When the previous process has last changed its entry, which a clean stop does. Empty if that process has saved
    /// the evidence of its checks.
    public static OptionalLong stoppedWithoutEvidence(Event.Started started) {
        return entryBefore(FIRST_WITH_EVIDENCE, started).stream()
                .mapToLong(Member::version)
                .findAny();
    }

    private static Optional<Member> entryBefore(ClusterVersion release, Event.Started started) {
        return started.entries().stream()
                .filter(entry -> entry instanceof Member && started.origin().equals(Optional.of(entry.origin())))
                .map(Member.class::cast)
                .filter(own -> ClusterVersion.supportedBy(own.software()).isBefore(release))
                .findAny();
    }
}
