package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Wait;
import dev.rumor.host.Callback;
import dev.rumor.keys.history.Authorship;
import dev.rumor.net.Loops;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.Replica;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.storage.migration.FormerRelease;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Writes and observes the system entries that belong to a member, see [SystemKeys#OWNED]. They survive a restart,
/// return when a removed member rejoins, and are deleted when it leaves. The entries of
/// [external nodes][SystemKeys#EXTERNAL] take the same way, but belong to no member.
@NullMarked
public final class OwnedEntries {

    /// @param value null if the entry was deleted. Do not change the array
    public record Value(
            Origin writer,
            String path,
            byte @Nullable [] value,
            Instant written,
            boolean isExternal,
            Lifetime lifetime) {}

    /// The calls run on the event loop, and begin when the map has the values of the cluster or is too small.
    public interface Observer {

        /// Precedes the first entries, and follows changes of the members or their absence.
        ///
        /// @param isCurrent false shortly after the start, until the node knows the absent members
        void membersChanged(Status status, boolean isCurrent);

        /// @param isComplete whether these entries replace all earlier ones
        void entriesChanged(List<Value> entries, boolean isComplete);

        /// The node is too small, and has not been ready since its start. It has only entries of its own member, and
        /// can lack the newest ones. Their changes follow.
        void ownEntriesFound(List<Value> entries);
    }

    private record Subscriber(String prefix, Observer observer) {

        List<Value> select(List<KeyEntry> entries) {
            return entries.stream()
                    .map(OwnedEntries::value)
                    .filter(each -> each.isExternal() || each.path().startsWith(prefix))
                    .toList();
        }
    }

    /// A write of up to this size is one record, so it succeeds or fails as a whole.
    public static final int ATOMIC_BYTES = 1 << 20;

    /// The status takes time for each member, so a large cluster collects its changes for longer.
    private static final long DELAY_MICROS_PER_MEMBER = 200;

    private final KeyValues keys;
    private final Replica replica;
    private final KeyValues.Node node;
    private final ScheduledExecutorService loop;
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final UndecodableEntries undecodable;
    private final StartDelay startDelay;

    private final OptionalLong olderReleaseStopped;
    private HealthNotice firstNotice = HealthNotice.NONE;

    /// The observers receive the entries with these keys.
    private Predicate<String> observed = _ -> false;

    private boolean hasStarted;
    private boolean isReportScheduled;
    private long membersVersion;
    private int memberCount;

    OwnedEntries(
            KeyValues keys,
            Replica replica,
            Event.Started started,
            KeyValues.Node node,
            ScheduledExecutorService loop) {
        this.keys = keys;
        this.replica = replica;
        this.node = node;
        this.loop = loop;
        this.undecodable = new UndecodableEntries(replica, node);
        this.startDelay = new StartDelay(() -> !node.isLivenessKnown(), loop, this::reportMembers);
        this.olderReleaseStopped = FormerRelease.stoppedWithoutEvidence(started);
    }

    /// See [FormerRelease#stoppedWithoutEvidence].
    public OptionalLong olderReleaseStopped() {
        return olderReleaseStopped;
    }

    // --- observers

    /// Observes the entries of all members whose paths have this prefix, and those of external nodes.
    /// Call it before the node starts.
    public void observe(String prefix, Observer observer) {
        subscribers.add(new Subscriber(prefix, observer));
    }

    public UndecodableEntries undecodable() {
        return undecodable;
    }

    /// Any thread can call this method.
    ///
    /// @param kind a plural for the user
    public void reportUndecodable(Value entry, String kind) {
        String key = entry.isExternal()
                ? SystemKeys.of(SystemKeys.EXTERNAL + entry.path())
                : SystemKeys.ownedBy(entry.writer().name(), entry.path());
        Loops.post(loop, () -> undecodable.add(key, entry.value(), kind));
    }

    /// A map that is not ready can be emptied without events.
    void readinessChanged() {
        if (replica.isReady()) {
            hasStarted = true;
            observed = key -> SystemKeys.isOwned(key) || SystemKeys.isExternal(key);
            reportMembers();
            List<KeyEntry> all = new ArrayList<>(replica.map().listSystem(SystemKeys.OWNED));
            all.addAll(replica.map().listSystem(SystemKeys.EXTERNAL));
            undecodable.clear();
            all.forEach(undecodable::changed);
            replica.map().listSystem(RolloutKeys.NAME).forEach(undecodable::changed);
            report(all, true);
        }
    }

    /// @param unloaded the entries of this member in a saved map that the node could not load
    void becameTooSmall(String member, List<KeyEntry> unloaded) {
        if (!hasStarted) {
            hasStarted = true;
            observed = key -> key.startsWith(SystemKeys.ownedBy(member, ""));
            reportMembers();
            List<KeyEntry> own =
                    replica.phase().isUnloaded() ? unloaded : replica.map().listSystem(SystemKeys.OWNED + member + "/");
            subscribers.forEach(each -> each.observer().ownEntriesFound(each.select(own)));
        }
    }

    void changed(List<StateEvent> events) {
        List<KeyEntry> changed = new ArrayList<>();
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry _, KeyEntry after) && SystemKeys.contains(after.key())) {
                undecodable.changed(after);
                if (observed.test(after.key())) {
                    changed.add(after);
                }
            }
        }
        if (hasStarted && !changed.isEmpty()) {
            report(changed, false);
        }
    }

    private void report(List<KeyEntry> entries, boolean isComplete) {
        subscribers.forEach(each -> each.observer().entriesChanged(each.select(entries), isComplete));
    }

    private static Value value(KeyEntry entry) {
        Origin writer = entry.version().id().origin();
        boolean isExternal = SystemKeys.isExternal(entry.key());
        String prefix = isExternal ? SystemKeys.of(SystemKeys.EXTERNAL) : SystemKeys.ownedBy(writer.name(), "");
        String path = entry.key().substring(prefix.length());
        return new Value(
                writer,
                path,
                entry.isVisible() ? entry.value() : null,
                Instant.ofEpochMilli(entry.wallMillis()),
                isExternal,
                entry.lifetime());
    }

    /// Call this on the event loop after each event of the node.
    ///
    /// @param version see [ProtocolNode#membersVersion]
    public void eventHandled(Event event, List<Effect> effects, long version) {
        if (event instanceof Event.Started && !firstNotice.isEmpty()) {
            announce(firstNotice);
        }
        boolean hasChanged = version != membersVersion || event instanceof Event.Disconnected;
        for (Effect effect : effects) {
            hasChanged |= effect instanceof Effect.Accept;
        }
        membersVersion = version;
        if (hasChanged && hasStarted && !isReportScheduled) {
            isReportScheduled = true;
            loop.schedule(this::reportMembers, memberCount * DELAY_MICROS_PER_MEMBER, TimeUnit.MICROSECONDS);
        }
    }

    private void reportMembers() {
        isReportScheduled = false;
        Status current = node.status();
        memberCount = current.members().size();
        subscribers.forEach(each -> each.observer().membersChanged(current, startDelay.pass()));
    }

    // --- writes

    /// Sets the notice for the first report of the node. Call it before the node starts.
    public void startWith(HealthNotice notice) {
        firstNotice = notice;
    }

    /// Overrides the health in the entries of this member, without the disk. Any thread can call this method.
    public void announce(HealthNotice notice) {
        Loops.post(loop, () -> node.handle(new Event.HealthChanged(notice)));
    }

    /// Changes entries of this member. Any thread can call this method. The observers receive the changes before the
    /// future completes.
    ///
    /// @param member the name of this member
    /// @param changes by path; an empty value deletes the entry
    /// @param isLimited whether the capacity of the members limits this write
    public CompletableFuture<Void> write(String member, Map<String, Optional<byte[]>> changes, boolean isLimited) {
        return write(member, changes, isLimited, Lifetime.WHILE_UP, Wait.local());
    }

    /// Like [#write(String, Map, boolean)]. With another lifetime, the entries outlast the membership.
    ///
    /// @param wait the future also succeeds if the members do not confirm the write in time
    public CompletableFuture<Void> write(
            String member, Map<String, Optional<byte[]>> changes, boolean isLimited, Lifetime lifetime, Wait wait) {
        List<Draft> drafts = new ArrayList<>();
        changes.forEach((path, value) -> drafts.add(
                Draft.put(SystemKeys.ownedBy(member, path), value.orElse(null)).with(lifetime)));
        return write(drafts, isLimited, wait);
    }

    /// The time for the lifetimes of entries, in milliseconds since 1970.
    public long clusterMillis() {
        return replica.clusterMillis();
    }

    /// Whether the clocks of the members agree well enough for an entry with this lifetime.
    public boolean allowsLifetime(Duration time) {
        return replica.findProblemOfLifetime(time.toMillis()).isEmpty();
    }

    /// Like [#write(String, Map, boolean)], for the entries of external nodes.
    public CompletableFuture<Void> writeExternal(Map<String, Optional<byte[]>> changes) {
        List<Draft> drafts = new ArrayList<>();
        changes.forEach(
                (path, value) -> drafts.add(Draft.put(SystemKeys.of(SystemKeys.EXTERNAL + path), value.orElse(null))));
        return write(drafts, true, Wait.local());
    }

    CompletableFuture<Void> write(List<Draft> drafts, boolean isLimited, Wait wait) {
        CompletableFuture<Void> writable = new CompletableFuture<>();
        CompletableFuture<Void> written = writable.thenCompose(done -> writeNow(drafts, isLimited, wait));
        try {
            loop.execute(() -> keys.whyNotReady()
                    .filter(problem -> !keys.acceptsWrites())
                    .ifPresentOrElse(writable::completeExceptionally, () -> keys.whenWritable(completing(writable))));
        } catch (RejectedExecutionException ended) {
            writable.completeExceptionally(NodeException.stopped());
        }
        return written;
    }

    private CompletableFuture<Void> writeNow(List<Draft> drafts, boolean isLimited, Wait wait) {
        String problem = isLimited ? replica.writeLimits().findProblemOfCapacity(drafts) : "";
        if (!problem.isEmpty()) {
            throw new NodeException(ErrorCode.QUOTA, problem);
        }
        List<CompletableFuture<?>> records = new ArrayList<>();
        int first = 0;
        long bytes = 0;
        for (int k = 0; k < drafts.size(); k++) {
            Draft draft = drafts.get(k);
            bytes += draft.key().length() + (draft.value() == null ? 0 : draft.value().length);
            if (bytes > ATOMIC_BYTES || k == drafts.size() - 1) {
                records.add(append(drafts.subList(first, k + 1), wait));
                first = k + 1;
                bytes = 0;
            }
        }
        return CompletableFuture.allOf(records.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<?> append(List<Draft> drafts, Wait wait) {
        CompletableFuture<Acknowledgement> result = new CompletableFuture<>();
        keys.writer().append(replica.prepare(drafts, Attributes.NONE), Authorship.NONE, wait, completing(result));
        return result;
    }

    private static <T> Callback<T> completing(CompletableFuture<T> result) {
        return Callback.of(result::complete, result::completeExceptionally);
    }
}
