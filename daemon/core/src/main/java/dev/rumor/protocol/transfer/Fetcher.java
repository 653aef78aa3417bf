package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Relay;
import dev.rumor.protocol.routing.Routing;
import dev.rumor.protocol.routing.ZoneTransfers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Requests missing records, from one member at a time for each log.
///
/// Most records arrive without a request. If a peer has records that this node lacks, the fetcher therefore
/// waits for a moment before it requests them. If no member has the records any more, it skips them.
public final class Fetcher implements Timed {

    /// How long records can take to arrive without a request.
    private static final long PATIENCE_NANOS = Duration.ofMillis(200).toNanos();

    /// How long a member can take to send the next records. Doubles after each attempt.
    private static final long MIN_TIMEOUT_NANOS = Duration.ofSeconds(2).toNanos();

    private static final long MAX_TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();

    /// Without connections, requests can be lost, and only a new request shows that a partition has ended.
    private static final long MIN_DATAGRAM_TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long MAX_DATAGRAM_TIMEOUT_NANOS = Duration.ofSeconds(2).toNanos();

    /// How long this node tries to reach the origin of records that its peers have trimmed.
    private static final long ORIGIN_NANOS = Duration.ofMinutes(1).toNanos();

    /// How long this node waits for a link to a member that has records which its peers have trimmed.
    private static final long DETOUR_NANOS = Duration.ofSeconds(30).toNanos();

    /// A member that others can reach ends its absence within this time.
    private static final long ABSENT_NANOS = Duration.ofSeconds(5).toNanos();

    /// A source that has sent a part of a message within this time is probably sending a large run.
    private static final long PART_NANOS = Duration.ofSeconds(1).toNanos();

    /// A busy link can also carry other records, so this node waits for it at most this long.
    private static final long MAX_TRANSFER_NANOS = Duration.ofMinutes(1).toNanos();

    private static final int MAX_REQUESTS = 100_000;

    /// To find lost records, a node connects to this number of members at the same time.
    private static final int MAX_VISITS = 16;

    /// Identifies a request: the end of a log, or its first damaged range.
    private record Key(Origin origin, boolean isRepair) {}

    /// A member does not have the next records.
    ///
    /// @param member the entry of this member at that time; null if it was not known yet
    /// @param isDiverged whether it has another continuation of the log, and will never get these records
    private record Refusal(Member member, Message.Unavailable answer, boolean isDiverged) {}

    private static final class Request {
        /// The last record that some member has.
        private long target;

        /// The records after this position are missing. All refusals refer to them.
        private Position after;

        private long deadline;

        /// When the request was created, or records have last arrived.
        private long waitingSince;

        /// Whether the missing records have passed this node, so that no peer sends them without a request.
        private boolean wasPassed;

        private long timeout;

        /// The link on which the records were requested; null if they were not requested yet.
        private Link source;

        /// The last record that the peers of these links have.
        private final Map<Link, Long> offers = new LinkedHashMap<>();

        /// The records that these peers have skipped.
        private final Map<Link, Message.Skipped> skippedBy = new LinkedHashMap<>();

        /// By the name of the member.
        private final Map<String, Refusal> refusals = new TreeMap<>();

        /// Whether all members have refused once before. Some of them may have got the records from others
        /// since.
        private boolean wasRefused;

        /// The number of branches that this node knew when [#wasRefused] was set.
        private int knownBranches;

        /// Whether no peer could provide the records at the last attempt.
        private boolean lacksSource;

        /// Since when this node waits for the origin, or [Context#NEVER].
        private long awaitsOriginSince = Context.NEVER;

        /// Forgets the refusals if other records are missing now.
        private void moveTo(Position position) {
            if (!position.equals(after)) {
                after = position;
                refusals.clear();
                wasRefused = false;
                awaitsOriginSince = Context.NEVER;
            }
        }
    }

    private final Context context;
    private final RandomGenerator random;
    private final Links links;
    private final Logs logs;
    private final Routing routes;
    private final Membership membership;
    private final ZoneTransfers zones;
    private final Relay relay;
    private final Map<Key, Request> requests = new LinkedHashMap<>();
    private final String ownName;
    private final long minTimeout;
    private final long maxTimeout;
    private final boolean isPushEnabled;

