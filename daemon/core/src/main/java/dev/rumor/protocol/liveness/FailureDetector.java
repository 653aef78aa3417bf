package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.health.ReceivedNotices;
import dev.rumor.protocol.liveness.ReportSchedule.Need;
import dev.rumor.protocol.liveness.Verdicts.Cause;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Turns heartbeats and reports into [Verdicts], for one origin of this node. The description of this package
/// explains the steps.
///
/// The methods for events only note the changes. [#run] does the work. Call it after each event.
public final class FailureDetector implements Reachability {

    /// Reports are collected for this time, and for a time per member, before they are used and forwarded.
    private static final long BATCH_NANOS = 20_000_000;

    private static final long BATCH_NANOS_PER_MEMBER = 10_000;

    /// While reports keep arriving, this time doubles up to this factor.
    private static final int MAX_BATCH_FACTOR = 4;

    /// A round trip that has fallen by less is not worth a report.
    private static final int MIN_CORRECTION_MICROS = 2_000;

    /// After a partition, about as many links are reported at once as this number of members have.
    private static final int JOINING_MEMBERS = 8;

    private final Origin self;
    private final Clock clock;
    private final Timing timing;
    private final ReportSchedule schedule;
    private final Roster roster;
    private final Network network;
    private final Verdicts verdicts;
    private final Graph graph;
    private final Overload overload;
    private final Watches watches;
    private final Probes probes;
    private final ReportSender sender;
    private final ReportExchange reports;
    private final Inquiries inquiries;
    private final FailedContacts failures;
    private final Challenges challenges;
    private final long slowStartUntil;

    /// The peers whose watches have gone up since the last [#run].
    private final List<Peer> newNeighbours = new ArrayList<>();

    private Report.Phase phase = Report.Phase.RUNNING;
    private HealthNotice health = HealthNotice.NONE;
    private boolean hasViewOfPeer;
    private boolean wasInformed;
    private List<List<Origin>> candidates = List.of();
    private int listVersion = -1;
    private int verdictsVersion = -1;
    private int sweptVersion = -1;

    /// When the host has to deliver an alarm, even if other events have done the work that was due.
    private long nextRound;

    /// The end of the last delay of this node.
    private long lateUntil = Long.MIN_VALUE;

    private long resumingUntil;
    private long due;
    private long nextBeat;
    private long batchNanos;
    private long nextUpdate;
    private long nextCandidates;
    private long nextSweep;

    /// When this node last had more links than ever before.
    private long grownAt = Long.MIN_VALUE;

    private int mostLinks;

    public FailureDetector(
            Origin self,
            Clock clock,
            Timing timing,
            Roster roster,
            Network network,
            Verdicts verdicts,
            RandomGenerator random) {
        this.self = self;
        this.clock = clock;
        this.timing = timing;
        this.roster = roster;
        this.network = network;
        this.verdicts = verdicts;
        this.graph = new Graph(self, clock);
        this.failures = new FailedContacts(clock, timing, graph, roster);
        this.overload = new Overload(clock, timing, roster);
        this.watches = new Watches(clock, timing, network, graph, roster, overload, new WatchListener());
        this.probes = new Probes(clock, timing, network, graph, watches, verdicts, overload);
        this.schedule = new ReportSchedule(clock, timing, overload, watches);
        this.sender = new ReportSender(self, clock, timing, network, graph, watches, verdicts);
        this.reports = new ReportExchange(self, clock, timing, overload, network, graph, sender, random);
        this.inquiries = new Inquiries(clock, timing, network, graph, watches, sender);
        this.challenges = new Challenges(clock, timing, graph);
        slowStartUntil = clock.now() + timing.slowStart();
        due = nextBeat = nextUpdate = nextCandidates = clock.now();
        nextRound = beatAfter(clock.now());
        nextSweep = clock.now() + timing.timeout();
        probes.start();
    }

