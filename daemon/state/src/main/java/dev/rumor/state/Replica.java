package dev.rumor.state;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.CommitPlanner;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.OwnRecords;
import dev.rumor.state.apply.PendingChanges;
import dev.rumor.state.apply.Phase;
import dev.rumor.state.apply.Phase.Action;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.apply.ReplicaInputs;
import dev.rumor.state.apply.ReplicaOptions;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.apply.WriteLimits;
import dev.rumor.state.cluster.CatchUp;
import dev.rumor.state.cluster.ClusterClock;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.cluster.Contact;
import dev.rumor.state.cluster.DeletionWarnings;
import dev.rumor.state.cluster.Members;
import dev.rumor.state.cluster.MemoryShortage;
import dev.rumor.state.cluster.Retirement;
import dev.rumor.state.cluster.ReturningValues;
import dev.rumor.state.cluster.TombstoneRetention;
import dev.rumor.state.cluster.TrimHandover;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.MapUsage;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.history.HistoryRecorder;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps the [StateMap] of a node up to date, and decides when it is saved.
///
/// The replica receives events and returns effects. Its [Phase] lists the allowed actions. All methods belong to one
/// thread.
@NullMarked
public final class Replica {

    private static final long UPDATE_NANOS = Duration.ofSeconds(5).toNanos();

    private final Phase.Conditions conditions = new Conditions();
    private final ReplicaContext context;
    private final StateMap map;
    private final CommitPlanner commits;
    private final OwnRecords records;
    private final LogFollower follower;
    private final PendingChanges pending;
    private final Members members;
    private final ClusterClock clock;
    private final ReturningValues returning;
    private final Contact contact;
    private final MemoryShortage shortage;
    private final TombstoneRetention retention;
    private final CatchUp catchUp;
    private final TrimHandover handover;
    private final RolloutEngine rollouts;
    private final DeletionWarnings warnings;

    /// The changes of the map during the current event.
    private List<StateEvent> changes = new ArrayList<>();

    /// The previous origin of this node.
    private @Nullable Origin previous;

    private long nextUpdate;

    /// @param saved the result of [StoredKeys#load]
    public Replica(ReplicaOptions options, ReplicaInputs inputs, RolloutHost gates, StoredKeys.Saved saved) {
        ClusterNotes notes = ClusterNotes.decodeOrNew(saved.notes().cluster());
        notes = saved.map().isComplete() ? notes : notes.with(ClusterNotes.Synchronised.LOST);
        map = new StateMap(saved.map().map());
        context = new ReplicaContext(options, inputs, conditions, map);
        context.enter(saved.map().unloadedMemory() > 0 ? Phase.EMPTIED : Phase.STARTING);
        commits = new CommitPlanner(context);
        clock = new ClusterClock(context, notes);
        records = new OwnRecords(context, clock::writeMillis);
        follower = new LogFollower(context, notes.unread());
        pending = new PendingChanges(context, follower, commits);
        members = new Members(context, notes.hidden());
        returning = new ReturningValues(context, follower, notes.origins());
        contact = new Contact(context, commits, notes, clock, members, returning);
        shortage = new MemoryShortage(
                context, follower, commits, records.limits(), saved.map().unloadedMemory());
        retention = new TombstoneRetention(context, shortage);
        handover = new TrimHandover(context, follower, commits, shortage);
        catchUp = new CatchUp(context, follower, commits, contact, shortage, handover);
        rollouts = new RolloutEngine(context, gates, records, clock, members, commits, saved.notes());
        warnings = new DeletionWarnings(context, clock::millis, notes.warnings());
    }

    // --- questions

    public StateMap map() {
        return map;
    }

    public HistoryRecorder history() {
        return context.history();
    }

    public RolloutEngine rollouts() {
        return rollouts;
    }

    public DeletionWarnings deletionWarnings() {
        return warnings;
    }

    public Contact contact() {
        return contact;
    }

    /// The time for the lifetimes of values, in milliseconds since 1970.
    public long clusterMillis() {
        return clock.millis();
    }

    /// Returns why a value would not have this lifetime on all members, or an empty string.
    public String findProblemOfLifetime(long millis) {
        return clock.findProblem(millis);
    }

    public WriteLimits writeLimits() {
        return records.limits();
    }

    public MapUsage usage() {
        return shortage.usage();
    }

    public List<Origin> stalledOrigins() {
        return follower.stalled();
    }

    public Phase phase() {
        return context.phase();
    }

    /// See [Action#READ].
    public boolean isReady() {
        return context.may(Action.READ);
    }

    /// See [Action#WRITE].
    public boolean acceptsWrites() {
        return context.may(Action.WRITE);
    }