    /// How long the members of a mesh may collect records before they send them. 0 without connections, because a
    /// missing record is then usually lost.
    private final long collectNanos;

    private long alarm = Context.NEVER;

    public Fetcher(
            Context context,
            Settings settings,
            RandomGenerator random,
            Links links,
            Logs logs,
            Routing routes,
            Membership membership,
            ZoneTransfers zones,
            Relay relay) {
        this.relay = relay;
        this.zones = zones;
        this.isPushEnabled = settings.gossip().isPushEnabled();
        this.collectNanos =
                settings.hasConnections() ? settings.deliveryBudget().toNanos() : 0;
        this.minTimeout = settings.hasConnections() ? MIN_TIMEOUT_NANOS : MIN_DATAGRAM_TIMEOUT_NANOS;
        this.maxTimeout = settings.hasConnections() ? MAX_TIMEOUT_NANOS : MAX_DATAGRAM_TIMEOUT_NANOS;
        this.ownName = settings.name();
        this.context = context;
        this.random = random;
        this.links = links;
        this.logs = logs;
        this.routes = routes;
        this.membership = membership;
    }

    // --- missing records

    /// The peer has sent a run that is too early, or for which there is no room.
    public void notStored(Link link, Run run) {
        offered(link, run.origin(), run.end());
        Request request = requests.get(new Key(run.origin(), false));
        if (request != null) {
            request.wasPassed = true;
        }
    }

    /// The records that a peer has just offered have passed it before it became a neighbour of this node.
    void missed(Origin origin) {
        Request request = requests.get(new Key(origin, false));
        if (request != null && request.source == null) {
            request.wasPassed = true;
            retryNow(request);
        }
    }

    /// The peer has all records of this origin up to a position.
    private void offered(Link link, Origin origin, Position upTo) {
        if (upTo.number() > position(new Key(origin, false)).number()) {
            offered(link, new Key(origin, false), upTo.number(), routes.receives(origin));
        }
        OriginLog log = logs.get(origin);
        if (log != null
                && !log.damaged().isEmpty()
                && upTo.number() > log.damaged().getFirst().after().number()
                && log.contains(upTo)) {
            offered(link, new Key(origin, true), upTo.number(), false);
        }
    }

    /// The peer has sent this part of its version vector.
    void offered(Link link, Message.Stored stored) {
        offered(link, stored.origin(), stored.upTo());
        for (boolean isRepair : new boolean[] {false, true}) {
            Request request = requests.get(new Key(stored.origin(), isRepair));
            if (request != null) {
                request.skippedBy.put(link, stored.skipped());
                withdrawRefusal(link, stored, request);
            }
        }
    }

    /// A vector ends before damaged records. If it passes those that the peer has refused, the peer has received or
    /// repaired them, and it can be the only member that this node can ask.
    private static void withdrawRefusal(Link link, Message.Stored stored, Request request) {
        Refusal refusal = request.refusals.get(link.name());
        if (refusal == null || refusal.answer.isTrimmed() || refusal.isDiverged) {
            return;
        }
        long first = request.after.number() + 1;
        long end = Math.max(first, refusal.answer.next().number());
        if (stored.upTo().number() >= end && !stored.skipped().contains(first)) {
            request.refusals.remove(link.name());
        }
    }

    /// The version vector of the peer omits the logs that it has closed. If too few members confirm that, this node
    /// must reach the same end itself.
    public void offeredClosedLogs(Link link, List<Entry> entries) {
        for (Entry entry : entries) {
            Removal known = membership.removal(entry.origin());
            if (entry instanceof Removal removal
                    && known != null
                    && logs.get(known.origin()) != null
                    && removal.storedUpTo()
                            > Math.max(
                                    known.storedUpTo(),
                                    logs.received(known.origin()).number())) {
                offered(link, new Key(known.origin(), false), removal.storedUpTo(), false);
            }
        }
    }

    private void offered(Link link, Key key, long upTo, boolean arrivesAnyway) {
        Request request = request(key, upTo, arrivesAnyway ? PATIENCE_NANOS : 0);
        if (request != null) {
            request.offers.merge(link, upTo, Math::max);
        }
    }