    /// The members that a detector of this origin watches first.
    public static List<Origin> firstNeighbours(Origin self, Roster roster, Verdicts verdicts) {
        return Rings.candidates(self, roster.others(), verdicts::isAbsent).stream()
                .flatMap(each -> each.stream().limit(1))
                .distinct()
                .toList();
    }

    private final class WatchListener implements Watches.Listener {

        @Override
        public void wentUp(Watch watch, Peer peer) {
            graph.setNeighbour(watch.member, true);
            long lostNanos = failures.heard(watch.member);
            boolean wasLost = lostNanos >= 0;
            boolean hasOtherPath = graph.isReachable(watch.member) || wasLost && !joinsSides(watch.member);
            boolean isSpare = watch.isNeighbour() && hasOtherPath && (!wasLost || lostNanos >= timing.timeout());
            newNeighbours.add(peer);
            sender.holders().forget(peer);
            Need need = isSpare ? Need.SPARE : wasLost ? Need.CORRECTION : Need.NEW_PATH;
            schedule.request(isSpare ? timing.spareLink() : timing.step(), need);
        }

        /// When a partition ends, most members get a neighbour back. A few of these links are enough to join the two
        /// sides. Both ends have to report a link, so they choose it by the same hash.
        private boolean joinsSides(Origin member) {
            int smallerSide = Math.min(graph.reachable(), roster.memberCount() - graph.reachable());
            long rank = (Hash.of(self) + Hash.of(member) >>> Integer.SIZE) * smallerSide >> Integer.SIZE;
            return rank < JOINING_MEMBERS || isOverloaded();
        }

        @Override
        public void wentDown(Watch watch, boolean isLost) {
            graph.setNeighbour(watch.member, false);
            if (isLost) {
                failures.lost(watch);
            }
            schedule.request(isLost ? timing.step() : timing.spareLink(), isLost ? Need.CORRECTION : Need.SPARE);
        }
    }

    // --- events

    /// Call this before each event. Only an alarm shows that the host has served all links: a busy host can deliver
    /// other events on time, while it neither reads nor writes some links for seconds.
    public void checkClock(boolean isAlarm) {
        long now = clock.now();
        long expected = alarm();
        if (now - expected > timing.step()) {
            long nanos = now - Math.max(expected, lateUntil);
            lateUntil = now;
            overload.wasLate(now - expected);
            watches.wasLate(nanos);
            verdicts.wasLate(nanos);
            challenges.wasLate(nanos);
            if (nanos > timing.timeout() && !isOverloaded()) {
                resume();
            }
        }
        if (isAlarm && now >= nextRound) {
            overload.roundBegan(now - nextRound);
            nextRound = beatAfter(now);
        }
    }

    /// The others have probably found this node absent. No peer must get its last report again.
    private void resume() {
        resumingUntil = clock.now() + timing.timeout();
        if (phase == Report.Phase.RUNNING && graph.newest(self) != null) {
            phase = Report.Phase.RESUMING;
            publish();
        }
    }

    private long beatAfter(long time) {
        return time + timing.beat() - Math.floorMod(time, timing.beat());
    }

    private void wake() {
        due = Math.min(due, clock.now());
    }

    public void linked(Peer peer) {
        if (network.peers().size() > mostLinks) {
            mostLinks = network.peers().size();
            grownAt = clock.now();
        }
        watches.linked(peer);
        takeNotice(peer.origin());
        verdicts.linked(peer.origin());
        probes.start();
        wake();
    }

    /// Call this before the member can become present.
    private void takeNotice(Origin member) {
        Report report = graph.current(member);
        ReceivedNotices notices = verdicts.notices();
        notices.update(
                member,
                report == null ? notices.of(member) : report.health(),
                report != null && report.phase() != Report.Phase.RESUMING,
                verdicts.isAbsent(member));
    }

    /// The next reports of this node contain this notice.
    public void announce(HealthNotice notice) {
        if (graph.newest(self) != null && !notice.equals(health)) {
            schedule.request(timing.step(), notice.addsFailureTo(health) ? Need.CORRECTION : Need.NEW_PATH);
            wake();
        }
        health = notice;
    }

