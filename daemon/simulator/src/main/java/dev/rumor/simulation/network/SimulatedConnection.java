package dev.rumor.simulation.network;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.time.EventQueue;
import java.time.Duration;
import java.util.ArrayDeque;

/// A connection that behaves like TCP: messages arrive in order, and a lost message delays all later ones until
/// it has been sent again. The two sides detect the end of the connection at different times.
public final class SimulatedConnection {

    /// A good connection delivers each message within this time, including queueing and retransmission.
    public static final Duration PROMPT = Duration.ofMillis(100);

    /// Both ends have closed a connection after this time without data, so a longer delay has no further effect.
    private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long PROMPT_NANOS = PROMPT.toNanos();
    private static final long KEEPALIVE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_SILENT_INTERVALS = 2;
    private static final long LAST_PING_NANOS = Duration.ofSeconds(3).toNanos();

    /// The time between two [Event.Receiving] for one message.
    private static final long PART_NANOS = Duration.ofMillis(100).toNanos();

    /// The sender gets an [Event.SendBufferFull] when its send buffer contains more than this.
    private static final long MAX_BUFFERED_BYTES = 256 << 10;

    /// Marks the end of the connection in [Direction#blocked].
    private static final Object END = new Object();

    /// One direction of the connection.
    private final class Direction {
        private final Endpoint from;
        private final Endpoint to;
        private boolean isReceiverConnected = true;
        private long lastReceivedAt;
        private int silentIntervals;

        /// When the receiver has identified the sender.
        private long acceptedAt = Long.MAX_VALUE;

        /// The number of bytes that were added to the send buffer since it was last empty.
        private long bufferedBytes;

        /// The time when the send buffer becomes empty.
        private long emptyAt;

        private long lastArrival;
        private boolean hasDelivered;
        private boolean isFull;

        /// The messages that a partition or a stall delays, and perhaps [#END] after them; null if nothing is
        /// delayed.
        private ArrayDeque<Object> blocked;

        /// When the first element of [#blocked] was sent.
        private long blockedAt;

        private Direction(Endpoint from, Endpoint to) {
            this.from = from;
            this.to = to;
        }

        private Direction opposite() {
            return this == toAcceptor ? toDialler : toAcceptor;
        }

        private boolean isSenderConnected() {
            return opposite().isReceiverConnected;
        }

        private boolean isOpen() {
            return blocked == null && network.isOpen(from, to);
        }

        /// Returns the arrival time of a message that leaves at `time`. It never arrives before an earlier
        /// message.
        private long nextArrival(long time, long delayNanos) {
            lastArrival = Math.max(lastArrival, time + delayNanos);
            return lastArrival;
        }

        private void send(Message message, int bytes) {
            if (!isSenderConnected()) {
                return;
            }
            if (isOpen()) {
                transmit(message, bytes, queue.now());
            } else {
                block(message);
                addToBuffer(bytes);
                from.reportSent(to, message, bytes);
            }
        }

        private void transmit(Message message, int bytes, long queuedAt) {
            long now = queue.now();
            long startsAt = now;
            long sentAt = now;
            if (network.hasLimitedBandwidth(from, to)) {
                startsAt = Math.max(now, emptyAt);
                bufferedBytes = startsAt == now ? 0 : bufferedBytes;
                sentAt = network.transfer(from, to, bytes, startsAt);
                emptyAt = sentAt;
                if (addToBuffer(bytes)) {
                    queue.scheduleAt(sentAt, this::reportWhenDrained);
                }
            }
            long arrivesAt = nextArrival(sentAt, network.delayNanos(from, to) + network.retransmissionNanos(from, to));
            if (arrivesAt - queuedAt > PROMPT_NANOS) {
                disturbUntil(arrivesAt);
            }
            scheduleNextPart(arrivesAt - (sentAt - startsAt), arrivesAt, queuedAt);
            queue.scheduleAt(arrivesAt, new Delivery(this, message, bytes, queuedAt));
            from.reportSent(to, message, bytes);
        }

        /// A message that takes long arrives in parts, which show that the sender runs.
        private void scheduleNextPart(long after, long completeAt, long queuedAt) {
            if (after + PART_NANOS < completeAt) {
                queue.scheduleAt(after + PART_NANOS, () -> {
                    if (isReceiverConnected) {
                        receivePart(queuedAt);
                        scheduleNextPart(queue.now(), completeAt, queuedAt);
                    }
                });
            }
        }

        private void receivePart(long queuedAt) {
            if (to.isAccepted(SimulatedConnection.this)) {
                arrived(queuedAt);
                to.handle(new Event.Receiving(number));
            }
        }