    /// Returns null if there are too many requests.
    private Request request(Key key, long upTo, long patience) {
        Request request = requests.get(key);
        if (request == null && requests.size() < MAX_REQUESTS) {
            request = new Request();
            request.timeout = minTimeout;
            request.deadline = context.now() + patience;
            request.waitingSince = context.now();
            requests.put(key, request);
            alarm = Math.min(alarm, request.deadline);
        }
        if (request != null) {
            request.target = Math.max(request.target, upTo);
        }
        return request;
    }

    /// Some stored records of this log cannot be read any more.
    public void damaged(OriginLog log) {
        if (log.damaged().isEmpty()) {
            return;
        }
        Gap next = log.damaged().getFirst();
        Request request = request(new Key(log.origin(), true), next.upTo().number(), PATIENCE_NANOS);
        if (request != null && request.after != null && !request.after.equals(next.after())) {
            request.moveTo(next.after());
            retryNow(request);
        }
    }

    private void retryNow(Request request) {
        request.deadline = context.now();
        alarm = context.now();
    }

    /// The position after which the next records are missing.
    private Position position(Key key) {
        return key.isRepair() ? logs.get(key.origin()).damaged().getFirst().after() : logs.received(key.origin());
    }

    /// The end of the records to skip, if the peers have only records after `next`. Damaged records end where
    /// intact ones follow.
    private Position end(Key key, Position next) {
        if (!key.isRepair()) {
            return next;
        }
        Position end = logs.get(key.origin()).damaged().getFirst().upTo();
        return next == null || next.number() > end.number() ? end : next;
    }

    private boolean isComplete(Key key, Request request) {
        if (key.isRepair()) {
            OriginLog log = logs.get(key.origin());
            return log == null || log.damaged().isEmpty();
        }
        return position(key).number() >= request.target;
    }

    /// Whether this node lacks records that a peer can provide.
    public boolean isFetching() {
        return requests.values().stream().anyMatch(request -> !request.lacksSource);
    }

    /// For each log that lacks records which a peer can provide, the last of them.
    public Map<Origin, Long> targets() {
        Map<Origin, Long> targets = new LinkedHashMap<>();
        requests.forEach((key, request) -> {
            if (!key.isRepair() && !request.lacksSource) {
                targets.put(key.origin(), request.target);
            }
        });
        return targets;
    }

    /// Like [#targets] for the logs of one host, but also those that no peer can provide at present.
    Map<Origin, Long> targetsOf(String host) {
        Map<Origin, Long> targets = new LinkedHashMap<>();
        requests.forEach((key, request) -> {
            if (!key.isRepair() && key.origin().name().equals(host) && !isComplete(key, request)) {
                targets.put(key.origin(), request.target);
            }
        });
        return targets;
    }

    /// Whether this node has requested records of this origin from the peer.
    public boolean hasRequested(Link link, Origin origin) {
        return !requests.isEmpty()
                && (hasRequested(link, new Key(origin, false)) || hasRequested(link, new Key(origin, true)));
    }

    /// Whether the peer probably has this run, which has arrived on another link. Call this before [#progressed].
    public boolean wouldReturn(Run run, Link link) {
        Request request = requests.get(new Key(run.origin(), false));
        long offered = request == null ? 0 : request.offers.getOrDefault(link, 0L);
        return zones.wouldReturn(run, link, offered >= run.end().number());
    }

    /// Whether the peer has the records of the first damaged range of this log. Its log contains a position that
    /// follows them, so they are not those of another continuation.
    public boolean canRepair(Link link, OriginLog log) {
        Request request = log == null || log.damaged().isEmpty() ? null : requests.get(new Key(log.origin(), true));
        if (request == null) {
            return false;
        }
        Gap damaged = log.damaged().getFirst();
        Message.Skipped skipped = request.skippedBy.getOrDefault(link, Message.Skipped.NONE);
        // A gap can lead from another continuation to the end of the range.
        return request.offers.getOrDefault(link, 0L) >= damaged.upTo().number()
                && !skipped.contains(damaged.upTo().number());
    }

