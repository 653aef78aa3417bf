package dev.rumor.state.sync;

import dev.rumor.state.apply.Phase;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.apply.ReplicaEffect.Warn.Kind;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.KeyRange;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.sync.SyncMessage.ProgressMode;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Copies the map of one other member at a time, and lets other members copy this one.
public final class Copier {

    private static final long TIMEOUT_NANOS = 10_000_000_000L;

    /// A copy that needs confirmation may take this time, plus the time for its data at 20 KB/s. A member therefore
    /// cannot delay it forever with small answers.
    private static final long REPORT_NANOS = 60_000_000_000L;

    private static final long NANOS_PER_BYTE = 50_000;

    /// The approximate memory for a range, without its keys.
    private static final int RANGE_BYTES = 100;

    private final ReplicaContext context;
    private final CopyVerifier verifier;

    /// See [#takeExcess].
    private long excess;

    /// The members whose unconfirmed maps did not fit since [#restart], with the memory at that moment. One member
    /// alone can lie.
    private final TreeMap<String, Long> oversized = new TreeMap<>();

    /// The members that were asked since [#restart].
    private final TreeSet<Long> asked = new TreeSet<>();

    /// Null if no copy is in progress.
    private MapSync sync;

    /// Null unless the current copy needs confirmation.
    private ReportedMap reported;

    private long reportedBytes;
    private long deletionBytes;
    private long startedAt;
    private long source;
    private long deadline;
    private long lastNumber;

    public Copier(ReplicaContext context, CopyVerifier verifier) {
        this.context = context;
        this.verifier = verifier;
    }

    public void unlinked(long link) {
        asked.remove(link);
        if (source == link) {
            stop();
        }
    }

    public boolean isCopying() {
        return sync != null;
    }

    /// When [#expire] must be called.
    public long deadline() {
        return deadline;
    }

    /// Forgets which members were asked.
    public void restart() {
        asked.clear();
        oversized.clear();
    }

    /// Like [#restart], but begins with another member if the last round has asked all of them. Only consecutive
    /// maps are compared, so the same order would never compare the first one with the last one.
    public void restartInAnotherOrder() {
        NavigableMap<Long, String> links = context.links();
        if (context.options().verifiesCopies() && asked.size() > 2 && asked.size() == links.size()) {
            source = Objects.requireNonNullElse(links.higherKey(source), links.firstKey());
        }
        restart();
    }

    /// Copies from the next member. Returns false if all members were asked.
    ///
    /// @param isRoutine see [MapSync]
    public boolean start(ProgressMode mode, boolean isRoutine) {
        NavigableMap<Long, String> links = context.links();
        Long next = Stream.concat(links.tailMap(source, false).keySet().stream(), links.keySet().stream())
                .filter(link -> !asked.contains(link))
                .findFirst()
                .orElse(null);
        if (next == null) {
            return false;
        }
        source = next;
        asked.add(source);
        boolean needsConfirmation =
                context.options().verifiesCopies() && context.status().members().size() > 2;
        reported = needsConfirmation ? new ReportedMap(links.get(source), context.map()) : null;
        if (reported != null && verifier.previous() != null) {
            reported.shareWith(verifier.previous());
        }
        reportedBytes = 0;
        deletionBytes = 0;
        startedAt = context.nanos();
        sync = new MapSync(needsConfirmation ? reported : context.map(), ++lastNumber, isRoutine);
        send(sync.start(mode));
        return true;
    }

    private void send(SyncMessage request) {
        deadline = context.nanos() + TIMEOUT_NANOS;
        context.request(new ReplicaEffect.Send(source, request.encode()));
    }

    /// Ends the copy if the member does not answer.
    public void expire() {
        if (context.nanos() >= deadline) {
            stop();
        }
    }

    /// @return whether this map now contains everything that the other one had
    public boolean received(long link, SyncMessage.Answer answer, List<StateEvent> events)
            throws InvalidStateException {
        if (!isCurrent(link, answer.number())) {
            return false;
        }
        if (reported != null && !admit(answer)) {
            stop();
            return false;
        }
        long before = memory();
        SyncMessage next = sync.received(answer, events);
        if (memory()
                > Math.max(before, context.limits().withDerived(derivedMemory()).maxMemory())) {
            stopForMemory();
            return false;
        }
        return proceed(next, events);
    }