    /// See [CommitPlanner#blocksMap].
    public boolean isBlockedByStore() {
        return commits.blocksMap();
    }

    /// When the host must pass [ReplicaEvent.Signal#ALARM], in the time of [ReplicaInputs#nanos].
    public long alarm() {
        long next = Math.min(nextUpdate, Math.min(clock.alarm(), rollouts.alarm()));
        next = records.origin() == null ? next : Math.min(next, catchUp.alarm());
        long untilExpiry = Math.max(0, map.nextExpiry() - clock.millis());
        return untilExpiry < UPDATE_NANOS / 1_000_000
                ? Math.min(next, context.nanos() + untilExpiry * 1_000_000)
                : next;
    }

    // --- clients

    /// Creates the record for a write of a client. The host appends it to the log. If this fails, it calls
    /// [#rejected].
    ///
    /// @param attributes those of all changes
    public Preparation prepare(List<Draft> drafts, Attributes attributes) {
        String problem = rollouts.findProblem(drafts);
        return problem.isEmpty()
                ? records.prepare(drafts, attributes)
                : new Preparation.Rejected(Preparation.Rejected.Kind.INVALID, problem);
    }

    /// Whether a full log must accept this record.
    public boolean freesSpace(StateRecord record) {
        return shortage.isRelievedBy(record) || RolloutKeys.isUrgent(record) || records.isAwaited(record);
    }

    /// The record was not written to the log.
    public void rejected(StateRecord record) {
        records.rejected(record);
    }

    // --- events

    public List<ReplicaEffect> handle(ReplicaEvent event) {
        StagedValues staged = rollouts.staged();
        switch (event) {
            case ReplicaEvent.Occurred(Event occurred) -> occurred(occurred);
            case ReplicaEvent.Performed(Effect effect) -> performed(effect);
            case ReplicaEvent.BroadcastsDelivered(Effect.Deliver deliver) -> {
                boolean maySkip =
                        context.may(Action.MAINTAIN) && !catchUp.verifier().isWaiting();
                if (!maySkip || !follower.skip(deliver.origin(), deliver.after(), deliver.upTo())) {
                    performed(deliver);
                }
            }
            case ReplicaEvent.RecordsRead(long read, long upTo, List<LoggedRecord> logged) -> {
                expire();
                publish(follower.received(read, upTo, logged), true);
                retention.recordsApplied(follower);
                proceed();
            }
            case ReplicaEvent.RecordsMissing(long read, long upTo) -> {
                follower.receivedGap(read, upTo);
                proceed();
            }
            case ReplicaEvent.Committed(Commit.Result result) -> {
                commits.ended(result);
                contact.committed();
                shortage.recover();
                rollouts.committed();
                pending.reportProgress();
            }
            case ReplicaEvent.Signal signal -> signalled(signal);
        }
        handover.proceed();
        updateFilling();
        if (commits.isDue()) {
            commit(false);
        }
        commits.releaseEffects();
        if (!changes.isEmpty() || rollouts.staged() != staged) {
            context.emit(new ReplicaEffect.Changed(changes));
            changes = new ArrayList<>();
        }
        return context.takeEffects();
    }

    /// Call this after the event, because the last part of a copy changes the phase before its entries are published.
    private void updateFilling() {
        if (phase().isUnloaded() || contact.isWaiting()) {
            warnings.startFilling();
        } else if (warnings.isFilling() && phase() == Phase.SERVING && follower.isCaughtUp(false)) {
            warnings.finishFilling();
        }
    }

    private void signalled(ReplicaEvent.Signal signal) {
        switch (signal) {
            case ALARM -> {
                catchUp.copier().expire();
                expire();
                if (context.nanos() >= nextUpdate) {
                    update();
                }
                proceed();
                rollouts.wake();
            }
            case GATES_CHANGED -> rollouts.gatesChanged();
            case COMMIT_NEEDED -> commits.requestAlways();
            case STOP -> {
                if (context.may(Action.COMMIT) && context.options().isDurable()) {
                    commit(rollouts.showsRollout());
                }
            }
        }
    }

    private void commit(boolean isFinal) {
        ClusterNotes notes = contact.savedNotes(follower.unread(), warnings.saved());
        commits.begin(new Commit.Notes(notes.encode(), rollouts.encodeNotes(), isFinal));
    }

    private void occurred(Event event) {
        contact.eventOccurred(event);
        switch (event) {
            case Event.Started started -> start(started);
            case Event.LeaveRequested leave -> {
                returning.leaveRequested(leave);
                contact.saveOrigins();
            }
            case Event.StopRequested _ -> rollouts.stopping();
            case Event.Stored stored -> pending.stored(stored);
            case Event.Disconnected(long link) -> {
                catchUp.copier().unlinked(link);
                rollouts.contactChanged();
                proceed();
            }
            case Event.SeedsReached _ -> proceed();
            default -> {}
        }
    }

