package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.liveness.FailureDetector;
import dev.rumor.protocol.liveness.Observations;
import dev.rumor.protocol.liveness.Verdicts;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs the [FailureDetector] for this node, or [AnnouncedAbsences] while the cluster version does not allow its
/// messages. Both write the same [Verdicts]. Saves the absences, so that the next process begins with them.
@NullMarked
final class Liveness {

    private final Context context;
    private final Settings settings;
    private final RandomGenerator random;
    private final Membership membership;
    private final Verdicts verdicts;
    private final Paths paths;
    private final DetectorNetwork network;
    private final AnnouncedAbsences announced;
    private final Set<Origin> saved = new LinkedHashSet<>();
    private HealthNotice health = HealthNotice.NONE;
    private boolean hasStarted;
    private boolean usesDetector;

    /// Null while the directory has no origin, or the cluster version is too low.
    private @Nullable FailureDetector detector;

    private List<Member> unreachable = List.of();
    private long unreachableVersion = -1;

    Liveness(
            Context context,
            Settings settings,
            RandomGenerator random,
            Membership membership,
            Links links,
            Routing routes,
            Paths paths) {
        this.paths = paths;
        this.context = context;
        this.settings = settings;
        this.random = random;
        this.membership = membership;
        this.verdicts = membership.verdicts();
        this.network = new DetectorNetwork(context, settings, membership, links, routes);
        this.announced = new AnnouncedAbsences(context, membership, links, routes);
    }

    /// Call this after the member list was loaded.
    void start(List<Entry> entries) {
        hasStarted = true;
        entries.stream().filter(Absence.class::isInstance).forEach(each -> saved.add(each.origin()));
        verdicts.assume(saved);
        List.copyOf(saved).forEach(this::save);
    }

    /// The detector runs only after some peer has answered for the directory. Its own links serve for this question.
    void connectEarly(Origin self) {
        network.stayConnected(FailureDetector.firstNeighbours(self, membership, verdicts));
    }

    /// Follows the cluster version and the origin, and does the work that an event has caused.
    ///
    /// @param self null while the directory has no origin
    void finish(ClusterVersion version, @Nullable Origin self) {
        if (!settings.hasConnections()) {
            return;
        }
        if (!usesDetector && !version.isBefore(ClusterVersion.V0_4)) {
            usesDetector = true;
            membership.dropAnnouncedAbsences();
            verdicts.missing().forEach(this::save);
        }
        if (!usesDetector) {
            announced.finish(self != null);
            verdicts.takeChanged();
            return;
        }
        if (self != null && (detector == null || !detector.self().equals(self))) {
            detector = new FailureDetector(self, context, settings.timing(), membership, network, verdicts, random);
            unreachableVersion = -1;
            detector.announce(health);
            paths.use(detector);
        }
        if (detector != null) {
            detector.run();
        }
        verdicts.takeChanged().forEach(this::save);
    }

    private void save(Origin member) {
        // The verdicts forget a removed member only at the end of the event.
        boolean isAbsent = verdicts.isAbsent(member) && membership.isMember(member);
        if (isAbsent && saved.add(member)) {
            context.add(new Effect.SaveEntry(new Absence(member, membership.versionOf(member))));
        } else if (!isAbsent && saved.remove(member)) {
            context.add(new Effect.DeleteEntry(new Absence(member, 1))); // the key of an entry has no version
        }
    }

    long alarm() {
        return detector != null ? detector.alarm() : usesDetector ? Context.NEVER : announced.alarm();
    }

    // --- events

    /// Call this before each event.
    void checkClock(boolean isAlarm) {
        if (detector != null) {
            detector.checkClock(isAlarm);
        }
    }

    void linked(Link link) {
        if (detector != null) {
            detector.linked(link);
        } else {
            announced.linked(link);
        }
    }

    void unlinked(Link link) {
        if (detector != null) {
            detector.unlinked(link);
        } else {
            announced.unlinked(link);
        }
    }

    /// The host has closed an accepted link.
    void disconnected(Link link) {
        if (!usesDetector) {
            announced.disconnected(link);
        }
    }

    void visitFailed(Member member) {
        if (!usesDetector) {
            announced.failed(member);
        }
    }

    void membersChanged() {
        verdicts.forgetRemovedMembers();
        if (detector != null) {
            detector.membersChanged();
        }
    }

    void received(Link link, Message.Heartbeat heartbeat) {
        if (detector != null) {
            detector.received(link, heartbeat);
        }
    }

    void received(Link link, Message.Reports reports) {
        if (detector != null) {
            detector.received(link, reports);
        }
    }

    void announce(HealthNotice notice) {
        health = notice;
        if (detector != null) {
            detector.announce(notice);
        }
    }

    void stop(boolean isHostStopping) {
        if (detector != null) {
            detector.stop(isHostStopping ? Report.Phase.ENDING : Report.Phase.RESTARTING);
        }
    }

    // --- queries

    /// Whether this node has evidence that a path leads to the member at the moment.
    boolean isReached(Member member) {
        return paths.isReached(member.origin());
    }

    boolean isOverloaded() {
        return paths.isOverloaded();
    }

    boolean isKnown() {
        return detector == null ? hasStarted && !usesDetector : detector.isInformed();
    }

    /// The members with which this node cannot exchange messages, neither directly nor through others. They need
    /// not be absent yet.
    List<Member> unreachable() {
        if (detector == null) {
            return announced.unreachable();
        }
        long version = (long) detector.version() + membership.version();
        if (unreachableVersion != version) {
            unreachableVersion = version;
            unreachable = membership.others().stream()
                    .filter(member -> !isReached(member))
                    .toList();
        }
        return unreachable;
    }

    /// Whether a client that waits for all members also waits for this one. A joining member that is connected
    /// counts, even while it remains absent because it flaps.
    boolean isAwaited(Member member) {
        boolean isPresent = !membership.isAbsent(member) || network.peer(member.origin()) != null;
        return member.isActive() || isPresent && !member.details().has(Details.TOO_SMALL);
    }

    Observations observations(Origin member) {
        return new Observations(
                detector == null ? List.of() : detector.evidence().observers(member), verdicts.describe(member));
    }

    Connectivity connectivity() {
        return new Connectivity(
                detector == null ? List.of() : detector.evidence().brokenLinks(),
                verdicts.missing().stream()
                        .filter(each -> !verdicts.isAbsent(each))
                        .toList(),
                verdicts.flapping());
    }
}