        /// @return whether the send buffer has just become full
        private boolean addToBuffer(int bytes) {
            bufferedBytes += bytes;
            if (bufferedBytes <= MAX_BUFFERED_BYTES || isFull) {
                return false;
            }
            isFull = true;
            notifySender(new Event.SendBufferFull(number));
            return true;
        }

        private void reportWhenDrained() {
            if (!isFull || blocked != null) {
                return;
            }
            if (emptyAt > queue.now()) {
                queue.scheduleAt(emptyAt, this::reportWhenDrained);
                return;
            }
            isFull = false;
            bufferedBytes = 0;
            notifySender(new Event.SendBufferDrained(number));
        }

        private void notifySender(Event event) {
            queue.scheduleAfter(0, () -> {
                if (isSenderConnected()) {
                    from.handle(event);
                }
            });
        }

        private void block(Object messageOrEnd) {
            if (blocked == null) {
                blocked = new ArrayDeque<>();
                blockedAt = queue.now();
            }
            blocked.add(messageOrEnd);
        }

        private void unblock() {
            if (blocked == null || !network.isOpen(from, to)) {
                return;
            }
            ArrayDeque<Object> waiting = blocked;
            blocked = null;
            bufferedBytes = 0;
            // TCP detects the end of a partition only when it retransmits a segment.
            nextArrival(queue.now(), network.timeToNextRetransmission());
            for (Object each : waiting) {
                if (each instanceof Message message) {
                    transmit(message, MessageSize.of(message), blockedAt);
                } else {
                    sendEnd();
                }
            }
            reportWhenDrained();
        }

        private void receive(Message message, int bytes, long queuedAt) {
            if (isReceiverConnected) {
                arrived(queuedAt);
                to.reportReceived(from, message, bytes);
                to.handle(new Event.Received(number, message));
            }
        }

        private void arrived(long queuedAt) {
            boolean isFirst = !hasDelivered;
            hasDelivered = true;
            lastReceivedAt = queue.now();
            // The first message follows the handshake of TCP, which has needed both directions.
            to.reportArrived(from, queue.now() - queuedAt, isFirst || opposite().isOpen());
        }

        /// Disconnects the receiver after it has received all earlier messages.
        private void sendEnd() {
            if (isOpen()) {
                disconnectReceiver(nextArrival(queue.now(), network.delayNanos(from, to)) - queue.now());
            } else if (isReceiverConnected) {
                block(END);
            }
        }

        private void disconnectReceiver(long delayNanos) {
            queue.scheduleAfter(delayNanos, () -> {
                if (isReceiverConnected) {
                    detachReceiver();
                    to.disconnected(SimulatedConnection.this);
                }
            });
        }

        private void detachReceiver() {
            isReceiverConnected = false;
            if (!isSenderConnected()) {
                network.remove(SimulatedConnection.this);
            }
        }

        /// Called once per keepalive interval for the receiver. If it got no message in this interval, it sends
        /// a ping; after [#MAX_SILENT_INTERVALS] such intervals, the ping is the last one. An acceptor also
        /// closes the connection if the dialler has not identified itself.
        private void checkKeepalive() {
            if (!isReceiverConnected) {
                return;
            }
            silentIntervals = queue.now() - lastReceivedAt < KEEPALIVE_NANOS ? 0 : silentIntervals + 1;
            boolean isAccepted = to.isAccepted(SimulatedConnection.this);
            boolean isUnidentified = !isAccepted && this == toAcceptor;
            if (silentIntervals == MAX_SILENT_INTERVALS) {
                long last = lastReceivedAt;
                queue.scheduleAfter(LAST_PING_NANOS, () -> {
                    if (lastReceivedAt == last) {
                        close(to);
                    }
                });
            }
            if (isUnidentified) {
                close(to);
            } else if (silentIntervals > 0 && isAccepted) {
                Message ping = new Message.Ping(0);
                opposite().send(ping, MessageSize.of(ping));
            }
        }
    }

    /// A message in transit.
    private static final class Delivery extends EventQueue.Task {
        private final Direction direction;
        private final Message message;
        private final int bytes;
        private final long queuedAt;

        private Delivery(Direction direction, Message message, int bytes, long queuedAt) {
            this.direction = direction;
            this.message = message;
            this.bytes = bytes;
            this.queuedAt = queuedAt;
        }

        @Override
        protected void run() {
            direction.receive(message, bytes, queuedAt);
        }
    }

    private final SimulatedNetwork network;
    private final EventQueue queue;
    private final long number;
    private final Direction toAcceptor;
    private final Direction toDialler;