    private boolean hasRequested(Link link, Key key) {
        Request request = requests.get(key);
        return request != null && request.source == link;
    }

    // --- answers

    /// Records have arrived.
    public void progressed(Origin origin, boolean isRepair) {
        Key key = new Key(origin, isRepair);
        Request request = requests.get(key);
        if (request == null) {
            return;
        }
        if (isComplete(key, request)) {
            requests.remove(key);
            return;
        }
        request.waitingSince = context.now();
        request.timeout = minTimeout;
        request.deadline = context.now() + request.timeout;
        alarm = Math.min(alarm, request.deadline);
        request.moveTo(position(key));
    }

    /// The peer does not have the next records. If it has not trimmed them, only the answer to the last request
    /// counts: an older one can have been delayed until the peer has received the records.
    public void refused(Link link, Message.Unavailable answer) {
        if (answer.next().number() > 0
                && answer.next().number() <= answer.after().number()) {
            return;
        }
        if (isMoved(answer)) {
            diverged(link, answer.origin(), answer.after());
        } else {
            refused(link, answer, false);
        }
    }

    private void diverged(Link link, Origin origin, Position after) {
        refused(link, new Message.Unavailable(origin, after, Position.START, false), true);
    }

    private void refused(Link link, Message.Unavailable answer, boolean isDiverged) {
        if (answer.next().number() > 0) {
            offered(link, new Key(answer.origin(), false), answer.next().number(), false);
        }
        for (boolean isRepair : new boolean[] {false, true}) {
            Key key = new Key(answer.origin(), isRepair);
            Request request = requests.get(key);
            if (request != null
                    && (request.source == link || answer.isTrimmed())
                    && !isComplete(key, request)
                    && answer.after().equals(position(key))) {
                request.moveTo(answer.after());
                request.refusals.put(link.name(), new Refusal(membership.get(link.name()), answer, isDiverged));
                request.timeout = minTimeout; // the network works again
                request.source = null;
                retryNow(request);
            }
        }
    }

    /// A member without a link cannot refuse a request, but its receipt shows whether it lacks the next records.
    /// Neither can it provide records that the peer in between has trimmed.
    void described(Link link, Message.Receipt receipt) {
        for (boolean isRepair : new boolean[] {false, true}) {
            Request request = requests.get(new Key(receipt.origin(), isRepair));
            if (request != null && !request.refusals.isEmpty()) {
                described(link, receipt, request);
            }
        }
    }

    private void described(Link link, Message.Receipt receipt, Request request) {
        String name = receipt.member().name();
        long first = request.after.number() + 1;
        Refusal ofPeer = request.refusals.get(link.name());
        // A receipt has no hash for the end of a gap, but it can confirm the end that the peer has named.
        Position end = ofPeer == null ? Position.START : ofPeer.answer.next();
        Message.Skipped skipped = receipt.skipped();
        boolean isTrimmedOnTheWay = ofPeer != null && ofPeer.answer.isTrimmed();
        boolean hasGap = skipped.contains(first) && (!isTrimmedOnTheWay || skipped.contains(end.number()));
        boolean isOutOfReach = isTrimmedOnTheWay
                && context.now() >= request.waitingSince + DETOUR_NANOS
                && routes.indirectMembers().contains(receipt.member());
        if (receipt.upTo().number() < first || hasGap || isOutOfReach) {
            long known = isOutOfReach ? receipt.upTo().number() : skipped.upTo();
            Position next = known >= end.number() ? end : Position.START;
            Message.Unavailable answer = new Message.Unavailable(receipt.origin(), request.after, next, false);
            request.refusals.putIfAbsent(name, new Refusal(membership.get(name), answer, false));
        }
    }

    /// A member without a link has trimmed records. The peer in between can have skipped them for that reason, but
    /// reports them like lost ones. Only its answer has the hash for the end of the gap.
    void trimmed(Link link, String member, Message.Trimmed trimmed) {
        for (boolean isRepair : new boolean[] {false, true}) {
            Request request = requests.get(new Key(trimmed.origin(), isRepair));
            Refusal ofPeer = request == null ? null : request.refusals.get(link.name());
            Position end = ofPeer == null ? Position.START : ofPeer.answer.next();
            if (end.number() > 0 && end.number() <= trimmed.upTo()) {
                Message.Unavailable answer = new Message.Unavailable(trimmed.origin(), request.after, end, true);
                request.refusals.put(member, new Refusal(membership.get(member), answer, false));
            }
        }
    }

