package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Heartbeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One failure detector with a link to [#NEIGHBOUR], which answers its heartbeats. The test sends all reports.
public final class ScriptedCluster implements Clock, Roster, Network, Peer {

    public static final Origin SELF = new Origin("self", 1);
    public static final Origin NEIGHBOUR = new Origin("neighbour", 1);
    public static final Origin WITNESS = new Origin("witness", 1);
    public static final Origin DISTANT = new Origin("distant", 1);
    static final String GENUINE = "genuine";

    private static final long STEP_NANOS = Duration.ofMillis(10).toNanos();

    final Verdicts verdicts;
    public final FailureDetector detector;
    final List<Report> sentReports = new ArrayList<>();
    final Map<Peer, List<Message.Reports>> sentTo = new HashMap<>();
    final Map<Peer, List<Message.ReportIds>> sentIds = new HashMap<>();
    Heartbeat lastHeartbeat;
    boolean isNeighbourSlow;
    boolean isFull;
    List<Peer> tree = List.of();
    List<Origin> dialled = List.of();
    private final List<Origin> others;
    private final boolean hasSecurity;
    private final List<Heartbeat> unanswered = new ArrayList<>();
    private long now;
    private long receivedAt;

    public ScriptedCluster(boolean hasSecurity) {
        this(hasSecurity, 0);
        run(Duration.ofSeconds(1));
    }

    /// The detector has not run yet.
    ///
    /// @param furtherMembers these never answer
    ScriptedCluster(boolean hasSecurity, int furtherMembers) {
        this.hasSecurity = hasSecurity;
        others = Stream.concat(
                        Stream.of(NEIGHBOUR, WITNESS, DISTANT),
                        IntStream.range(0, furtherMembers).mapToObj(k -> new Origin("n" + k, 1)))
                .toList();
        Timing timing = new Timing(Timing.DEFAULT_TIMEOUT.toNanos());
        verdicts = new Verdicts(this, timing, this);
        detector = new FailureDetector(SELF, this, timing, this, this, verdicts, new SplittableRandom(1));
    }

    public void receive(Report... reports) {
        detector.received(this, new Message.Reports(List.of(reports), false, List.of()));
    }

    public void run(Duration time) {
        run(time, STEP_NANOS);
    }

    /// The host serves this node only every 1.5 seconds.
    void runSlowly(Duration time) {
        run(time, 150 * STEP_NANOS);
    }

    private void run(Duration time, long step) {
        for (long end = now + time.toNanos(); now < end; now += step) {
            detector.checkClock(now >= detector.alarm());
            receivedAt = now;
            List<Heartbeat> heartbeats = List.copyOf(unanswered);
            unanswered.clear();
            heartbeats.forEach(each -> detector.received(
                    this,
                    new Heartbeat(
                            1,
                            each.stamp(),
                            0,
                            Message.Hearing.BOTH_WAYS,
                            true,
                            4_000,
                            each.reports(),
                            isNeighbourSlow)));
            detector.run();
        }
    }

    /// The host delivers the events of other links, but no alarm, and does not read the link to the neighbour.
    void runBusy(Duration time) {
        for (long end = now + time.toNanos(); now < end; now += STEP_NANOS) {
            detector.checkClock(false);
            detector.run();
        }
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public long wallMillis() {
        return 1_000 + now / 1_000_000;
    }

    @Override
    public List<Member> others() {
        return others.stream()
                .map(each -> new Member(each, 1, true, 0, false, List.of("x:1"), "0.8.0"))
                .toList();
    }

    @Override
    public int memberCount() {
        return others().size() + 1;
    }

    @Override
    public long versionOf(Origin origin) {
        return origin.equals(SELF) || others.contains(origin) ? 1 : 0;
    }

    @Override
    public int listVersion() {
        return 1;
    }

    @Override
    public Collection<? extends Peer> peers() {
        return List.of(this);
    }

    @Override
    public long connectedAt() {
        return Long.MIN_VALUE;
    }

    @Override
    public List<Peer> treePeers() {
        return tree;
    }

    @Override
    public boolean usesOffers() {
        return !tree.isEmpty();
    }

    @Override
    public Peer peer(Origin origin) {
        return origin.equals(NEIGHBOUR)
                ? this
                : tree.stream()
                        .filter(each -> each.origin().equals(origin))
                        .findAny()
                        .orElse(null);
    }

    @Override
    public void send(List<Peer> peers, Message message) {
        if (message instanceof Heartbeat heartbeat) {
            unanswered.add(heartbeat);
            lastHeartbeat = heartbeat;
        } else if (message instanceof Message.ReportIds ids) {
            peers.forEach(peer ->
                    sentIds.computeIfAbsent(peer, _ -> new ArrayList<>()).add(ids));
        } else if (message instanceof Message.Reports reports && !peers.isEmpty()) {
            sentReports.addAll(reports.reports());
            peers.forEach(
                    peer -> sentTo.computeIfAbsent(peer, _ -> new ArrayList<>()).add(reports));
        }
    }

    @Override
    public void stayConnected(Collection<Origin> members) {
        dialled = List.copyOf(members);
    }

    @Override
    public boolean connectsToAll() {
        return false;
    }

    @Override
    public boolean hasSecurity() {
        return hasSecurity;
    }

    @Override
    public Report sign(Report report) {
        return report.withSignature(GENUINE);
    }

    @Override
    public Authenticity verify(Report report, Peer sender) {
        if (hasSecurity && !isMember(report.origin())) {
            return Authenticity.UNKNOWN;
        }
        return !hasSecurity || report.signature().equals(GENUINE) ? Authenticity.AUTHENTIC : Authenticity.FORGED;
    }

    @Override
    public Origin origin() {
        return NEIGHBOUR;
    }

    @Override
    public long receivedAt() {
        return receivedAt;
    }

    @Override
    public boolean isFull() {
        return isFull;
    }
}