    /// The index in the list of [SimulatedNetwork#connections]; -1 after both sides were disconnected.
    int index;

    /// The end of the last time in which a message was late, or a direction was blocked.
    private long disturbedUntil;

    SimulatedConnection(
            SimulatedNetwork network, EventQueue queue, long number, int index, Endpoint dialler, Endpoint acceptor) {
        this.network = network;
        this.queue = queue;
        this.number = number;
        this.index = index;
        this.toAcceptor = new Direction(dialler, acceptor);
        this.toDialler = new Direction(acceptor, dialler);
    }

    /// Connects the acceptor now, and the dialler after the network delay.
    void open() {
        long answeredAt = toDialler.nextArrival(queue.now(), network.delayNanos(acceptor(), dialler()));
        toAcceptor.lastReceivedAt = queue.now();
        toDialler.lastReceivedAt = answeredAt;
        queue.scheduleAt(answeredAt, () -> {
            if (toDialler.isReceiverConnected) {
                dialler().connected(this, true);
                scheduleKeepalive();
            } else {
                dialler().dialFailed(acceptor());
            }
        });
        acceptor().connected(this, false);
    }

    private void scheduleKeepalive() {
        queue.scheduleAfter(KEEPALIVE_NANOS, () -> {
            if (index >= 0) {
                toAcceptor.checkKeepalive();
                toDialler.checkKeepalive();
                scheduleKeepalive();
            }
        });
    }

    /// Identifies the connection at both hosts.
    public long number() {
        return number;
    }

    public Endpoint dialler() {
        return toAcceptor.from;
    }

    public Endpoint acceptor() {
        return toAcceptor.to;
    }

    public Endpoint peer(Endpoint side) {
        return side == dialler() ? acceptor() : dialler();
    }

    private Direction outgoing(Endpoint side) {
        return side == dialler() ? toAcceptor : toDialler;
    }

    public void send(Endpoint from, Message message, int bytes) {
        outgoing(from).send(message, bytes);
    }

    /// The node at this side has identified its peer.
    public void accept(Endpoint side) {
        outgoing(side).opposite().acceptedAt = queue.now();
    }

    /// Whether both sides have accepted the connection before this time, and it has delivered in both directions
    /// within [#PROMPT] ever since.
    public boolean isGoodSince(long time) {
        return toAcceptor.isReceiverConnected
                && toDialler.isReceiverConnected
                && Math.max(toAcceptor.acceptedAt, toDialler.acceptedAt) <= time
                && disturbedUntil <= time
                && !isBlocked();
    }

    private boolean isBlocked() {
        return !toAcceptor.isOpen() || !toDialler.isOpen();
    }

    /// Called before a fault can end. A blocked connection is not good, even if no message has waited.
    void recordBlockage() {
        if (isBlocked()) {
            disturbedUntil = Math.max(disturbedUntil, queue.now());
        }
    }

    private void disturbUntil(long time) {
        disturbedUntil = Math.max(disturbedUntil, time);
        network.disturbUntil(Math.min(time, queue.now() + MAX_SILENCE_NANOS));
    }

    /// Closes the connection. The peer still receives all earlier messages, but this side receives nothing more.
    public void close(Endpoint side) {
        Direction outgoing = outgoing(side);
        if (outgoing.isSenderConnected()) {
            outgoing.opposite().disconnectReceiver(0);
            outgoing.sendEnd();
        }
    }

    /// Ends the connection because the process at this side has ended.
    ///
    /// @param silently true if the peer gets no notice, as after a power failure
    public void abort(Endpoint side, boolean silently) {
        Direction outgoing = outgoing(side);
        if (outgoing.isSenderConnected()) {
            outgoing.opposite().detachReceiver();
        }
        if (!silently) {
            outgoing.sendEnd();
        }
    }

    /// Breaks the connection. Messages in transit can be lost, and each side detects the end after a random
    /// time.
    public void reset() {
        disturbUntil(queue.now());
        toAcceptor.disconnectReceiver(network.randomNanos(2 * network.delayNanos(dialler(), acceptor())));
        toDialler.disconnectReceiver(network.randomNanos(2 * network.delayNanos(acceptor(), dialler())));
    }

    /// Sends the messages that a partition or a stall has delayed, unless another fault still blocks this
    /// direction.
    void unblock(Endpoint from) {
        outgoing(from).unblock();
    }

    boolean connects(Endpoint one, Endpoint other) {
        return dialler() == one && acceptor() == other || dialler() == other && acceptor() == one;
    }

    boolean hasArrivalsAfter(long time) {
        return toAcceptor.lastArrival > time || toDialler.lastArrival > time;
    }
}