    /// Whether the peer had records of a branch that it did not know yet. If it has trimmed the begin of the branch,
    /// it cannot divide its log any more, and all members have to skip to the same position.
    private boolean isMoved(Message.Unavailable answer) {
        Request request = requests.get(new Key(answer.origin(), false));
        if (request != null
                && request.wasRefused
                && request.knownBranches == membership.branches().size()
                && !logs.isFirstOfBranch(answer.origin(), answer.next())) {
            return false; // the peer has received all branches before the second request
        }
        return answer.next().number() > 0
                && (answer.isTrimmed()
                        ? logs.isFirstOfBranch(answer.origin(), answer.next())
                        : logs.isMoved(answer.origin(), answer.next()));
    }

    /// The peer has another continuation of this log, so it cannot repair the damaged records of this one.
    ///
    /// A request for the next records waits for the division of the log. With security, the writer has to
    /// see the fork first. If it has trimmed that part, it never will, so this node continues where the log
    /// of the writer begins.
    public void diverged(Link link, Origin origin) {
        Key key = new Key(origin, true);
        if (hasRequested(link, key)) {
            diverged(link, origin, requests.get(key).after);
        }
        Request next = requests.get(new Key(origin, false));
        if (next != null && next.source == link && context.hasSecurity() && membership.get(origin) != null) {
            Refusal ofWriter = next.refusals.get(origin.name());
            if (ofWriter != null && ofWriter.answer.isTrimmed()) {
                diverged(link, origin, next.after);
            }
        }
    }

    /// The peer has sent a run that contradicts the log. It would answer the next request for a repair in the same way.
    public void contradicted(Link link, Run run) {
        Request repair = requests.get(new Key(run.origin(), true));
        if (repair != null
                && repair.skippedBy.containsKey(link)
                && run.previous().equals(repair.after)) {
            diverged(link, run.origin());
        }
    }

    public void unlinked(Link link) {
        for (Request request : requests.values()) {
            request.offers.remove(link);
            request.skippedBy.remove(link);
            if (request.source == link) {
                request.source = null;
                retryNow(request);
            }
        }
    }

    // --- requests

    @Override
    public void expired() {
        if (context.now() < alarm) {
            return;
        }
        alarm = Context.NEVER;
        Key first = logs.hasReachedLimit() ? firstKey() : null;
        Map<Link, List<Message.Missing>> messages = new LinkedHashMap<>();
        new LinkedHashMap<>(requests).forEach((key, request) -> {
            if (isComplete(key, request)) {
                requests.remove(key);
            } else if (context.now() >= request.deadline) {
                proceed(key, request, first == null || key.origin().compareTo(first.origin()) <= 0, messages);
            }
            if (requests.containsKey(key)) {
                alarm = Math.min(alarm, request.deadline);
            }
        });
        messages.forEach((link, missing) -> context.send(link, new Message.Fetch(missing)));
    }

    /// If the logs are full, all members request the records of the same origin first. As soon as all
    /// have stored them, they can remove them. Repaired records need no additional space, and records
    /// without a source must not delay the others.
    private Key firstKey() {
        Key first = null;
        for (Key key : requests.keySet()) {
            boolean isBefore = first == null || key.origin().compareTo(first.origin()) < 0;
            boolean isWanted = !key.isRepair() && !requests.get(key).lacksSource;
            first = isBefore && isWanted && logs.hasReserve(key.origin()) ? key : first;
        }
        return first;
    }

