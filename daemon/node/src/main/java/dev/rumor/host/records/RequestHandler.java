package dev.rumor.host.records;

import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Receipts;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.Contents;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.Callback;
import dev.rumor.host.FailedWaits;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.records.RecordCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// Passes the requests of clients and of the application to the node as events, and calls their callbacks when
/// the node answers. Adds the time limits of broadcasts that wait for other members.
///
/// Runs on the node's event loop.
public final class RequestHandler {

    /// Maximum size of the broadcasts that wait for the node to start.
    public static final long MAX_QUEUED_BYTES = 64L << 20;

    /// Maximum number of broadcasts that wait for other members at the same time.
    public static final int MAX_WAITING = 4_096;

    private final Consumer<Event> eventHandler;
    private final IntSupplier activeMembers;
    private final Supplier<Settings.Retention> retention;
    private final ScheduledExecutorService loop;
    private final FailedWaits failedWaits = new FailedWaits(System::nanoTime);

    /// The broadcasts that the node has received and not completed, by request.
    private final Map<Long, PendingBroadcast> broadcasts = new LinkedHashMap<>();

    private final Map<Long, Callback<Void>> membershipChanges = new LinkedHashMap<>();
    private final Map<Long, Callback<Optional<Receipts>>> statusRequests = new LinkedHashMap<>();
    private final Deque<PendingBroadcast> queue = new ArrayDeque<>();

    /// The broadcasts whose quorum depends on the members, while the node does not know them.
    private final Set<PendingBroadcast> held = new LinkedHashSet<>();

    private BooleanSupplier measuresDelivery = () -> false;
    private boolean isSynchronised = true;
    private long queuedBytes;
    private long lastRequest;

    /// The number of broadcasts that the node has not stored yet.
    private int unstored;

    /// The number of pending broadcasts that wait for other members.
    private int waiting;

    private boolean ready;
    private boolean hasDiskFault;
    private String closeReason = "";

    /// @param eventHandler passes an event to the node and performs its effects before it returns
    public RequestHandler(
            Consumer<Event> eventHandler,
            IntSupplier activeMembers,
            Supplier<Settings.Retention> retention,
            ScheduledExecutorService loop) {
        this.retention = retention;
        this.eventHandler = eventHandler;
        this.activeMembers = activeMembers;
        this.loop = loop;
    }

    // --- broadcasts

    /// A broadcast that is not complete.
    public final class PendingBroadcast {
        private final Run.Draft draft;
        private final Wait wait;
        private final Callback<Acknowledgement> callback;
        private final long deadline;
        private long request;
        private boolean isDone;
        private boolean isOfClient = true;

        /// Whether the members send their receipts at once, although the wait is local.
        private boolean isMeasured;

        /// Null until this node has stored the records.
        private Effect.Acknowledge stored;

        private Future<?> timer;

        /// Null if this broadcast does not depend on another one, or is done.
        private Future<?> previous;

        private PendingBroadcast(Run.Draft draft, Wait wait, Callback<Acknowledgement> callback) {
            this.draft = draft;
            this.wait = wait;
            this.callback = callback;
            this.deadline = System.nanoTime() + wait.within().toNanos();
        }

        /// The node itself waits for this broadcast, so it does not count in [FailedWaits].
        public void setInternal() {
            isOfClient = false;
        }

        /// Stops waiting without calling the callback. If the node has not received the broadcast yet, it is
        /// discarded.
        ///
        /// @return whether the broadcast was discarded
        public boolean cancel() {
            if (isDone) {
                return false;
            }
            boolean isReceived = broadcasts.containsKey(request);
            end();
            if (isReceived && !wait.isLocal()) {
                eventHandler.accept(new Event.WaitCancelled(request));
            }
            return !isReceived;
        }