    /// See [#received(long, SyncMessage.Answer, List)].
    public boolean received(long link, SyncMessage.DeletionsAnswer answer, List<StateEvent> events)
            throws InvalidStateException {
        if (!isCurrent(link, answer.number())) {
            return false;
        }
        deletionBytes += answer.buckets().values().stream()
                .mapToLong(each -> each.bytes().length)
                .sum();
        if (reported != null && !isWithinLimits()) {
            stop();
            return false;
        }
        return proceed(sync.received(answer, events), events);
    }

    /// @param next the next request, or null at the end of the copy
    private boolean proceed(SyncMessage next, List<StateEvent> events) {
        if (next != null) {
            send(next);
            return false;
        }
        sync = null;
        if (reported == null) {
            return true;
        }
        boolean isEqual = !reported.differs();
        verifier.received(reported, events);
        reported = null;
        // Equal entries do not suffice for an emptied map, because it must skip the records of its log.
        return isEqual && verifier.answers() == 1 && context.phase() != Phase.EMPTIED;
    }

    private void stopForMemory() {
        if (reported != null) {
            oversized.put(reported.member(), memory());
            context.warn(
                    Kind.COPY_REFUSED,
                    "stopped copying the keys of " + reported.member() + ": this node has too little memory");
        }
        excess = reported == null || oversized.size() > 1 ? memory() : 0;
        stop();
    }

    /// The memory at which an unconfirmed copy has stopped since [#restart], or 0.
    public long unconfirmedExcess() {
        return oversized.isEmpty() ? 0 : oversized.firstEntry().getValue();
    }

    /// The memory of this map, and of the maps that wait for confirmation.
    private long memory() {
        return context.map().entries().memory()
                + (reported == null ? 0 : reported.memory())
                + (verifier.previous() == null ? 0 : verifier.previous().memory());
    }

    private long derivedMemory() {
        return context.map().entries().derivedMemory()
                + (reported == null ? 0 : reported.derivedMemory())
                + (verifier.previous() == null ? 0 : verifier.previous().derivedMemory());
    }

    /// Returns the memory at which a copy has stopped since the last call, or 0.
    public long takeExcess() {
        long taken = excess;
        excess = 0;
        return taken;
    }

    /// Ends the current copy, and releases its memory.
    public void cancel() {
        stop();
        verifier.reset();
        restart();
    }

    /// Counts the answer, and returns whether the copy is still within its limits.
    private boolean admit(SyncMessage.Answer answer) {
        for (SyncMessage.Content content : answer.contents()) {
            reportedBytes +=
                    content.entries().stream().mapToLong(KeyEntry::cost).sum();
        }
        for (KeyRange range : answer.differing()) {
            reportedBytes += RANGE_BYTES + range.from().length() + range.to().length();
        }
        return isWithinLimits();
    }

    private boolean isWithinLimits() {
        boolean isSlow = context.nanos() - startedAt > REPORT_NANOS + (reportedBytes + deletionBytes) * NANOS_PER_BYTE;
        // Concurrent writes can exceed the limit of a map, and the ranges need memory too.
        if (isSlow || reportedBytes > 2 * context.limits().maxBytes()) {
            context.warn(
                    Kind.COPY_REFUSED,
                    "stopped copying the keys of " + reported.member() + ": "
                            + (isSlow
                                    ? "it sends less than 20 KB/s"
                                    : "they need more than twice the size of --max-keys-bytes"));
            return false;
        }
        return true;
    }

    public void received(long link, SyncMessage.NotReady refusal) {
        if (isCurrent(link, refusal.number())) {
            stop();
        }
    }

    private boolean isCurrent(long link, long number) {
        return sync != null && source == link && sync.number() == number;
    }

    private void stop() {
        sync = null;
        reported = null;
    }
}