    private void proceed(Key key, Request request, boolean isAllowed, Map<Link, List<Message.Missing>> messages) {
        request.moveTo(position(key));
        // A member that has started again can have the records, because its disk was restored from a backup.
        request.refusals
                .entrySet()
                .removeIf(each -> !Objects.equals(each.getValue().member, membership.get(each.getKey()))
                        || isMoved(each.getValue().answer));
        if (key.isRepair()) {
            request.target = logs.get(key.origin()).damaged().getFirst().upTo().number();
        }
        if (logs.isStoreBehind()) {
            // The peers would send the same records again and again.
            request.source = null;
            request.deadline = context.now() + PATIENCE_NANOS;
            return;
        }
        boolean hasRoom = key.isRepair() || isAllowed && logs.hasReserve(key.origin());
        Link source = hasRoom ? chooseSource(key, request) : null;
        request.lacksSource = hasRoom && source == null;
        if (source != null && isOnTheWay(key, request, source)) {
            request.deadline = context.now() + PATIENCE_NANOS;
            return;
        }
        if (source != null) {
            request.timeout = Math.min(maxTimeout, request.source == null ? request.timeout : 2 * request.timeout);
            request.source = source;
            request.deadline = context.now() + request.timeout;
            messages.computeIfAbsent(source, any -> new ArrayList<>())
                    .add(new Message.Missing(key.origin(), request.after, request.target));
            return;
        }
        request.source = null;
        boolean needsOnlyRoom = !hasRoom && request.refusals.isEmpty();
        request.deadline = context.now() + (needsOnlyRoom ? PATIENCE_NANOS : MIN_TIMEOUT_NANOS);
        boolean isRepairing = key.isRepair() && logs.get(key.origin()).isRepairing(request.after);
        if (!request.refusals.isEmpty() && !isRepairing) {
            skip(key, request);
        }
    }

    /// Whether a new request would probably cause a second copy, because the first one is slow or a member still
    /// collects it.
    private boolean isOnTheWay(Key key, Request request, Link source) {
        long waited = context.now() - request.waitingSince;
        if (request.source != null) {
            return waited < MAX_TRANSFER_NANOS && context.now() - request.source.partAt() < PART_NANOS;
        }
        boolean isExpected = isPushEnabled && !key.isRepair() && !request.wasPassed && request.refusals.isEmpty();
        long patience = zones.isBusy() ? MAX_TRANSFER_NANOS : ZoneTransfers.PATIENCE_NANOS;
        // Nobody collects the records that this node has missed before the link existed.
        boolean isCollected = waited < collectNanos
                && source.connectedAt() + collectNanos <= request.waitingSince
                && !routes.isForwarding()
                && routes.receives(key.origin());
        return isExpected && (isCollected || waited < patience && zones.crossesZones(source));
    }

    /// Chooses a random peer that has offered the records. If all of them have refused, chooses any other peer.
    /// Returns null if all peers have refused.
    private Link chooseSource(Key key, Request request) {
        List<Link> candidates = new ArrayList<>();
        for (Link link : request.offers.keySet()) {
            if (!request.refusals.containsKey(link.name())) {
                candidates.add(link);
            }
        }
        // A peer that has no further records does not answer, and each attempt doubles the timeout.
        Predicate<Link> hasMore = link -> request.offers.get(link) > request.after.number();
        if (candidates.stream().anyMatch(hasMore)) {
            candidates.removeIf(hasMore.negate());
        }
        // The reads of a faulty disk can hang too.
        Predicate<Link> isBehind = link -> membership.isBehind(link.origin());
        if (request.source == null && !candidates.stream().allMatch(isBehind)) {
            candidates.removeIf(isBehind);
        }
        if (request.source == null && !candidates.stream().allMatch(zones::crossesZones)) {
            candidates.removeIf(zones::crossesZones);
        }
        if (candidates.size() > 1) {
            candidates.remove(request.source);
        }
        if (candidates.isEmpty() && (key.isRepair() || !request.refusals.isEmpty())) {
            for (Link link : links.all()) {
                if (!request.refusals.containsKey(link.name())) {
                    candidates.add(link);
                }
            }
        }
        return candidates.isEmpty() ? null : candidates.get(random.nextInt(candidates.size()));
    }

