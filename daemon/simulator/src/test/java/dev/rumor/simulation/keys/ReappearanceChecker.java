package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.Snapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A node never shows a value again that it has let expire. It shows a hidden value again only after news of its
/// writer. Both also hold after a restart. Unless the own clock of the node shows that the value has expired, this
/// needs a store that has completed its commits.
final class ReappearanceChecker implements SimulationObserver {

    /// A report or a new link remains news for this time, because the node needs the reports of both ends of a link.
    private static final long REPORT_NANOS = Duration.ofSeconds(1).toNanos();

    private record Reported(SimulatedHost host, String member) {}

    private final Map<Reported, Long> reportedAt = new HashMap<>();

    private final Map<Integer, String> namesByHash = new HashMap<>();
    private final Simulation simulation;
    private final KeyHistory history;

    /// The values that have disappeared from the map of each disk.
    private final Map<SimulatedDisk, Set<KeyWrite>> disappeared = new HashMap<>();

    /// Those of them that may return, with the reason.
    private final Map<SimulatedDisk, Map<KeyWrite, Exemption>> excused = new HashMap<>();

    /// The values whose disappearance only the next commits of a process make durable.
    private static final class Unsaved {
        private final Set<KeyWrite> committing = new HashSet<>();
        private final Set<KeyWrite> later = new HashSet<>();
        private boolean isCommitOpen;

        /// Whether the next commit has to wait for the end of the previous one.
        private boolean isQueued;
    }

    private final Map<SimulatedHost, Unsaved> unsaved = new HashMap<>();

    ReappearanceChecker(Simulation simulation, KeyHistory history) {
        this.simulation = simulation;
        this.history = history;
    }

    private Set<KeyWrite> disappeared(SimulatedHost host) {
        return disappeared.computeIfAbsent(host.disk(), _ -> new HashSet<>());
    }

    private Map<KeyWrite, Exemption> excused(SimulatedDisk disk) {
        return excused.computeIfAbsent(disk, _ -> new HashMap<>());
    }

    private Unsaved unsaved(SimulatedHost host) {
        return unsaved.computeIfAbsent(host, _ -> new Unsaved());
    }

    @Override
    public void commitBegan(SimulatedHost host) {
        Unsaved writes = unsaved(host);
        writes.committing.addAll(writes.later);
        writes.later.clear();
        writes.isCommitOpen = true;
        writes.isQueued = false;
    }

    @Override
    public void mapSaved(SimulatedHost host, Snapshot map) {
        unsaved(host).committing.clear();
        unsaved(host).isCommitOpen = false;
    }

    /// A node that has not even tried to save a disappearance must still remember it.
    @Override
    public void processEnded(SimulatedHost host, String reason) {
        Unsaved writes = unsaved(host);
        if (writes.isCommitOpen || writes.isQueued) {
            Stream.concat(writes.committing.stream(), writes.later.stream())
                    .forEach(write -> excused(host.disk()).put(write, Exemption.UNSAVED_DISAPPEARANCE));
        }
        unsaved.remove(host);
    }

    /// A clock that was set back shows a time before the expiry again.
    void clockSetBack() {
        disappeared.forEach((disk, writes) -> writes.stream()
                .filter(write -> !isWhileUp(write))
                .forEach(write -> excused(disk).put(write, Exemption.WRONG_CLOCK)));
    }

    private static boolean isWhileUp(KeyWrite write) {
        return write.change.lifetime().isWhileUp();
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        if (!host.replica().isReady()) {
            return;
        }
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry before, KeyEntry after)
                    && !after.lifetime().isPermanent()
                    && !SystemKeys.contains(after.key())) {
                boolean hasExpired = after.lifetime().expiresMillis() <= simulation.wallMillis();
                if (after.isVisible()) {
                    check(host, host.replica().map().get(after.key()));
                } else if (before.version().equals(after.version())
                        && (isHiddenWithoutNews(host, after) || hasExpired)) {
                    KeyWrite write = history.find(before);
                    disappeared(host).add(write);
                    excused(host.disk()).remove(write);
                    if (host.wallMillis() < after.lifetime().expiresMillis() || !hasExpired) {
                        unsaved(host).later.add(write);
                        unsaved(host).isQueued |= host.isCommittingKeys();
                    }
                }
            }
        }
    }

    private boolean isHiddenWithoutNews(SimulatedHost host, KeyEntry entry) {
        Long reported =
                reportedAt.get(new Reported(host, entry.version().id().origin().name()));
        return entry.isHidden()
                && entry.lifetime().isWhileUp()
                && (reported == null || simulation.now() - reported > REPORT_NANOS);
    }

    @Override
    public void readinessChanged(SimulatedHost host, boolean isReady) {
        if (isReady && !disappeared(host).isEmpty()) {
            host.replica().map().stream("").toList().forEach(entry -> check(host, entry));
        }
    }

    private void check(SimulatedHost host, KeyEntry entry) {
        if (entry != null && history.collects(entry.key())) {
            KeyWrite write = history.find(entry);
            Violation.unless(
                    !disappeared(host).contains(write) || mayReturn(host, write),
                    "%s shows the %s value %s again",
                    host,
                    isWhileUp(write) ? "hidden" : "expired",
                    write);
        }
    }

    private boolean mayReturn(SimulatedHost host, KeyWrite write) {
        disappeared(host).remove(write);
        Exemption reason = excused(host.disk()).remove(write);
        return reason != null
                ? simulation.exemptions().excuse(reason, true)
                : simulation.exemptions().excuse(Exemption.WRONG_CLOCK, isAliveByClockOfOtherHost(host, write));
    }

    /// Lifetimes follow the median of the clocks, which goes back when a node meets members with slow clocks.
    private boolean isAliveByClockOfOtherHost(SimulatedHost host, KeyWrite write) {
        long expiry = write.change.lifetime().expiresMillis();
        return !isWhileUp(write)
                && simulation.hosts().stream().anyMatch(other -> other != host && other.wallMillis() < expiry);
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.Received(long _, Message.Reports message)) {
            // A peer passes on the reports of the members that it reaches.
            for (Report report : message.reports()) {
                namesByHash.put(
                        Report.originHashOf(report.id()), report.origin().name());
                heardOf(host, report.origin().name());
                reportedAt.put(new Reported(host, report.origin().name()), simulation.now());
            }
        }
        if (event instanceof Event.Received(long _, Message.ReportIds message)
                && message.purpose() != Message.ReportIds.Purpose.REQUEST) {
            // An offer has the same effect if the node still has the report.
            for (long id : message.ids()) {
                if (namesByHash.get(Report.originHashOf(id)) instanceof String name
                        && reportedAt.replace(new Reported(host, name), simulation.now()) != null) {
                    heardOf(host, name);
                }
            }
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.Accept accept) {
                heardOf(host, accept.name());
                reportedAt.put(new Reported(host, accept.name()), simulation.now());
            } else if (effect instanceof Effect.SaveEntry(Member member)) {
                heardOf(host, member.name());
            }
        }
    }

    private void heardOf(SimulatedHost host, String name) {
        disappeared(host)
                .removeIf(write -> isWhileUp(write) && write.host.name().equals(name));
    }
}
