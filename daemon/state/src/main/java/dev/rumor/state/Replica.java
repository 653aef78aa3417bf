package dev.rumor.state;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.LocalWrites;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.PendingChanges;
import dev.rumor.state.cluster.ClusterClock;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.cluster.Contact;
import dev.rumor.state.cluster.Members;
import dev.rumor.state.cluster.MemoryShortage;
import dev.rumor.state.cluster.Retirement;
import dev.rumor.state.cluster.ReturningValues;
import dev.rumor.state.cluster.TombstoneRetention;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyUsage;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.RepairNotice;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutHost;
import dev.rumor.state.sync.Copier;
import dev.rumor.state.sync.CopyVerifier;
import dev.rumor.state.sync.MapSync;
import dev.rumor.state.sync.SyncMessage;
import dev.rumor.state.sync.SyncMessage.ProgressMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Keeps the [StateMap] of a node up to date.
///
/// The replica applies the records of the log. If records are not in the log any more, it copies the changes
/// from the map of another member, and a new member copies everything. From time to time, the replica also
/// compares its map with that of another member, because rare events can make them differ, such as a tombstone
/// that was removed before a new member was known.
///
/// All methods belong to one thread.
public final class Replica {

    /// The node to which a replica belongs.
    public interface Host {

        /// Read the records that follow `after`. Answer with [Replica#recordsRead] or [Replica#recordsMissing],
        /// immediately or later.
        ///
        /// @param read the number of this read, which the answer repeats
        void read(long read, Origin origin, long after, long upTo);

        /// Write this record to the log, after all records that were prepared or appended before.
        void append(StateRecord record);

        /// Send a [dev.rumor.protocol.message.Message.StateSync] to another member.
        void send(long link, byte[] message);

        /// Like [#send], for a request whose answer changes the map. The host can delay it.
        default void request(long link, byte[] message) {
            send(link, message);
        }

        /// Pass this event to the node after the current one.
        void post(Event event);

        /// The map is about to apply this record, or has copied its changes before.
        default void applying(StateRecordId id, LoggedRecord logged, StateRecord record) {}

        /// The map has changed. The map contains no later change during this call.
        void changed(List<StateEvent> events);

        void warn(String text);

        /// Whether a second member must confirm a copied map. This requires that the names of members are
        /// authenticated.
        default boolean verifiesCopies() {
            return false;
        }

        /// The map of another member was not copied, or only in part, because the member may be compromised.
        default void copyRefused(String text) {
            warn(text);
        }

        /// This node cannot decode changes of keys, and probably needs an upgrade. The replica repeats the call
        /// every few seconds while a log is stopped.
        default void undecodable(String text) {
            warn(text);
        }

        /// Whether the node has seeds and is not declared the first of its cluster, see [Synchronisation].
        default boolean mustJoin() {
            return false;
        }

        default ClusterNotes savedNotes() {
            return ClusterNotes.NONE;
        }

        /// @param done runs during the call or later, also if the notes could not be saved
        default void saveNotes(ClusterNotes notes, Runnable done) {
            done.run();
        }

        /// Save the map unless the log contains all its changes.
        ///
        /// @param done runs during the call or later, when the map is saved
        default void saveMap(Runnable done) {
            done.run();
        }

        /// The capacity that the disk allows, see [Limits#capacity].
        default long diskCapacity() {
            return Limits.UNLIMITED;
        }

        /// The memory of a saved map that the host has not loaded because it is too large, or 0.
        default long unloadedMemory() {
            return 0;
        }

        /// The replica has emptied the map, see [MemoryShortage]. It was not ready before, and reports no changes.
        default void cleared() {}

        /// The map keeps the progress of this many removed origins, and of those that have a log.
        default int keptRemovals() {
            return Removal.MAX_KEPT;
        }

        default RolloutHost rollouts() {
            return new RolloutHost() {};
        }

        Status status();

        /// Monotonic nanoseconds.
        long nanos();

        /// Milliseconds since 1970.
        long wallMillis();
    }