    /// All peers lack the next records. If one of them has trimmed them and the origin lacks them too, or if this
    /// node has asked all members, nobody can provide the records any more, and the log continues after them.
    private void skip(Key key, Request request) {
        Position next = null;
        boolean isTrimmed = false;
        for (Refusal refusal : request.refusals.values()) {
            boolean isConfirmed = isConfirmed(key.origin(), refusal, request);
            if (!isConfirmed && !key.isRepair()) {
                continue; // an answer can only shorten a damaged range, so a repair needs no proof for it
            }
            Position other = refusal.answer.next();
            boolean isCloser = next == null || other.number() < next.number();
            next = other.number() > 0 && isCloser ? other : next;
            isTrimmed |= refusal.answer.isTrimmed() && isConfirmed;
        }
        if (isTrimmed ? awaitsOrigin(key.origin(), request) : !visitOthers(key.origin(), request)) {
            return;
        }
        if (!isTrimmed && !request.wasRefused) {
            request.wasRefused = true;
            request.knownBranches = membership.branches().size();
            request.refusals.clear();
            return;
        }
        if (next == null && !key.isRepair()) {
            requests.remove(key);
        } else if (key.isRepair() || !isUnknownBranch(key.origin(), next)) {
            logs.skip(key.origin(), new Gap(request.after, end(key, next)));
            // A reserved origin has no log yet, so an immediate attempt would fail again.
            if (logs.get(key.origin()) != null) {
                request.deadline = context.now();
            }
        }
    }

    /// Whether the origin continues another log of this node. The entry of that branch is still on its way, and the
    /// records can move only into an empty log.
    private boolean isUnknownBranch(Origin origin, Position begin) {
        return membership.writerOf(origin) == null
                && logs.received(origin).equals(Position.START)
                && logs.all().stream()
                        .anyMatch(each -> each.origin().name().equals(origin.name())
                                && membership.writerOf(each.origin()) != null
                                && each.contains(begin));
    }

    /// Members have different limits, so the origin can still have records that the peers have trimmed. Nobody has
    /// kept them for a joining member, which would only miss the next records while it waits.
    private boolean awaitsOrigin(Origin origin, Request request) {
        Member member = membership.get(origin);
        boolean canAsk = member != null
                && !origin.name().equals(ownName)
                && membership.verdicts().absentNanos(origin) < ABSENT_NANOS
                && !member.details().has(Details.STOPPED)
                && membership.named(ownName).stream().anyMatch(Member::isActive);
        if (!canAsk || request.refusals.containsKey(origin.name())) {
            return false;
        }
        request.awaitsOriginSince = Math.min(request.awaitsOriginSince, context.now());
        ask(member, origin);
        return context.now() < request.awaitsOriginSince + ORIGIN_NANOS;
    }

    /// With security, one member must not make this node skip the records of another one. The origin itself has
    /// to report the gap, or a second member has to lack these records too.
    private boolean isConfirmed(Origin origin, Refusal refusal, Request request) {
        if (!context.hasSecurity()
                || membership.get(origin) == null
                || membership.isPair() && refusal.member != null
                || refusal == request.refusals.get(origin.name())) {
            return true;
        }
        Position next = refusal.answer.next();
        List<Position> others = request.refusals.values().stream()
                .filter(each -> each != refusal && each.member != null)
                .map(each -> each.answer.next())
                .filter(each -> each.number() >= next.number())
                .toList();
        return next.number() > 0
                && !others.isEmpty()
                && others.stream().allMatch(each -> each.number() > next.number() || each.equals(next));
    }

    /// Connects to members that this node has not asked yet. Returns whether it has asked all of them. Members
    /// that are not active yet can have records too, at least their own.
    private boolean visitOthers(Origin origin, Request request) {
        int unasked = 0;
        for (Member member : membership.others()) {
            if (!request.refusals.containsKey(member.name()) && unasked < MAX_VISITS) {
                unasked++;
                ask(member, origin);
            }
        }
        return unasked == 0;
    }

    /// The dial can fail, so a member behind a detour also gets a query.
    private void ask(Member member, Origin origin) {
        routes.visit(member);
        if (routes.indirectMembers().contains(member.origin())) {
            relay.send(List.of(member.origin()), new Message.Statements(List.of(), List.of(), List.of(origin)));
        }
    }

    @Override
    public long alarm() {
        return alarm;
    }
}
