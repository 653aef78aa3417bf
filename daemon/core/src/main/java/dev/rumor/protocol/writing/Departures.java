package dev.rumor.protocol.writing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Effect.Reject.Kind;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.presence.Presence;
import dev.rumor.protocol.transfer.AntiEntropy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Lets this node leave the cluster.
///
/// Before this node leaves, it accepts no more records and waits until all connected members have stored its
/// records. Then it publishes its removal, and waits until the peers know about it.
public final class Departures implements Timed {

    private static final long QUERY_NANOS = Duration.ofMillis(500).toNanos();

    /// How long this node waits for all peers after it has published its removal.
    private static final long FAREWELL_NANOS = Duration.ofSeconds(2).toNanos();

    /// The number of the pings that this node sends after its removal.
    private static final long PING = -1;

    private enum State {
        MEMBER,
        HANDING_OVER,
        LEAVING,
        GONE
    }

    private final Context context;

    private final Links links;
    private final Logs logs;
    private final Membership membership;
    private final Presence presence;

    private final Publisher publisher;
    private final AntiEntropy antiEntropy;

    /// The last record of each log that the other members must store before this node leaves.
    private final Map<Origin, Long> required = new LinkedHashMap<>();

    private State state = State.MEMBER;
    private long request;
    private boolean isStopping;

    /// Whether a peer has answered after the removal. An earlier answer can be from a process that has ended
    /// since.
    private boolean isConfirmed;

    private long deadline = Context.NEVER;
    private long farewellEnd;
    private long nextQuery = Context.NEVER;

    /// The members that lack records of this node, or have not answered yet.
    private final TreeSet<String> waiting = new TreeSet<>();

    public Departures(
            Context context,
            Links links,
            Logs logs,
            Membership membership,
            Presence presence,
            Publisher publisher,
            AntiEntropy antiEntropy) {

        this.context = context;
        this.links = links;
        this.logs = logs;
        this.membership = membership;
        this.presence = presence;
        this.publisher = publisher;
        this.antiEntropy = antiEntropy;
    }

    public void requested(Event.LeaveRequested event) {
        if (state != State.MEMBER || presence.isStarting()) {
            context.add(
                    presence.isStarting()
                            ? new Effect.Reject(event.request(), "this node is starting", Kind.NOT_READY)
                            : new Effect.Reject(event.request(), "this node is leaving already", Kind.STOPPING));
            return;
        }
        state = State.HANDING_OVER;
        request = event.request();
        isStopping = event.isStopping();
        deadline = context.now() + event.timeout().toNanos();
        publisher.reject("this node is leaving the cluster");
        required.clear();
        query();
    }

    /// Asks all peers for their version vectors.
    private void query() {
        waiting.clear();
        links.all().forEach(link -> waiting.add(link.name()));
        links.all().forEach(antiEntropy::requestVector);
        nextQuery = context.now() + QUERY_NANOS;
    }

    public void received(Link link, Message.Vector vector) {
        if (state != State.HANDING_OVER || !publisher.isIdle()) {
            return;
        }
        if (required.isEmpty()) {
            logs.all().stream()
                    .filter(log -> log.received().number() != log.commits().closedAt())
                    .forEach(log -> required.put(log.origin(), log.received().number()));
        } else if (requireLogsOfFormerMembers()) {
            query();
            return;
        }
        if (lacksRecords(vector)) {
            return;
        }
        waiting.remove(link.name());
        if (waiting.isEmpty()) {
            leave();
        }
    }

    /// Another member can have handed its records over to this node meanwhile. Returns whether it has.
    private boolean requireLogsOfFormerMembers() {
        boolean hasMore = false;
        for (OriginLog log : logs.all()) {
            long end = log.received().number();
            if (membership.get(log.origin()) == null
                    && end != log.commits().closedAt()
                    && end > required.getOrDefault(log.origin(), 0L)) {
                required.put(log.origin(), end);
                hasMore = true;
            }
        }
        return hasMore;
    }

    private boolean lacksRecords(Message.Vector vector) {
        Map<Origin, Long> stored = new LinkedHashMap<>();
        vector.stored().forEach(each -> stored.put(each.origin(), each.upTo().number()));
        return required.entrySet().stream().anyMatch(log -> stored.getOrDefault(log.getKey(), 0L) < log.getValue());
    }

    private void leave() {
        isConfirmed = false;
        state = State.LEAVING;
        nextQuery = Context.NEVER;
        farewellEnd = context.now() + FAREWELL_NANOS;
        // Without a confirmation, this node must rejoin, so slow peers get all the time that the client allows.
        deadline = isStopping ? farewellEnd : Math.max(deadline, farewellEnd);
        presence.leave();
        links.all().forEach(link -> waiting.add(link.name()));
        completeIfKnown();
    }

    /// Completes the request if all peers know about the removal.
    private void completeIfKnown() {
        if (waiting.isEmpty()) {
            complete();
        }
    }

    /// Called after the changed entries were sent. A peer that answers the ping has handled the removal, because
    /// messages arrive in order.
    public void entriesSent() {
        if (state == State.LEAVING && !waiting.isEmpty()) {
            context.send(List.copyOf(links.all()), new Message.Ping(PING));
        }
    }

    public void received(Link link, Message.Pong pong) {
        if (state == State.LEAVING && pong.number() == PING) {
            isConfirmed = true;
            deadline = Math.max(farewellEnd, context.now());
            waiting.remove(link.name());
            completeIfKnown();
        }
    }

    public void unlinked(Link link) {
        if (state == State.LEAVING && waiting.remove(link.name())) {
            completeIfKnown();
        }
    }

    private void complete() {
        // If all members leave at the same time, each of them has handed its records to the others.
        boolean isEmpty = presence.isClusterEmpty();
        if (!isStopping && (isEmpty || !isConfirmed)) {
            presence.rejoin();
            remain(isEmpty ? "all other members have left too" : "no other member has confirmed that it leaves");
            return;
        }
        state = State.GONE;
        deadline = Context.NEVER;
        context.add(new Effect.Complete(request));
    }

    private void remain(String reason) {
        state = State.MEMBER;
        deadline = Context.NEVER;
        nextQuery = Context.NEVER;
        publisher.reject("");
        context.add(new Effect.Reject(request, "this node remains a member: " + reason, Kind.NOT_READY));
    }

    @Override
    public void expired() {
        if (context.now() >= deadline) {
            if (state == State.LEAVING) {
                complete();
            } else {
                remain(problem());
            }
        } else if (context.now() >= nextQuery) {
            query();
        }
    }

    private String problem() {
        if (!waiting.isEmpty()) {
            return "these members have not stored all of its records: " + String.join(", ", waiting);
        }
        return publisher.isIdle() ? "it is not connected to another member" : "its last records are not written yet";
    }

    @Override
    public long alarm() {
        return Math.min(deadline, nextQuery);
    }
}