    private void performed(Effect effect) {
        switch (effect) {
            case Effect.Ready ready -> open(ready.origin());
            case Effect.Accept accept -> catchUp.linked(accept.link(), accept.name());

            case Effect.Complete complete -> {
                returning.completed(complete.request());
                contact.saveOrigins();
            }
            case Effect.Deliver deliver -> follower.extended(deliver.origin(), deliver.upTo());
            case Effect.Skip skip -> {
                pending.skipped(skip.origin(), skip.gap());
                follower.skipped(skip.origin(), skip.gap());
                follower.extended(skip.origin(), skip.gap().upTo().number());
            }
            case Effect.MoveRecords move -> moveLog(move.from(), move.after().number(), move.to());
            case Effect.ReceiveState receive ->
                receive(receive.link(), receive.message().content());
            case Effect.Forget forget -> {
                follower.forgotten(forget.origin());
                pending.forgotten(forget.origin());
            }
            case Effect.SaveEntry save -> {
                if (save.entry() instanceof Member member && members.readmit(member.origin())) {
                    returning.readmitted(member.origin());
                }
                changeMembers(save.entry());
                return; // a branch precedes the move of its records
            }
            case Effect.Trim trim -> handover.trim(trim);
            default -> {}
        }
        proceed();
    }

    private void start(Event.Started started) {
        previous = started.origin().orElse(null);
        returning.start(started);
        started.entries().forEach(this::changeMembers);
        for (Entry entry : started.entries()) {
            if (entry instanceof Member member && member.origin().equals(previous)) {
                shortage.start(member);
            }
        }
        boolean hasSavedMap = !map.versionVector().isEmpty();
        for (Event.StoredLog log : started.logs()) {
            follower.start(log, hasSavedMap);
            pending.start(log.origin());
        }
    }

    private void open(Origin origin) {
        records.opened(origin);
        returning.opened(origin);
        follower.setOwnOrigin(origin);
        boolean hasNewOrigin = previous != null && !previous.equals(origin);
        previous = origin;
        catchUp.opened(origin, hasNewOrigin || returning.origins().size() > 1); // a restart can interrupt a rejoin
        if (hasNewOrigin) {
            catchUp.copier().restart(); // the answers before the removal do not count
        }
        enter(phase().next(conditions));
        update();
    }

    private void changeMembers(Entry entry) {
        catchUp.membersChanged();
        if (entry instanceof Removal removal) {
            members.removed(removal);
        } else if (entry instanceof Branch branch) {
            // The source of a copy may not know the branch yet, and its numbers then refer to the other continuation.
            catchUp.copier().cancel();
            handover.branchFound();
            publish(map.branchFound(branch), false);
        }
        updateSoon();
    }

    /// The log of an origin had two continuations, and one of them now belongs to another origin.
    ///
    /// @param after number of the last record that was not moved
    private void moveLog(Origin from, long after, Origin to) {
        returning.moved(from, to);
        publish(map.moveRecords(from, after, to), false);
        catchUp.verifier().reset();
        pending.moved(from, after, to);
        follower.moved(from, after, to);
    }

    private void receive(long link, byte[] message) {
        expire();
        List<StateEvent> events = new ArrayList<>();
        catchUp.received(link, message, events);
        publish(events, false);
        rollouts.contactChanged();
        expire(); // the message can have changed the time of the cluster
        List<Draft> lost = context.isLogWritable() ? catchUp.verifier().takeLostWrites() : List.of();
        if (context.may(Action.MAINTAIN) && !lost.isEmpty()) {
            context.warn("repeating " + lost.size()
                    + " changes of keys, because their records are lost and other members lack them");
            records.repeatLost(lost);
        }
    }

    // --- changes of the map

    /// @param areRecorded see [HistoryRecorder#changed]
    private void publish(List<StateEvent> events, boolean areRecorded) {
        records.finishApplied();
        warnings.reportLateWrites();
        clock.mapChanged();
        if (!events.isEmpty()) {
            if (events.stream().anyMatch(Retirement::changesChain)) {
                updateSoon();
            }
            context.history().changed(events, areRecorded);
            rollouts.changed(events);
            changes.addAll(events);
        }
    }

    /// Precedes each change of the map, so that a value that has already expired never becomes visible.
    private void expire() {
        List<StateEvent> events = map.expire(clock.expiryTime());
        if (!events.isEmpty()) {
            contact.valuesExpired();
        }
        publish(events, false);
    }