    public void unlinked(Peer peer) {
        watches.unlinked(peer);
        sender.forget(peer);
        inquiries.unlinked(peer);
        newNeighbours.remove(peer);
        wake();
    }

    public void membersChanged() {
        reports.verifyEarlyReports();
        wake();
    }

    public void received(Peer peer, Message.Heartbeat heartbeat) {
        if (watches.received(peer, heartbeat)) {
            wake();
        }
    }

    public void received(Peer peer, Message.Reports message) {
        if (reports.received(peer, message.reports())) {
            schedule.request(timing.step(), Need.CORRECTION);
        }
        if (message.isAnswerRequired() || !message.countdowns().isEmpty()) {
            updateGraph();
        }
        if (message.isAnswerRequired()) {
            sender.answer(peer, message.reports(), verdicts.countdowns());
        }
        inquiries.received(peer, message.suspects(), message.recent());
        takeView(message.countdowns());
        scheduleReports();
        if (message.isAnswerRequired() || !message.countdowns().isEmpty()) {
            wake();
        }
    }

    public void received(Peer peer, Message.ReportIds message) {
        reports.received(peer, message);
        scheduleReports();
    }

    private void scheduleReports() {
        long next = Math.min(schedule.alarm(), graph.needsUpdate() ? nextUpdate : Timing.NEVER);
        due = Math.min(due, Math.max(clock.now(), Math.min(next, reports.alarm())));
    }

    /// A process that has just started has no evidence, and uses that of its peer. A peer that misses most members
    /// is probably cut off itself, so other peers get the time to correct it.
    private void takeView(List<Message.Countdown> countdowns) {
        hasViewOfPeer |= !countdowns.isEmpty();
        long minimum = countdowns.size() > graph.reachable() ? timing.suspicionInDoubt() : 0;
        for (Message.Countdown each : countdowns) {
            if (!graph.isReachable(each.member())
                    && network.peer(each.member()) == null
                    && !each.member().name().equals(self.name())) {
                verdicts.shorten(each.member(), Math.max(minimum, each.millis() * 1_000_000L));
            }
        }
    }

    /// The process stops. Its last report leaves at once, because the links close next.
    public void stop(Report.Phase last) {
        phase = last;
        publish();
        sender.sendLast(self);
        wake();
    }

    // --- work

    public long alarm() {
        return Math.min(due, nextRound);
    }

    public void run() {
        long now = clock.now();
        if (now < due) {
            return;
        }
        watches.checkSilence();
        chooseNeighbours();
        if (now >= nextBeat) {
            nextBeat = beatAfter(now);
            beat();
        }
        watches.endUnwanted();
        List<Peer> strangers = newNeighbours.stream()
                .filter(each -> !graph.isReachable(each.origin()))
                .toList();
        if (now >= schedule.alarm()) {
            publish();
        } else if (now >= nextUpdate || now >= verdicts.alarm()) {
            updateGraph();
        }
        greetNewNeighbours(strangers);
        reports.run();
        probes.run();
        verdicts.expire(watches.heardUntil());
        long verdictDue = verdicts.alarm();
        long nextVerdict = verdictDue > now ? verdictDue : now + timing.step() / 2;
        due = Math.min(Math.min(nextBeat, watches.alarm()), Math.min(probes.alarm(), nextVerdict));
        scheduleReports();
        due = Math.min(due, areCandidatesOutdated() ? Math.max(now, nextCandidates) : Timing.NEVER);
    }

    private boolean areCandidatesOutdated() {
        return listVersion != roster.listVersion() || verdictsVersion != verdicts.version();
    }

    private void chooseNeighbours() {
        if (areCandidatesOutdated() && clock.now() >= nextCandidates) {
            nextCandidates = clock.now() + timing.step();
            listVersion = roster.listVersion();
            verdictsVersion = verdicts.version();
            candidates = Rings.candidates(self, roster.others(), verdicts::isAbsent);
        }
        watches.chooseNeighbours(candidates);
    }

