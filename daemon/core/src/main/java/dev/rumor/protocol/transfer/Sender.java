package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.links.SendProgress;
import dev.rumor.protocol.links.SendProgress.Cursor;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Routing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/// Sends records from the log to the links: new ones as soon as they arrive, and missing ones that a peer
/// requests.
///
/// For each log that a peer lacks records of, there is one [Cursor], with at most one transfer at a time. A slow
/// peer therefore costs one position per log, and no memory for records.
public final class Sender implements Timed {

    private static final int CHUNK_BYTES = 64 << 10;

    /// With security, the peer verifies each run of another origin. It sends no heartbeat until it has processed a
    /// message, so these messages are small.
    private static final int VERIFIED_CHUNK_BYTES = 8 << 10;

    /// Cursors at the same position share one transfer, so that the host reads and encodes the records once.
    private record Chunk(OriginLog log, Position after, long upTo, boolean isForwarded) {

        // The generated methods of records are linked at their first call, which delays the start of a process.

        @Override
        public boolean equals(Object other) {
            return other instanceof Chunk that
                    && log == that.log
                    && after.equals(that.after)
                    && upTo == that.upTo
                    && isForwarded == that.isForwarded;
        }

        @Override
        public int hashCode() {
            return 31 * log.origin().hashCode() + after.hashCode();
        }
    }

    private final Context context;
    private final Directory directory;
    private final Links links;
    private final Logs logs;
    private final Routing routes;

    /// The cursors that may have something to send.
    private final ArrayDeque<Cursor> queue = new ArrayDeque<>();

    private final Map<Long, List<Cursor>> transfers = new LinkedHashMap<>();
    private long lastReference;

    /// The cursors with new records that are collected for a while before they are sent.
    private final Set<Cursor> collected = new LinkedHashSet<>();

    private long collectedUntil = Context.NEVER;
    private boolean isStopping;

    public Sender(Context context, Directory directory, Links links, Logs logs, Routing routes) {
        this.context = context;
        this.directory = directory;
        this.links = links;
        this.logs = logs;
        this.routes = routes;
    }

    // --- what to send

    /// This node can send new records of this log, which follow `after`.
    ///
    /// @param from the link on which they arrived; null for records of this node
    /// @param isForwarded see [Routing#sends]
    /// @param hasThem whether the peer of another link has these records anyway
    public void added(OriginLog log, Position after, Link from, boolean isForwarded, Predicate<Link> hasThem) {
        if (from != null) {
            from.progress().notNeeded(log.origin());
        }
        List<Cursor> cursors = new ArrayList<>();
        for (Link link : links.all()) {
            if (link != from
                    && link.progress().isPositionKnown()
                    && routes.sends(link, log.origin(), isForwarded)
                    && !hasThem.test(link)) {
                Cursor cursor = link.progress().cursor(log.origin());
                if (cursor == null || cursor.upTo() != Long.MAX_VALUE) {
                    cursor = replaceCursor(link, log, cursor == null ? after : cursor.sent(), Long.MAX_VALUE);
                }
                cursors.add(cursor);
            }
        }
        long time = cursors.isEmpty() || isStopping || !isForwarded ? 0 : routes.collectNanos(log.origin());
        if (time == 0) {
            cursors.forEach(this::enqueue);
        } else {
            collected.addAll(cursors);
            collectedUntil = Math.min(collectedUntil, context.now() + time);
        }
    }

    @Override
    public void expired() {
        if (context.now() >= collectedUntil) {
            sendCollected();
        }
    }

    /// The process stops soon, so this node sends all records without delay.
    public void stop() {
        isStopping = true;
        sendCollected();
    }

    private void sendCollected() {
        collectedUntil = Context.NEVER;
        collected.forEach(this::enqueue);
        collected.clear();
    }

    @Override
    public long alarm() {
        return collectedUntil;
    }

    /// The peer has sent its version vector. From now on, this node sends it the records that it lacks.
    public void positionsKnown(Link link, List<Message.Stored> vector) {
        link.progress().positionLearned();
        Map<Origin, Position> known = new LinkedHashMap<>();
        vector.forEach(each -> known.put(each.origin(), each.upTo()));
        for (OriginLog log : logs.all()) {
            if (log.isInVector() && routes.sends(link, log.origin(), routes.isForwarding())) {
                Position upTo = known.getOrDefault(log.origin(), Position.START);
                if (upTo.number() < available(log).number()) {
                    enqueue(replaceCursor(link, log, upTo, Long.MAX_VALUE));
                }
            }
        }
    }

    /// The peer fetches the stored records that it lacks. From now on, this node sends it all later ones.
    public void startAfterStored(Link link) {
        link.progress().positionLearned();
        for (OriginLog log : logs.all()) {
            if (log.written().number() < available(log).number() && routes.sends(link, log.origin(), true)) {
                enqueue(replaceCursor(link, log, log.written(), Long.MAX_VALUE));
            }
        }
    }

    /// The peer wants the new records of other logs from now on.
    public void subscribed(Link link, Message.Subscribe message) {
        Set<Origin> before =
                Objects.requireNonNullElse(link.route().peerSubscription(), Collections.singleton(directory.origin()));
        Set<Origin> wanted = new LinkedHashSet<>();
        message.logs().forEach(each -> wanted.add(each.origin()));
        link.route().peerSubscribed(message.isDefault() ? null : wanted);
        if (routes.isForwarding() || !link.progress().isPositionKnown()) {
            return;
        }
        before.stream().filter(origin -> !wanted.contains(origin)).forEach(link.progress()::notNeeded);
        for (Message.Wanted each : message.logs()) {
            OriginLog log = logs.get(each.origin());
            if (log != null && !before.contains(log.origin()) && routes.sends(link, log.origin(), false)) {
                enqueue(replaceCursor(link, log, each.after(), Long.MAX_VALUE));
            }
        }
    }

