package dev.rumor.protocol.links;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.origins.OriginLog;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Which records this node still has to send on one link. `Sender` drives it.
///
/// Each log of which the peer lacks records has one current [Cursor], with at most one transfer at a time:
///
/// ```
/// IDLE ◀──▶ QUEUED ──▶ SENDING ──▶ IDLE
///             ▲
///             └──▶ BLOCKED
/// ```
///
/// A cursor that was replaced or dropped finishes its transfer, but starts no other one. This transfer still counts
/// towards [#MAX_TRANSFERS].
@NullMarked
public final class SendProgress {

    static final int MAX_TRANSFERS = 8;

    private enum State {
        IDLE,
        /// In the queue of the sender.
        QUEUED,
        /// Waits until the link can take more records.
        BLOCKED,
        SENDING
    }

    /// Where the peer is in the log of an origin.
    public static final class Cursor {
        private final Link link;
        private final OriginLog log;

        /// The last record to send; [Long#MAX_VALUE] to send new records as they arrive.
        private final long upTo;

        private final boolean isForwarded;

        /// The peer has all records up to this position, or they are on the way.
        private Position sent;

        private State state = State.IDLE;

        private Cursor(Link link, OriginLog log, Position sent, long upTo, boolean isForwarded) {
            this.link = link;
            this.log = log;
            this.sent = sent;
            this.upTo = upTo;
            this.isForwarded = isForwarded;
        }

        /// There may be more to send. Returns whether the sender has to add this cursor to its queue.
        public boolean wake() {
            if (state != State.IDLE) {
                return false;
            }
            state = State.QUEUED;
            return true;
        }

        /// The records up to this position were sent, or reported as unavailable.
        public void advanced(Position end) {
            assert end.number() >= sent.number() : "a cursor cannot go back from " + sent + " to " + end;
            sent = end;
        }

        private void change(State from, State to) {
            assert state == from : "a cursor cannot go from " + state + " to " + to;
            state = to;
        }

        public Link link() {
            return link;
        }

        public OriginLog log() {
            return log;
        }

        public Position sent() {
            return sent;
        }

        public long upTo() {
            return upTo;
        }

        public boolean isForwarded() {
            return isForwarded;
        }
    }

    private final Link link;
    private final Map<Origin, Cursor> cursors = new LinkedHashMap<>();
    private final ArrayDeque<Cursor> blocked = new ArrayDeque<>();

    /// Whether this node knows where to continue, so that it sends new records without a request.
    private boolean isPositionKnown;

    private int transfers;

    SendProgress(Link link) {
        this.link = link;
    }

    // --- what to send

    /// The peer has sent its version vector, or requests older records itself.
    public void positionLearned() {
        isPositionKnown = true;
    }

    /// The link has another use, so the two nodes compare their records again before they send new ones.
    public void restart() {
        isPositionKnown = false;
        cursors.clear();
    }

    /// Continues after this position, instead of after the one of an earlier cursor for the same log.
    public Cursor continueAfter(OriginLog log, Position sent, long upTo, boolean isForwarded) {
        Cursor cursor = new Cursor(link, log, sent, upTo, isForwarded);
        cursors.put(log.origin(), cursor);
        return cursor;
    }

    /// The peer has the records of this log, or gets them on another link.
    public void notNeeded(Origin origin) {
        cursors.remove(origin);
    }

    /// The cursor has nothing more that this node can send. A cursor that has replaced it remains.
    public void exhausted(Cursor cursor) {
        assert cursor.state == State.IDLE || cursor.state == State.QUEUED : "the cursor is still " + cursor.state;
        cursor.state = State.IDLE;
        cursors.remove(cursor.log.origin(), cursor);
    }

    // --- transfers

    public void transferBlocked(Cursor cursor) {
        assert !hasRoom() : "no event would resume a cursor on a link with room";
        cursor.change(State.QUEUED, State.BLOCKED);
        blocked.add(cursor);
    }

    /// Moves as many blocked cursors to the queue as the link can take.
    public void resume(Collection<Cursor> queue) {
        for (int free = freeTransfers(); free > 0 && !blocked.isEmpty(); free--) {
            Cursor cursor = blocked.remove();
            cursor.change(State.BLOCKED, State.QUEUED);
            queue.add(cursor);
        }
    }

    public void transferStarted(Cursor cursor) {
        assert isCurrent(cursor) : "only the current cursor of a log starts transfers";
        assert hasRoom() : "the link has no room for a transfer";
        cursor.change(State.QUEUED, State.SENDING);
        transfers++;
    }

    public void transferEnded(Cursor cursor) {
        assert cursor.link == link : "the transfer belongs to another link";
        cursor.change(State.SENDING, State.IDLE);
        transfers--;
    }

    // --- queries

    public boolean hasRoom() {
        return freeTransfers() > 0;
    }

    private int freeTransfers() {
        return link.isFull() ? 0 : MAX_TRANSFERS - transfers;
    }

    public @Nullable Cursor cursor(Origin origin) {
        return cursors.get(origin);
    }

    public boolean isCurrent(Cursor cursor) {
        return cursors.get(cursor.log.origin()) == cursor;
    }

    /// Whether the peer has everything that this node has to send.
    public boolean isComplete() {
        return cursors.isEmpty();
    }

    public boolean isPositionKnown() {
        return isPositionKnown;
    }
}