    private static final long UPDATE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long COMPARE_NANOS = Duration.ofSeconds(30).toNanos();
    private static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();

    /// How long other members are asked for records that are not in the log any more.
    private static final long GIVE_UP_NANOS = Duration.ofSeconds(30).toNanos();

    /// How long a second member is sought to confirm a copy: by a new member, and for missing records.
    private static final long CONFIRM_NEW_NANOS = Duration.ofSeconds(3).toNanos();

    private static final long CONFIRM_GAP_NANOS = Duration.ofSeconds(15).toNanos();
    private static final long CONFIRM_RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final Host host;
    private final StateMap map;
    private final TombstoneRetention tombstones;
    private final LocalWrites writes;
    private final LogFollower follower;
    private final Copier copier;
    private final CopyVerifier verifier;
    private final Members members;
    private final Contact contact;
    private final ClusterClock clock;
    private final PendingChanges pending;
    private final ReturningValues returning;
    private final MemoryShortage shortage;
    private final RolloutEngine rollouts;

    /// The records of this node that the map has not applied yet, by timestamp.
    private final TreeMap<Long, StateRecord> unapplied = new TreeMap<>();

    /// The first of these timestamps at the last update, or 0.
    private long oldestUnapplied;

    /// The origin of this node; null until it accepts records.
    private Origin own;

    /// The previous origin of this node.
    private Origin previous;

    private boolean isLoaded;

    /// Whether the cluster can have values that are neither in this map nor in the log.
    private boolean isIncomplete;

    /// Whether the node has replaced its origin. It can be active at once, although it has missed changes.
    private boolean isRejoining;

    private long nextUpdate;
    private long nextCopy;
    private long nextRestore;
    private long nextComparison;

    /// Since when a copy is needed, or [Long#MAX_VALUE].
    private long unconfirmedSince = Long.MAX_VALUE;

    /// When records were missing for the first time, and for the last time. After the map has given up some of them,
    /// it does not wait again for the next ones.
    private long gapSince = -GIVE_UP_NANOS;

    private long gapSeen = -GIVE_UP_NANOS;

    /// @param map the state before the last restart, or an empty map
    /// @param hideAfter values with the lifetime [Lifetime#WHILE_UP] are hidden when their writer is unreachable
    ///     for this time
    public Replica(Host host, StateMap map, Limits limits, Duration hideAfter) {
        this.host = host;
        this.map = map;

        this.writes = new LocalWrites(map, limits);
        this.follower = new LogFollower(host, map, limits);
        this.verifier = new CopyVerifier(host, map, follower);
        this.copier = new Copier(host, map, verifier, limits);
        ClusterNotes notes = host.savedNotes();
        this.members = new Members(host, map, hideAfter, notes.hidden());
        this.clock = new ClusterClock(host, notes);
        this.returning = new ReturningValues(map, follower, notes.origins());
        this.contact = new Contact(host, notes, clock, members, returning);
        this.pending = new PendingChanges(host, map, follower);
        this.shortage = new MemoryShortage(host, map, limits, follower, writes.limits());
        this.tombstones = new TombstoneRetention(map, limits, shortage, follower);
        this.rollouts = new RolloutEngine(host, this, clock);
    }

    public RolloutEngine rollouts() {
        return rollouts;
    }

    /// The rollouts do not wait for the other conditions of [#isReady], so they are ready before clients can read.
    private void updateRollouts() {
        rollouts.setReady(isLoaded && !shortage.isTooSmall() ? own : null);
    }

    public StateMap map() {
        return map;
    }

    /// Whether the map has or had the values of the cluster, so that clients can rely on reads, conditions and
    /// lifetimes.
    public boolean isReady() {
        return isLoaded && contact.isSynchronised() && !shortage.isTooSmall() && !clock.isAwaited();
    }

    /// Whether clients can write values. A node that is copying the map waits, so that its writes win.
    public boolean acceptsWrites() {
        if (shortage.isTooSmall()) { // clients must be able to delete keys, even if all members are too small
            return own != null && !shortage.isUnloaded() && !follower.isBehind(own);
        }
        return isLoaded && (!isIncomplete || !copier.hasLinks()) && !follower.lacksEarlierOwnRecords();
    }