    // --- progress

    private void updateSoon() {
        nextUpdate = Math.min(nextUpdate, context.nanos() + CatchUp.RETRY_NANOS);
    }

    /// Updates everything that depends on the members.
    private void update() {
        nextUpdate = context.nanos() + UPDATE_NANOS - Math.floorMod(context.nanos(), UPDATE_NANOS);
        Origin own = records.origin();
        if (own == null) {
            return;
        }
        Status status = context.status();
        expire();
        publish(members.update(status), false);
        contact.update(status);
        rollouts.update(status);
        follower.readNext();
        follower.reportStoppedLogs();
        boolean hasAllKeys = context.may(Action.MAINTAIN) && !catchUp.needsCopy();
        if (context.isLogWritable()) {
            records.followFormerRecords();
        }
        if (hasAllKeys && context.isLogWritable()) {
            records.repeatUnlessWriting(returning.afterReadmissions(status));
            Set<Origin> expired = members.expired(status);
            members.forget(expired);
            records.repeatUnlessWriting(Retirement.nextWrites(map, status, expired));
        }
        shortage.update(status, hasAllKeys);
        removeTombstones(own);
        warnings.update();
        commits.update();
    }

    private void removeTombstones(Origin own) {
        int before = map.entries().tombstones();
        if (phase().isTooSmall()) {
            retention.makeRoom();
            List<KeyEntry> kept = returning.waiting(own);
            if (shortage.tryAgain()) {
                context.emit(new ReplicaEffect.Cleared());
                publish(map.write(kept), false);
            }
        } else if (context.may(Action.MAINTAIN)) {
            retention.update();
        }
        if (before - map.entries().tombstones() >= StateMap.MAX_REMOVALS) {
            updateSoon();
        }
    }

    private void proceed() {
        Origin own = records.origin();
        if (own == null) {
            return;
        }
        advance(own);
        boolean isLoading = phase() == Phase.LOADING || phase() == Phase.RELOADING;
        if (isLoading && returning.isReadingOwnRecords()) {
            catchUp.postpone();
        }
        List<StateEvent> events = new ArrayList<>();
        if (catchUp.proceed(own, events)) {
            publish(events, false);
            advance(own);
        }
    }

    private void advance(Origin own) {
        catchUp.finishVerifiedCopy();
        if (map.takePassedDeletions()) {
            context.history().recordsMissed();
        }
        shortage.copyStopped(catchUp.copier().takeExcess());
        enter(phase().next(conditions));
        contact.checkForNewCluster(own.name());
        pending.reportProgress();
        if (context.may(Action.MAINTAIN) && context.isLogWritable()) {
            if (map.takeMissedValue()) {
                records.repeat(List.of(Draft.put(StateMap.REPAIR_NOTICE, new byte[0])));
            }
            returning.restore(own, records);
        }
    }

    private void enter(Phase next) {
        Phase before = phase();
        boolean wasStaging = context.may(Action.STAGE);
        context.enter(next);
        if (before.isTooSmall() != next.isTooSmall()) {
            shortage.changed();
        }
        if (next != before) {
            shortage.recover();
        }
        rollouts.setReady(context.may(Action.STAGE) ? records.origin() : null);
        if (context.may(Action.STAGE) && !wasStaging) {
            publish(members.update(context.status()), false);
        }
    }

    private final class Conditions implements Phase.Conditions {
        @Override
        public boolean hasOrigin() {
            return records.origin() != null;
        }

        @Override
        public boolean hasLinks() {
            return catchUp.hasLinks();
        }

        @Override
        public boolean hasAppliedLogs(boolean acceptsOldGap) {
            return follower.isCaughtUp(acceptsOldGap && !shortage.isStoreOutdated());
        }

        @Override
        public boolean hasAppliedOwnLog() {
            return !follower.isBehind(records.origin());
        }

        @Override
        public boolean lacksOwnWrites() {
            return follower.lacksEarlierOwnRecords();
        }

        @Override
        public boolean needsMap() {
            return catchUp.needsMap();
        }

        @Override
        public boolean isWaitingForCluster() {
            return contact.isWaiting();
        }

        @Override
        public boolean isSynchronised() {
            return contact.isSynchronised();
        }

        @Override
        public boolean isClockAwaited() {
            return clock.isAwaited();
        }

        @Override
        public boolean lacksMemory() {
            return shortage.lacksMemory();
        }

        @Override
        public boolean isHeldElsewhere() {
            return shortage.isHeldElsewhere();
        }

        @Override
        public boolean verifiesCopies() {
            return context.options().verifiesCopies();
        }
    }
}