        private void stored(Effect.Acknowledge effect) {
            stored = effect;
            unstored--;
            if (wait.isLocal()) {
                complete(true, Optional.empty());
            } else {
                timer = loop.schedule(this::timedOut, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        }

        /// The time limit is exceeded. Asks the node which members have not stored the records.
        private void timedOut() {
            if (isDone) {
                return;
            }
            long last = stored.first() + stored.count() - 1;
            eventHandler.accept(new Event.WaitCancelled(request));
            requestReceipts(
                    stored.origin(),
                    last,
                    Callback.of(receipts -> complete(false, receipts), failure -> complete(false, Optional.empty())));
        }

        private void complete(boolean isReached, Optional<Receipts> receipts) {
            if (!isDone) {
                end();
                if (!isReached && isOfClient) {
                    failedWaits.add(FailedWaits.Kind.MEMBERS);
                }
                RecordId first = ApiMapper.id(stored.origin(), stored.first());
                callback.succeeded(new Contents.OfAcknowledgement(first, stored.count(), isReached, receipts).result());
            }
        }

        private void fail(NodeException failure) {
            if (!isDone) {
                end();
                callback.failed(failure);
            }
        }

        private void end() {
            isDone = true;
            previous = null; // otherwise, the last broadcast of a client would keep all earlier ones in memory
            waiting -= wait.isLocal() ? 0 : 1;
            if (timer != null) {
                timer.cancel(false);
            }
            if (held.remove(this)) {
                queuedBytes -= draft.size();
            }
            if (broadcasts.remove(request) != null && stored == null) {
                unstored--;
            }
        }
    }

    /// Broadcasts records, and waits until a quorum has stored them. They are queued until the node is ready.
    public PendingBroadcast broadcast(Run.Draft draft, Wait wait, Callback<Acknowledgement> callback) {
        return broadcast(draft, wait, null, callback);
    }

    /// @param previous the result of an earlier broadcast, or null. If it fails, this broadcast fails too: the
    ///     previous one has either failed when the node gets this one, or the node rejects both together
    public PendingBroadcast broadcast(
            Run.Draft draft, Wait wait, Future<?> previous, Callback<Acknowledgement> callback) {
        PendingBroadcast broadcast = new PendingBroadcast(draft, wait, callback);
        broadcast.previous = previous;
        return admit(broadcast);
    }

    /// Waits only for this node, because the client then waits for the consumers.
    public PendingBroadcast broadcastToConsumers(Run.Draft draft, Callback<Acknowledgement> callback) {
        PendingBroadcast broadcast = new PendingBroadcast(draft, Wait.local(), callback);
        broadcast.isMeasured = measuresDelivery.getAsBoolean();
        return admit(broadcast);
    }

    /// See [dev.rumor.host.NodeObserver#measuresDelivery].
    public void setMeasuresDelivery(BooleanSupplier source) {
        measuresDelivery = source;
    }

    private PendingBroadcast admit(PendingBroadcast broadcast) {
        Run.Draft draft = broadcast.draft;
        Wait wait = broadcast.wait;
        Future<?> previous = broadcast.previous;
        waiting += wait.isLocal() ? 0 : 1;
        NodeException rejection = findRejection(draft, wait);
        if (rejection != null) {
            broadcast.fail(rejection);
        } else if (isHeld(wait)) {
            held.add(broadcast);
            queuedBytes += draft.size();
            broadcast.timer = loop.schedule(
                    () -> broadcast.fail(NodeException.notSynchronised()),
                    wait.within().toNanos(),
                    TimeUnit.NANOSECONDS);
        } else if (previous != null && held.stream().anyMatch(each -> each.callback == previous)) {
            broadcast.fail(NodeException.notSynchronised()); // it must not overtake the previous one
        } else {
            queueOrSubmit(broadcast);
        }
        return broadcast;
    }

    private void queueOrSubmit(PendingBroadcast broadcast) {
        if (isQueueing()) {
            queue.add(broadcast);
            queuedBytes += broadcast.draft.size();
        } else {
            submit(broadcast);
        }
    }

    /// Whether the quorum is a share of the members.
    public static boolean needsMembers(Wait wait) {
        return wait.quorum() == Wait.Quorum.ALL || wait.quorum() == Wait.Quorum.MAJORITY;
    }

    private boolean isHeld(Wait wait) {
        return needsMembers(wait) && (!isSynchronised || !held.isEmpty());
    }

    /// Until the node is synchronised, it can be the only member that it knows.
    public void setSynchronised(boolean synchronised) {
        if (synchronised && !isSynchronised) {
            loop.execute(this::releaseHeld);
        }
        isSynchronised = synchronised;
    }

    private void releaseHeld() {
        while (!held.isEmpty()) {
            PendingBroadcast next = held.iterator().next();
            held.remove(next);
            queuedBytes -= next.draft.size();
            next.timer.cancel(false);
            queueOrSubmit(next);
        }
    }

    private boolean isQueueing() {
        return !hasDiskFault && (!ready || !queue.isEmpty());
    }

    /// Returns null if the broadcast is possible.
    private NodeException findRejection(Run.Draft draft, Wait wait) {
        if (!closeReason.isEmpty()) {
            return stopped();
        }
        NodeException excess = findExcess(draft.count(), draft.size(), RecordCodec.isBroadcast(draft));
        if (excess != null) {
            return excess;
        }
        if ((isQueueing() || isHeld(wait)) && queuedBytes + draft.size() > MAX_QUEUED_BYTES) {
            return new NodeException(
                    ErrorCode.NOT_READY,
                    "the node is starting, and the records that wait for it have reached the limit of "
                            + MAX_QUEUED_BYTES + " bytes");
        }
        if (waiting > MAX_WAITING) {
            return new NodeException(
                    ErrorCode.OVERLOADED,
                    "too many broadcasts are waiting for other members: the limit is " + MAX_WAITING);
        }
        // While no member is active, the cluster is starting, and enough members may still join.
        int active = wait.quorum() == Wait.Quorum.COUNT ? activeMembers.getAsInt() : 0;
        return active > 0 && wait.members() > active
                ? new NodeException(
                        ErrorCode.NOT_READY,
                        "cannot wait for " + wait.members() + " members: only " + active
                                + (active == 1 ? " is active" : " are active"))
                : null;
    }

    /// Returns null if the log can hold a request with these encoded records. Any thread can call this method.
    public NodeException findExcess(int records, long bytes, boolean isBroadcast) {
        long cost = Run.RUN_OVERHEAD_BYTES + (long) records * Run.RECORD_OVERHEAD_BYTES + bytes;
        long limit = isBroadcast ? maxBroadcastBytes() : retention.get().maxBytes();
        return cost <= limit
                ? null
                : new NodeException(
                        ErrorCode.TOO_LARGE,
                        "the request needs " + cost + " bytes of the record log, and the limit is " + limit
                                + (isBroadcast
                                        ? " (halfway between --retain-bytes and --retain-hard)"
                                        : " (--retain-hard)")
                                + "; send less at a time, or enlarge the log");
    }

    /// The log would delete a larger request before a reader gets it; see [HeldRecords]. Any thread can call this
    /// method.
    public long maxBroadcastBytes() {
        return retention.get().almostFullBytes();
    }

    private NodeException stopped() {
        return new NodeException(ErrorCode.STOPPED, closeReason);
    }

    private void submit(PendingBroadcast broadcast) {
        Future<?> previous = broadcast.previous;
        if (previous != null && previous.isDone() && previous.state() != Future.State.SUCCESS) {
            broadcast.fail(new NodeException(
                    ErrorCode.CONDITION_FAILED,
                    "the records were not stored, because an earlier broadcast has failed"));
            return;
        }
        broadcast.request = ++lastRequest;
        broadcasts.put(broadcast.request, broadcast);
        unstored++;
        Quorum quorum = broadcast.isMeasured ? Quorum.MAJORITY : ApiMapper.quorum(broadcast.wait);
        eventHandler.accept(
                new Event.BroadcastRequested(broadcast.request, broadcast.draft, quorum, System.currentTimeMillis()));
    }

    private void submitQueue() {
        while (!queue.isEmpty() && (ready || hasDiskFault)) {
            PendingBroadcast next = queue.remove();
            queuedBytes -= next.draft.size();
            if (!next.isDone) {
                submit(next);
            }
        }
    }

    /// Size of the broadcasts that wait for the node to start.
    public long queuedBytes() {
        return queuedBytes;
    }

    /// The number of broadcasts that wait for other members.
    public int waiting() {
        return waiting;
    }

    /// Any thread can call this method.
    public FailedWaits failedWaits() {
        return failedWaits;
    }

    // --- other requests

    /// Asks which members have stored a record. The result is empty if the node does not know this.
    public void requestReceipts(Origin origin, long number, Callback<Optional<Receipts>> callback) {
        if (!closeReason.isEmpty()) {
            callback.failed(stopped());
            return;
        }
        statusRequests.put(++lastRequest, callback);
        eventHandler.accept(new Event.StatusRequested(lastRequest, origin, number));
    }

    /// Asks the node to leave the cluster or to evict a member.
    ///
    /// @param event creates the event for a request
    public void changeMembership(LongFunction<Event> event, Callback<Void> callback) {
        if (!closeReason.isEmpty()) {
            callback.failed(stopped());
            return;
        }
        membershipChanges.put(++lastRequest, callback);
        eventHandler.accept(event.apply(lastRequest));
    }

    // --- the node's answers

    /// @param isReady whether the node accepts records; false while it changes its origin
    public void setReady(boolean isReady) {
        ready = isReady;
        if (isReady) {
            loop.execute(this::submitQueue);
        }
    }

    /// Called when the disk gets a fault, and when it works again. During the fault, the node refuses all
    /// broadcasts. They are not queued, because a starting node may need the disk to become ready.
    public void setDiskFault(boolean isFaulty) {
        hasDiskFault = isFaulty;
        if (isFaulty) {
            loop.execute(this::submitQueue);
        }
    }

    public void acknowledge(Effect.Acknowledge effect) {
        PendingBroadcast broadcast = broadcasts.get(effect.request());
        if (broadcast != null) {
            broadcast.stored(effect);
        }
        if (broadcast == null || broadcast.isMeasured) {
            // The broadcast has ended before the node started to wait for other members.
            loop.execute(() -> eventHandler.accept(new Event.WaitCancelled(effect.request())));
        }
    }

    public void confirm(Effect.Confirm effect) {
        PendingBroadcast broadcast = broadcasts.get(effect.request());
        if (broadcast != null) {
            broadcast.complete(true, Optional.empty());
        }
    }

    public void reject(Effect.Reject effect) {
        PendingBroadcast broadcast = broadcasts.get(effect.request());
        Callback<Void> change = membershipChanges.remove(effect.request());
        if (broadcast != null) {
            broadcast.fail(ApiMapper.failure(effect));
        } else if (change != null) {
            change.failed(ApiMapper.failure(effect));
        }
    }

    public void reportStatus(Effect.ReportStatus effect) {
        Callback<Optional<Receipts>> callback = statusRequests.remove(effect.request());
        if (callback != null) {
            callback.succeeded(ApiMapper.receipts(effect.status(), activeMembers.getAsInt()));
        }
    }

    public void complete(Effect.Complete effect) {
        Callback<Void> change = membershipChanges.remove(effect.request());
        if (change != null) {
            change.succeeded(null);
        }
    }

    // --- shutdown

    /// Whether the node has received broadcasts that it has not stored yet.
    public boolean hasUnstoredBroadcasts() {
        return unstored > 0;
    }

    /// Fails all broadcasts that the node has received but not stored. It may still store them.
    public void failUnstored(String reason) {
        List.copyOf(broadcasts.values()).stream()
                .filter(each -> each.stored == null)
                .forEach(each -> each.fail(new NodeException(ErrorCode.OUTCOME_UNKNOWN, reason)));
    }

    /// Completes all broadcasts that wait for other members with the receipts that have arrived so far.
    public void endWaits() {
        List.copyOf(broadcasts.values()).stream()
                .filter(each -> each.stored != null)
                .forEach(PendingBroadcast::timedOut);
    }

    /// Fails all unanswered requests and all later ones.
    public void close(String reason) {
        closeReason = reason;
        List.copyOf(statusRequests.values()).forEach(each -> each.failed(stopped()));
        statusRequests.clear();
        failUnstored(reason);
        List.copyOf(broadcasts.values()).forEach(each -> each.complete(false, Optional.empty()));
        List.copyOf(membershipChanges.values())
                .forEach(each -> each.failed(new NodeException(ErrorCode.OUTCOME_UNKNOWN, reason)));
        membershipChanges.clear();
        List.copyOf(held).forEach(each -> each.fail(stopped()));
        queue.forEach(each -> each.fail(stopped()));
        queue.clear();
        queuedBytes = 0;
    }
}