    /// Whether this node has finished a copy that it needed.
    private boolean isComplete() {
        return isLoaded && !lacksValues() && !shortage.isTooSmall();
    }

    private boolean lacksValues() {
        return isIncomplete || contact.isWaiting() || follower.isPaused();
    }

    public KeyUsage usage() {
        return shortage.usage();
    }

    /// See [KeyEntry#memory].
    public long memory() {
        return map.entries().memory();
    }

    /// See [MemoryShortage].
    public boolean isTooSmall() {
        return shortage.isTooSmall();
    }

    /// Whether the host must not save the map, because the saved one can have keys that it lacks.
    public boolean isUnloaded() {
        return shortage.isUnloaded();
    }

    /// Whether the host can remove old records without [#limit] and without a save, because this node is too small
    /// and another member has all keys.
    public boolean reliesOnOthers() {
        return shortage.reliesOnOthers();
    }

    /// The memory of the writes of this node that the map has not applied yet.
    public long unappliedMemory() {
        return writes.limits().unfinishedMemory();
    }

    /// The part of [#unappliedMemory] that values occupy.
    public long unappliedValueMemory() {
        return writes.limits().unfinishedValueMemory();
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

    // --- the node

    /// Call this for each event of the node, before the node handles it.
    public void eventOccurred(Event event) {
        contact.eventOccurred(event);
        if (event instanceof Event.Started started) {
            start(started);
        } else if (event instanceof Event.Disconnected disconnected) {
            copier.unlinked(disconnected.link());
            rollouts.contactChanged();
            proceed();
        } else if (event instanceof Event.SeedsReached) {
            proceed();
        }
    }

    /// Returns an event that the node must handle before this one, or null.
    public Event precedingEvent(Event event) {
        return event instanceof Event.Stored stored ? pending.before(stored) : null;
    }

    /// Call this for each effect of the node, after it was performed.
    ///
    /// @return whether the effect can have changed something here
    public boolean effectPerformed(Effect effect) {
        switch (effect) {
            case Effect.Ready ready -> open(ready.origin());
            case Effect.Accept accept -> {
                contact.linked(accept.link(), accept.name());
                copier.linked(accept.link(), accept.name());
                if (map.hasLostRecords() && copier.linkedMembers() == 1) {
                    nextComparison = host.nanos(); // a node that is alone gives up records that other members have
                }
                proceed();
            }
            case Effect.Deliver deliver -> extendLog(deliver.origin(), deliver.upTo());
            case Effect.Skip skip -> {
                pending.skipped(skip.origin(), skip.gap());
                follower.skipped(skip.origin(), skip.gap());
                extendLog(skip.origin(), skip.gap().upTo().number());
            }
            case Effect.MoveRecords move -> moveLog(move.from(), move.after().number(), move.to());
            case Effect.Forget forget -> {
                follower.forgotten(forget.origin());
                pending.forgotten(forget.origin());
            }
            case Effect.SaveEntry save -> {
                if (save.entry() instanceof Member member && members.readmit(member.origin())) {
                    returning.readmitted(member.origin());
                }
                changeMembers(save.entry());
            }
            case Effect.ReceiveState receive ->
                receive(receive.link(), receive.message().content());
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Replaces [#effectPerformed] if the host knows that these records do not change the map.
    ///
    /// @return false if the replica waits for other records, so that the host has to call [#effectPerformed]
    public boolean skip(Effect.Deliver deliver) {
        return isComplete()
                && !verifier.isWaiting()
                && follower.skip(deliver.origin(), deliver.after(), deliver.upTo());
    }

    private void start(Event.Started started) {
        previous = started.origin().orElse(null);
        returning.start(started);
        started.entries().forEach(this::changeMembers);
        boolean hasSavedMap = !map.versionVector().isEmpty();
        for (Event.StoredLog log : started.logs()) {
            follower.start(log, hasSavedMap);
            pending.start(log.origin());
        }
    }

    private void open(Origin origin) {
        own = origin;
        returning.opened(origin);
        follower.setOwnOrigin(origin);
        if (!unapplied.isEmpty()) {
            // Each of these records can be in the log of either origin. This one follows all of them.
            append(writes.announcement(host.wallMillis()));
        }
        Status status = host.status();
        boolean hasNewOrigin = previous != null && !previous.equals(origin);
        isRejoining = hasNewOrigin || returning.origins().size() > 1; // a restart can interrupt a rejoin
        isIncomplete = !isActive(status) || isRejoining;
        if (hasNewOrigin) {
            copier.restart(); // the answers before the removal do not count
        }
        previous = origin;
        checkOwnLog();
        update();
        proceed();
    }

    /// The log lacks applied records of this node if its directory was restored from a backup.
    private void checkOwnLog() {
        if (map.applied(own) > follower.available(own)) {
            host.post(new Event.ChangesApplied(own, map.applied(own)));
        }
    }

    private void changeMembers(Entry entry) {
        nextCopy = contact.isWaiting() ? Math.min(nextCopy, host.nanos()) : nextCopy;
        if (entry instanceof Removal removal) {
            members.removed(removal);
        } else if (entry instanceof Branch branch) {
            // The source of a copy may not know the branch yet, and its numbers then refer to the other continuation.
            copier.cancel();
            publish(map.branchFound(branch));
        }
        nextUpdate = Math.min(nextUpdate, host.nanos() + RETRY_NANOS);
    }

    private boolean isActive(Status status) {
        return status.members().stream()
                .anyMatch(each ->
                        each.member().origin().equals(own) && each.member().isActive());
    }

    /// The records of this origin up to this number can be read, or are lost.
    private void extendLog(Origin origin, long upTo) {
        follower.extended(origin, upTo);
        proceed();
    }

    /// The log of an origin had two continuations, and one of them now belongs to another origin.
    ///
    /// @param after number of the last record that was not moved
    private void moveLog(Origin from, long after, Origin to) {
        returning.moved(from, to);
        publish(map.moveRecords(from, after, to));
        verifier.reset();
        pending.moved(from, after, to);
        follower.moved(from, after, to);
        proceed();
    }

    /// @param upTo the last record that was read, even if it does not change the map. If this is the last record
    ///     before the read, the replica tries again later
    /// @param records the records that change the map
    public void recordsRead(long read, long upTo, List<LoggedRecord> records) {
        expire();
        follower.received(read, upTo, records, this::publish);
        proceed();
    }

    /// The log does not contain the next records up to this number.
    public void recordsMissing(long read, long upTo) {
        follower.receivedGap(read, upTo);
        proceed();
    }

    /// Does not remove records that the map has not read yet, even if a copy covers them: its source can have given
    /// them up. The host must save the map before it removes the others. The stopped log of a removed member is an
    /// exception, because it would fill the disk forever.
    public Effect.Trim limit(Effect.Trim trim) {
        return trim.limitedTo(
                origin -> follower.isStopped(origin) && !isMember(origin) ? Long.MAX_VALUE : follower.position(origin));
    }

    private boolean isMember(Origin origin) {
        return host.status().members().stream()
                .anyMatch(each -> each.member().origin().equals(origin));
    }

    private void publish(List<StateEvent> events) {
        Map<Long, StateRecord> applied = unapplied.headMap(own == null ? 0 : map.timestamp(own), true);
        applied.values().forEach(writes::finish);
        applied.clear();
        if (!events.isEmpty()) {
            if (events.stream().anyMatch(Retirement::changesChain)) {
                nextUpdate = Math.min(nextUpdate, host.nanos() + RETRY_NANOS);
            }
            rollouts.changed(events);
            host.changed(events);
            rollouts.announce();
        }
    }

    /// Precedes each change of the map, so that a value that has already expired never becomes visible.
    private void expire() {
        List<StateEvent> events = map.expire(clock.expiryTime());
        if (!events.isEmpty()) {
            contact.valuesExpired();
        }
        publish(events);
    }

    // --- clients

    /// Creates the record for a write of a client. The host appends it to the log. If this fails, it calls
    /// [#rejected].
    public Preparation prepare(List<Draft> drafts) {
        return prepare(drafts, Attributes.NONE);
    }

    /// @param attributes those of all changes
    public Preparation prepare(List<Draft> drafts, Attributes attributes) {
        String problem = rollouts.findProblem(drafts);
        if (!problem.isEmpty()) {
            return new Preparation.Rejected(Preparation.Rejected.Kind.INVALID, problem);
        }
        Preparation result = writes.prepare(drafts, attributes, host.wallMillis());
        if (result instanceof Preparation.Ready(StateRecord record)) {
            unapplied.put(record.timestamp(), record);
        }
        return result;
    }

    /// Returns why these changes exceed the capacity of a member, or an empty string. [#prepare] does not test this
    /// for [SystemKeys].
    public String findProblemOfCapacity(List<Draft> drafts) {
        return writes.limits().findProblemOfCapacity(drafts);
    }

    public boolean isWriting(String key) {
        return writes.isWriting(key);
    }

    /// Whether a full log must accept this record, see [MemoryShortage#isRelievedBy] and [RolloutKeys#isUrgent].
    public boolean freesSpace(StateRecord record) {
        return shortage.isRelievedBy(record) || RolloutKeys.isUrgent(record);
    }

    /// The record was not written to the log.
    public void rejected(StateRecord record) {
        if (unapplied.remove(record.timestamp()) != null) {
            writes.finish(record);
        }
    }

    // --- other members

    private void receive(long link, byte[] message) {
        List<StateEvent> events = new ArrayList<>();
        boolean isCopied = false;
        expire();
        try {
            switch (SyncMessage.decode(message)) {
                case SyncMessage.Request request -> {
                    // Two members that have restarted can each need the confirmation of the other one for a gap.
                    boolean mayBeBehind = host.verifiesCopies() || shortage.isTooSmall();
                    boolean canAnswer =
                            isComplete() || mayBeBehind && own != null && !lacksValues() && shortage.allowsAnswers();
                    SyncMessage answer = canAnswer ? answer(link, request) : new SyncMessage.NotReady(request.number());
                    host.send(link, answer.encode());
                }
                case SyncMessage.Answer answer -> {
                    contact.answered(link);
                    isCopied = copier.received(link, answer, events);
                }
                case SyncMessage.NotReady refusal -> {
                    contact.received(link, refusal);
                    copier.received(link, refusal);
                }
                case SyncMessage.Time time -> {
                    contact.received(link, time);
                    rollouts.contactChanged();
                    expire();
                }
            }
        } catch (InvalidStateException e) {
            host.undecodable("cannot compare the keys with " + copier.member(link) + ": " + e.getMessage());
            gapSince = host.nanos(); // this member can have the missing changes, so they are not lost
        }
        publish(events);
        if (isCopied) {
            contact.copiedFrom(link);
            copied();
        }
        List<Draft> lost = verifier.takeLostWrites();
        if (isComplete() && !lost.isEmpty()) {
            host.warn("repeating " + lost.size()
                    + " changes of keys, because their records are lost and other members lack them");
            repeat(lost);
        }
        proceed();
    }

    private SyncMessage answer(long link, SyncMessage.Request request) {
        SyncMessage.Answer answer = MapSync.answer(request, map);
        return contact.isRelease02(link) ? answer.withoutLostRecords() : answer;
    }

    private void copied() {
        if (follower.hasPassedGap()) {
            map.recordsMayBeLost();
        }
        isIncomplete = false;
        follower.resume();
        checkOwnLog();
    }

    // --- time

    /// When the host must call [#wake], in the time of [Host#nanos].
    public long alarm() {
        long next = Math.min(nextUpdate, Math.min(clock.alarm(), rollouts.alarm()));
        if (copier.isCopying()) {
            next = Math.min(next, copier.deadline());
        } else if (verifier.isWaiting()) {
            next = Math.min(next, verifier.deadline());
        } else if (needsCopy()) {
            next = Math.min(next, nextCopy);
        }
        long untilExpiry = Math.max(0, map.nextExpiry() - clock.millis());
        return untilExpiry < UPDATE_NANOS / 1_000_000 ? Math.min(next, host.nanos() + untilExpiry * 1_000_000) : next;
    }

    /// Does nothing if the alarm is not due.
    public void wake() {
        copier.expire();
        expire();
        if (host.nanos() >= nextUpdate) {
            update();
        }
        proceed();
        rollouts.wake();
    }

    /// Updates everything that depends on the members.
    private void update() {
        nextUpdate = host.nanos() + UPDATE_NANOS - Math.floorMod(host.nanos(), UPDATE_NANOS);
        if (own != null) {
            Status status = host.status();
            expire();
            publish(members.update(status));
            contact.update(status);
            rollouts.update(status);
            follower.readNext();
            follower.reportStoppedLogs();
            if (isComplete() && !needsCopy()) {
                repeatUnlessWriting(returning.afterReadmissions(status));
                Set<Origin> expired = members.expired(status);
                members.forget(expired);
                repeatUnlessWriting(Retirement.nextWrites(map, status, expired));
            }
            shortage.update(status, isComplete() && !needsCopy());
            if (shortage.isTooSmall()) {
                makeRoom();
            } else if (isComplete() && !tombstones.keepsAll(status)) {
                if (tombstones.mayAnnounce(status, own, Math.floorDiv(host.nanos(), UPDATE_NANOS))) {
                    announce();
                }
                tombstones.removeOthers(status, host.nanos());
            }
        }
    }

    /// The other members cannot remove a tombstone before this node has announced a later timestamp, and this node
    /// does not see their tombstones.
    private void makeRoom() {
        if (shortage.reliesOnOthers()) {
            host.append(writes.announcement(host.wallMillis()));
        } else if (acceptsWrites()) {
            announce();
        }
        if (!shortage.isUnloaded()) {
            map.removeTombstones();
        }
        if (shortage.tryAgain()) {
            isLoaded = false;
            host.cleared();
        }
    }

    /// Does nothing while a record with a later timestamp is on its way. If the oldest one has not arrived since the
    /// last update, it was lost.
    private void announce() {
        long oldest = unapplied.isEmpty() ? 0 : unapplied.firstKey();
        if (oldest == 0 || oldest == oldestUnapplied) {
            writes.announce(own, host.wallMillis()).ifPresent(this::append);
        }
        oldestUnapplied = oldest;
    }

    private void append(StateRecord record) {
        unapplied.put(record.timestamp(), record);
        host.append(record);
    }

    // --- progress

    private boolean needsCopy() {
        return own != null && (lacksValues() || follower.hasGaps()) && !shortage.blocksCopies();
    }

    private void proceed() {
        if (own == null) {
            return;
        }
        if (verifier.tryAdvance()) {
            isLoaded &= !lacksValues(); // the newest values can still be in the log
            contact.copiedFromSeveral();
            copied();
        }
        shortage.check(copier.takeExcess());
        // Without a link, the node cannot fill an old gap. It serves the keys that precede the gap.
        if (!isLoaded && follower.isCaughtUp(!copier.hasLinks()) && !follower.isPaused()) {
            isLoaded = true;
            updateRollouts();
            publish(members.update(host.status()));
        }
        contact.checkForNewCluster(own.name());
        updateRollouts();
        pending.reportProgress();
        if (isComplete() && map.takeMissedValue()) {
            repeat(List.of(RepairNotice.draft()));
        }
        if (isComplete() && host.nanos() >= nextRestore) {
            restoreValues();
        }
        if (!isLoaded && returning.isReadingOwnRecords() && !follower.isPaused()) {
            nextCopy = host.nanos() + RETRY_NANOS;
        }
        if (shortage.blocksCopies()) {
            copier.cancel();
            return;
        }
        if (copier.isCopying() || verifier.isWaiting() || host.nanos() < nextCopy) {
            return;
        }
        if (needsCopy()) {
            copyMissing();
            return;
        }
        unconfirmedSince = Long.MAX_VALUE;
        if (host.nanos() >= nextComparison) {
            nextComparison = host.nanos() + COMPARE_NANOS - jitter();
            copier.restartInAnotherOrder();
            verifier.reset();
            if (copier.start(ProgressMode.IF_DIFFERENT)) {
                map.comparisonStarted();
            }
        } else if (!verifier.needsAnotherMap() || !copier.start(ProgressMode.ALWAYS)) {
            verifier.reset();
        }
    }

    /// Two pairs of members that always compare at the same moment could swap a disputed value forever.
    private long jitter() {
        return host.verifiesCopies() ? Math.floorMod(Hash.combine(Hash.of(own), host.nanos()), COMPARE_NANOS / 2) : 0;
    }

    private void copyMissing() {
        if (isIncomplete || follower.hasGaps()) {
            gapSince = host.nanos() >= gapSeen + GIVE_UP_NANOS ? host.nanos() : gapSince;
            gapSeen = host.nanos();
        }
        if (!contact.prepareCopy()) {
            nextCopy = host.nanos() + RETRY_NANOS;
            return;
        }
        unconfirmedSince = copier.hasLinks() || isIncomplete || follower.hasGaps()
                ? Math.min(unconfirmedSince, host.nanos())
                : Long.MAX_VALUE;
        if (copier.start(ProgressMode.ALWAYS)) {
            return;
        }
        if (lacksValues() && verifier.answers() > 0 || verifier.hasSources()) {
            endUnconfirmedRound();
            return;
        }
        if (copier.unconfirmedExcess() > 0) {
            shortage.check(copier.unconfirmedExcess());
            copier.cancel();
            return;
        }
        verifier.reset();
        // No other member has more than this node.
        Status status = host.status();
        boolean isAlone = status.members().size() < 2;
        isIncomplete &= !isActive(status) || isRejoining && !isAlone && !copier.hasLinks();
        if (shortage.hasUnloadedMap()) {
            gapSince = host.nanos(); // the missing changes are not lost
        } else if (isAlone || copier.hasLinks() && host.nanos() >= gapSince + GIVE_UP_NANOS) {
            follower.skipGaps();
        }
        copier.restart();
        nextCopy = host.nanos() + RETRY_NANOS;
    }

    /// Other members have more than this node, but no two of them have confirmed it.
    private void endUnconfirmedRound() {
        long waited = host.nanos() - unconfirmedSince;
        boolean hasAskedAll = copier.linkedMembers() >= host.status().members().size() - 1;
        if (lacksValues() && verifier.answers() == 1 && (hasAskedAll || waited >= CONFIRM_NEW_NANOS)) {
            publish(verifier.trustLastMap());
        }
        verifier.endRound(waited >= CONFIRM_GAP_NANOS);
        if (waited >= (lacksValues() ? CONFIRM_GAP_NANOS : GIVE_UP_NANOS)) {
            verifier.ignoreGaps();
        }
        copier.restart();
        nextCopy = host.nanos() + CONFIRM_RETRY_NANOS;
        proceed();
    }

    private void restoreValues() {
        for (Draft draft : returning.drafts(own)) {
            nextRestore = host.nanos() + UPDATE_NANOS; // repeats a write that the node has refused
            if (!writes.isWriting(draft.key())) {
                Preparation result = prepare(List.of(draft));
                if (result instanceof Preparation.Ready(StateRecord record)) {
                    host.append(record);
                } else if (result instanceof Preparation.Rejected rejected) {
                    host.warn("cannot set '" + draft.key() + "' again after rejoining: " + rejected.reason());
                }
            }
        }
    }

    private void repeatUnlessWriting(List<Draft> drafts) {
        repeat(drafts.stream().filter(draft -> !writes.isWriting(draft.key())).toList());
    }

    private void repeat(List<Draft> drafts) {
        for (Draft draft : drafts) {
            if (prepare(List.of(draft)) instanceof Preparation.Ready(StateRecord record)) {
                host.append(record);
            }
        }
    }
}