    /// A process that has just started also needs the view of its peer, which comes only with the complete reports.
    private void greetNewNeighbours(List<Peer> strangers) {
        for (Peer peer : newNeighbours) {
            if (!strangers.contains(peer)) {
                sender.sendRecent(peer, List.of());
            } else if (network.usesOffers() && wasInformed) {
                sender.compareIds(peer);
            } else {
                sender.compare(peer);
            }
        }
        newNeighbours.clear();
    }

    private void beat() {
        watches.beatAll();
        if (overload.delaysStart() && !watches.reachesNearlyAll()) {
            verdicts.awaitUnreached(Math.min(clock.now() + timing.suspicionInDoubt(), slowStartUntil));
        }
        boolean usesOffers = network.usesOffers();
        wasInformed = wasInformed || usesOffers && isInformed();
        if (phase == Report.Phase.RESUMING && clock.now() >= resumingUntil) {
            phase = Report.Phase.RUNNING;
            schedule.request(timing.step(), Need.NEW_PATH);
        }
        for (Watch watch : watches.all()) {
            Peer peer = watch.peer();
            if (watch.isUp()
                    && peer != null
                    && !peer.isFull()
                    && watch.hashes.compare(graph.hash(), isOverloaded(), usesOffers)) {
                sender.compare(peer);
            }
            if (hasOutdatedRoundTrip(watch)) {
                schedule.request(timing.broken(), Need.SPARE);
            }
        }
        if (!isOverloaded()) {
            inquiries.ask(verdicts.suspectsUntil(clock.now() + 2 * timing.beat()));
            if (failures.update(failingMembers())) {
                schedule.request(timing.broken(), Need.SPARE);
            }
        }
        if (network.hasSecurity() && challenges.check(self)) {
            schedule.request(timing.spareLink(), Need.CORRECTION);
        }
        inquiries.expire();
        graph.expire(clock.now() - timing.timeout(), roster);
        verdicts.notices().retain(each -> roster.isMember(each) || graph.newest(each) != null);
        if (sweptVersion != roster.listVersion() && clock.now() >= nextSweep) {
            sweep();
        }
    }

    /// The first round trip of a watch is often measured while a process starts. Later changes cause no report, so
    /// that a constant network is idle.
    private boolean hasOutdatedRoundTrip(Watch watch) {
        return watch.isUp()
                && !isOverloaded()
                && watch.age() / timing.broken() == 1
                && watch.roundTripMicros()
                        < Math.min(watch.reportedMicros() / 2, watch.reportedMicros() - MIN_CORRECTION_MICROS);
    }

    private Set<Origin> failingMembers() {
        Set<Origin> failing = new LinkedHashSet<>();
        for (Watch watch : watches.all()) {
            if (watch.isNeighbour() && !watch.isUp()) {
                failing.add(watch.member);
            }
        }
        // While new links keep coming, the mesh is still being built.
        if (network.connectsToAll()
                && clock.now() >= grownAt + timing.timeout()
                && network.peers().size() < graph.reachable() - 1) {
            roster.others().stream()
                    .map(Member::origin)
                    .filter(each -> network.peer(each) == null)
                    .forEach(failing::add);
        }
        return failing;
    }

    /// Suspects the members that this process has never reached. A new member is usually reachable before this runs.
    private void sweep() {
        long nanos = timing.restart() - (sweptVersion < 0 ? timing.timeout() : 0);
        sweptVersion = roster.listVersion();
        nextSweep = clock.now() + timing.timeout();
        graph.membersChanged(roster);
        for (Member member : roster.others()) {
            if (!graph.isReachable(member.origin())) {
                verdicts.suspect(member.origin(), Cause.NEVER_REACHED, nanos);
            }
        }
    }