    /// The peer requests records.
    public void requested(Link link, Message.Missing missing) {
        OriginLog log = logs.get(missing.origin());
        // A full log may never get the records before an early run, because it can wait for the peer in turn.
        if (log != null
                && (log.isRepairing(missing.after()) || log.hasEarly(missing.after()) && !logs.hasReachedLimit())) {
            return; // the records are not lost, and the peer asks again
        }
        if (log == null || missing.after().number() >= available(log).number()) {
            context.send(link, new Message.Unavailable(missing.origin(), missing.after(), Position.START, false));
            return;
        }

        // If the peer has not yet got everything that this node sends anyway, continue from the requested position.
        Position end = log.after(missing.upTo() - 1);
        long upTo = link.progress().cursor(log.origin()) != null || end == null ? Long.MAX_VALUE : end.number();
        enqueue(replaceCursor(link, log, missing.after(), upTo));
    }

    private Cursor replaceCursor(Link link, OriginLog log, Position sent, long upTo) {
        return link.progress().continueAfter(log, sent, upTo, routes.isForwardedBy(link, log.origin()));
    }

    private void enqueue(Cursor cursor) {
        if (cursor.wake()) {
            queue.add(cursor);
        }
    }

    /// The last position that this node can send. Its own records must be durable, those of others need not be.
    private Position available(OriginLog log) {
        return directory.isOwn(log.origin()) ? log.written() : log.received();
    }

    /// The last record that this cursor can send now.
    private long end(Cursor cursor) {
        return Math.min(cursor.upTo(), available(cursor.log()).number());
    }

    // --- sending

    /// Requests the next chunk for each cursor that can continue. Returns the links on which they will be sent.
    public Set<Link> send() {
        if (queue.isEmpty()) {
            return Collections.emptySet();
        }
        Set<Link> receivers = new LinkedHashSet<>();
        Map<Chunk, List<Cursor>> chunks = new LinkedHashMap<>();
        while (!queue.isEmpty()) {
            Cursor cursor = queue.remove();
            Link link = cursor.link();
            SendProgress progress = link.progress();
            boolean isCurrent = progress.isCurrent(cursor);
            if (links.get(link.id()) != link) {
                continue;
            }
            if (isCurrent && !progress.hasRoom()) {
                progress.transferBlocked(cursor);
            } else if (isCurrent && skipGaps(cursor)) {
                progress.transferStarted(cursor);
                receivers.add(link);
                link.answerExpected(context.now());
                Chunk chunk = new Chunk(cursor.log(), cursor.sent(), end(cursor), cursor.isForwarded());
                chunks.computeIfAbsent(chunk, any -> new ArrayList<>()).add(cursor);
            } else {
                progress.exhausted(cursor);
                resume(link);
            }
        }
        chunks.forEach(this::request);
        return receivers;
    }

    /// Skips records that this node does not have any more, and reports them to the peer. Returns whether there
    /// is something to send after them.
    private boolean skipGaps(Cursor cursor) {
        while (cursor.sent().number() < end(cursor)) {
            Position next = cursor.log().nextReadable(cursor.sent());
            if (next == null) {
                return true;
            }
            boolean isTrimmed = next.equals(cursor.log().begin());
            context.send(cursor.link(), new Message.Unavailable(cursor.log().origin(), cursor.sent(), next, isTrimmed));
            cursor.advanced(next);
        }
        return false;
    }

    private void request(Chunk chunk, List<Cursor> cursors) {
        long reference = ++lastReference;
        transfers.put(reference, cursors);
        List<Long> receivers = new ArrayList<>(cursors.size());
        cursors.forEach(cursor -> receivers.add(cursor.link().id()));
        context.add(new Effect.SendRuns(
                reference,
                receivers,
                new Message.Delivery(
                        chunk.isForwarded,
                        chunk.log.demand().isUrgent() && chunk.log.demand().urgentUpTo() > chunk.after.number()),
                chunk.log.origin(),
                chunk.after,
                chunk.log.atOrBefore(chunk.upTo),
                context.hasSecurity() && !directory.isOwn(chunk.log.origin()) ? VERIFIED_CHUNK_BYTES : CHUNK_BYTES));
    }

    public void sent(long reference, Position upTo) {
        for (Cursor cursor : finish(reference)) {
            cursor.advanced(upTo);
            enqueue(cursor);
        }
    }

    /// The store has removed the records, or detected damage, since the transfer was requested. It has reported
    /// that before, so that the next attempt skips the records.
    public void notSent(long reference) {
        for (Cursor cursor : finish(reference)) {
            if (cursor.log().nextReadable(cursor.sent()) == null) {
                cursor.link().progress().exhausted(cursor);
            } else {
                enqueue(cursor);
            }
        }
    }

    private List<Cursor> finish(long reference) {
        List<Cursor> cursors = transfers.remove(reference);
        if (cursors == null) {
            return List.of();
        }
        for (Cursor cursor : cursors) {
            cursor.link().progress().transferEnded(cursor);
            resume(cursor.link());
        }
        return cursors;
    }

    /// Continues with the next logs that wait for this link. After a partition, there can be thousands of them.
    public void resume(Link link) {
        link.progress().resume(queue);
    }

    /// Whether all records of this node were sent on all links. A peer that has just connected gets them only
    /// after it has sent its version vector.
    public boolean isIdle() {
        return links.all().stream()
                .allMatch(link -> link.progress().isComplete()
                        && (link.progress().isPositionKnown() || !routes.sends(link, directory.origin(), true)));
    }
}
