package dev.rumor.protocol.presence;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.liveness.FailureDetector;
import dev.rumor.protocol.liveness.Observations;
import dev.rumor.protocol.liveness.Verdicts;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.routing.Paths;
import dev.rumor.protocol.routing.Routing;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs one [FailureDetector] for each origin of this node. Saves the absences, so that the next process begins with
/// them.
@NullMarked
public final class HeartbeatDetection implements AbsenceDetection {

    private final Context context;
    private final Settings settings;
    private final RandomGenerator random;
    private final Membership membership;
    private final Verdicts verdicts;
    private final Paths paths;
    private final DetectorNetwork network;
    private final Set<Origin> saved = new LinkedHashSet<>();
    private HealthNotice health = HealthNotice.NONE;

    /// Null while the directory has no origin.
    private @Nullable FailureDetector detector;

    private List<Member> unreachable = List.of();
    private long unreachableVersion = -1;

    HeartbeatDetection(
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
    }

    /// Call this after the member list was loaded.
    void start(List<Entry> entries) {
        entries.stream().filter(Absence.class::isInstance).forEach(each -> saved.add(each.origin()));
        verdicts.assume(saved);
        List.copyOf(saved).forEach(this::save);
    }

    /// The detector runs only after some peer has answered for the directory. Its own links serve for this question.
    @Override
    public void connectEarly(Origin self) {
        network.stayConnected(FailureDetector.firstNeighbours(self, membership, verdicts));
    }

    @Override
    public void finish(@Nullable Origin self) {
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

    @Override
    public long alarm() {
        return detector != null ? detector.alarm() : Context.NEVER;
    }

    // --- events

    /// Call this before each event.
    public void checkClock(boolean isAlarm) {
        if (detector != null) {
            detector.checkClock(isAlarm);
        }
    }

    @Override
    public void linked(Link link) {
        if (detector != null) {
            detector.linked(link);
        }
    }

    @Override
    public void unlinked(Link link) {
        if (detector != null) {
            detector.unlinked(link);
        }
    }

    void membersChanged() {
        if (detector != null) {
            detector.membersChanged();
        }
    }

    public void received(Link link, Message.Heartbeat heartbeat) {
        if (detector != null) {
            detector.received(link, heartbeat);
        }
    }

    public void received(Link link, Message.Reports reports) {
        if (detector != null) {
            detector.received(link, reports);
        }
    }

    public void received(Link link, Message.ReportIds ids) {
        if (detector != null) {
            detector.received(link, ids);
        }
    }

    public void announce(HealthNotice notice) {
        health = notice;
        if (detector != null) {
            detector.announce(notice);
        }
    }

    public void stop(boolean isHostStopping) {
        if (detector != null) {
            detector.stop(isHostStopping ? Report.Phase.ENDING : Report.Phase.RESTARTING);
        }
    }

    // --- queries

    @Override
    public boolean isInformed() {
        return detector != null && detector.isInformed();
    }

    @Override
    public List<Member> unreachable() {
        if (detector == null) {
            // Without a graph, only a mesh can conclude something from a missing link.
            return network.connectsToAll()
                    ? membership.others().stream()
                            .filter(member -> network.links().to(member.name()) == null)
                            .toList()
                    : List.of();
        }
        long version = (long) detector.version() + membership.version();
        if (unreachableVersion != version) {
            unreachableVersion = version;
            unreachable = membership.others().stream()
                    .filter(member -> !paths.isReached(member.origin()))
                    .toList();
        }
        return unreachable;
    }

    boolean carriesData(Link link) {
        return detector != null && detector.carriesData(link);
    }

    public Observations observations(Origin member) {
        return new Observations(
                detector == null ? List.of() : detector.evidence().observers(member), verdicts.describe(member));
    }

    public Connectivity connectivity() {
        return new Connectivity(
                detector == null ? List.of() : detector.evidence().brokenLinks(),
                verdicts.missing().stream()
                        .filter(each -> !verdicts.isAbsent(each))
                        .toList(),
                verdicts.flapping());
    }
}
