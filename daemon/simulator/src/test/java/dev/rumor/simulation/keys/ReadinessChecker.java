package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.invariant.Violation;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A node that has never reached its cluster is not ready. A node that was ready once is ready again after a
/// restart, even if it reaches no other member, as long as it has memory for the keys.
final class ReadinessChecker implements SimulationObserver {

    /// How long a node without connections may need after it has opened its directory and read its log.
    private static final long ALONE_NANOS = Duration.ofSeconds(3).toNanos();

    private static final class Directory {
        /// It belongs to an existing cluster, has founded one, or has reached all its seeds.
        private boolean needsNoMember;

        private final Set<Directory> met = new HashSet<>();
        private final Set<String> reachedNames = new HashSet<>();
        private boolean isFounder;
        private boolean wasReady;
        private boolean isDamaged;
        private boolean wasUnsaved;

        /// Since when the process has been without connections and without work for its disk.
        private long idleSince;

        boolean canBeSynchronised(Set<Directory> visited) {
            return needsNoMember
                    || isFounder
                    || visited.add(this) && met.stream().anyMatch(other -> other.canBeSynchronised(visited));
        }
    }

    private final Simulation simulation;
    private final Map<SimulatedDisk, Directory> directories = new HashMap<>();

    ReadinessChecker(Simulation simulation) {
        this.simulation = simulation;
    }

    private Directory directory(SimulatedHost host) {
        return directories.computeIfAbsent(host.disk(), disk -> {
            Directory directory = new Directory();
            directory.needsNoMember = knowsOthers(host);

            return directory;
        });
    }

    @Override
    public void processStarted(SimulatedHost host) {
        Directory directory = directory(host);
        directory.idleSince = simulation.now();
        if (host.seeds().isEmpty() || directory.met.isEmpty() && !directory.needsNoMember) {
            directory.isFounder = host.seeds().isEmpty();
        }
        // A directory that has never stored another member is not synchronised any more when it gets seeds.
        directory.wasReady &= knowsOthers(host);
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.Disconnected || event instanceof Event.OriginOpened) {
            directory(host).idleSince = simulation.now();
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.Accept accept) {
                Directory directory = directory(host);
                SimulatedHost peer = host.peer(accept.link());
                if (peer != null) {
                    directory.met.add(directory(peer));
                }
                directory.reachedNames.add(accept.name());
                directory.needsNoMember |= directory.reachedNames.containsAll(host.seeds());
            }
        }
    }

    @Override
    public void diskCorrupted(SimulatedHost host, Run run) {
        directory(host).isDamaged = true;
    }

    @Override
    public void readinessChanged(SimulatedHost host, boolean isReady) {
        Violation.unless(
                !isReady || directory(host).canBeSynchronised(new HashSet<>()),
                "%s is ready, but has reached neither a synchronised member nor all of its seeds %s",
                host,
                host.seeds());
    }

    void step() {
        for (SimulatedHost host : simulation.hosts()) {
            if (host.isUp()) {
                check(host, directory(host));
            }
        }
    }

    private void check(SimulatedHost host, Directory directory) {
        boolean isWriting = host.disk().pendingWrites() > 0;
        if (host.replica().phase().isTooSmall() || hasStated(host, Details.TOO_SMALL)) {
            directory.wasReady = false;
        } else if (hasStated(host, Details.UNSAVED)) {
            directory.wasUnsaved = true;
        } else if (host.replica().isReady()) {
            directory.wasReady |= !isWriting;
            directory.wasUnsaved &= isWriting;
        } else if (isWriting
                || host.isPaused()
                || host.isReadingKeys()
                || host.isCommittingKeys()
                || hasConnections(host)) {
            directory.idleSince = simulation.now();
        } else if (directory.wasReady && host.origin() != null) {
            Violation.unless(
                    simulation.now() - directory.idleSince < ALONE_NANOS
                            || simulation
                                    .exemptions()
                                    .excuse(Exemption.NOT_READY_ALONE, directory.isDamaged || directory.wasUnsaved),
                    "%s was synchronised once, but is not ready while it is alone; its phase is %s",
                    host,
                    host.replica().phase());
        }
    }

    private static boolean hasStated(SimulatedHost host, String detail) {
        return host.disk().entries().stream()
                .anyMatch(entry -> entry instanceof Member member
                        && member.origin().equals(host.disk().origin())
                        && member.details().has(detail));
    }

    private static boolean knowsOthers(SimulatedHost host) {
        return host.disk().entries().stream()
                .anyMatch(entry -> !entry.origin().name().equals(host.name()));
    }

    private static boolean hasConnections(SimulatedHost host) {
        return host.connections().stream().anyMatch(host::isAccepted);
    }
}