    private void publish() {
        List<Contact> contacts = new ArrayList<>();
        for (Watch watch : watches.all()) {
            if (watch.isUp()) {
                watch.roundTripReported();
                contacts.add(new Contact(watch.member, Report.State.HEARD, 0, 0, watch.roundTripMicros()));
            }
        }
        contacts.addAll(failures.contacts());
        reports.publish(phase, contacts, health);
        schedule.published();
        updateGraph();
    }

    private void updateGraph() {
        if (!graph.needsUpdate()) {
            return;
        }
        long shortest = BATCH_NANOS + BATCH_NANOS_PER_MEMBER * graph.size();
        boolean isBusy = clock.now() < nextUpdate + timing.step();
        batchNanos = isBusy ? Math.clamp(2 * batchNanos, shortest, MAX_BATCH_FACTOR * shortest) : shortest;
        nextUpdate = clock.now() + Math.max(batchNanos, isOverloaded() ? timing.overdue() : 0);
        Graph.Changes changes = graph.update();
        sender.forward(changes, batchNanos);
        changes.news().forEach(vertex -> takeNotice(vertex.origin));
        changes.reached().forEach(this::takeNotice);
        changes.reached().forEach(verdicts::reached);
        changes.lost().forEach(this::suspect);
        if (!changes.lost().isEmpty() || !changes.reached().isEmpty()) {
            verdicts.adjustDeadlines(graph.reachable());
            if (!isOverloaded()) {
                inquiries.reachabilityChanged(!changes.reached().isEmpty());
            }
        }
        if (!changes.lost().isEmpty()) {
            schedule.membersWereLost();
            probes.start();
        }
    }

    private void suspect(Origin member) {
        if (member.name().equals(self.name())) {
            return; // a former directory of this node
        }
        Report last = graph.newest(member);
        switch (last == null ? Report.Phase.RUNNING : last.phase()) {
            case RUNNING, RESUMING ->
                verdicts.suspect(member, Cause.LOST, isOverloaded() ? timing.suspicionInDoubt() : timing.suspicion());
            case RESTARTING -> verdicts.suspect(member, Cause.STOPPED, timing.restart());
            case ENDING -> verdicts.suspect(member, Cause.STOPPED, 0);
        }
    }

    // --- queries

    @Override
    public Origin self() {
        return self;
    }

    @Override
    public boolean isReachable(Origin member) {
        return graph.isReachable(member);
    }

    @Override
    public int reachable() {
        return graph.reachable();
    }

    /// The number of links between this member and each other reachable one. Only reports count, so all nodes compute
    /// the same.
    @Override
    public Map<Origin, Integer> distancesFrom(Origin member, Predicate<Origin> isAvoided) {
        return graph.distancesFrom(member, isAvoided);
    }

    /// Whether this node expects heartbeats from the member, and has not received any data for too long.
    @Override
    public boolean isSilent(Origin member) {
        Watch watch = watches.get(member);
        return watch != null && watch.isSilent();
    }

    /// Whether data arrives on the link, and the peer has not reported that it receives none. Unlike a watch that is
    /// up, this needs no round trip.
    public boolean carriesData(Peer peer) {
        Watch watch = watches.get(peer.origin());
        return clock.now() - peer.receivedAt() < timing.silence() && (watch == null || !watch.isPeerDeaf());
    }

    /// Whether most members around this node are too slow. It then postpones work that is not urgent.
    @Override
    public boolean isOverloaded() {
        return overload.isOverloaded();
    }

    /// False after the start, until a peer has named the members that it misses, or no member is in question.
    public boolean isInformed() {
        return hasViewOfPeer
                || roster.others().stream()
                        .map(Member::origin)
                        .allMatch(each ->
                                graph.isReachable(each) && graph.current(each) != null || verdicts.isAbsent(each));
    }

    @Override
    public int version() {
        return graph.version();
    }

    public Evidence evidence() {
        return new Evidence(self, clock, graph, watches);
    }
}
