package dev.rumor.simulation.disk;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/// The disk of a host. Writes are pending until they are synced. A crash loses a random number of the pending
/// writes, starting with the newest.
///
/// Ten thousand disks must fit into memory, so all disks share the [Run] objects and the initial member list.
public final class SimulatedDisk {

    private static final BiConsumer<Origin, Origin> NO_LISTENER = (before, after) -> {};

    private final Map<Origin, DiskLog> logs = new HashMap<>();

    /// The runs in the order of the writes. It can also contain runs that are no longer in a log.
    private final List<Run> writeOrder = new ArrayList<>();

    /// The effects that have requested the pending writes.
    private final ArrayDeque<Effect> pending = new ArrayDeque<>();

    private int pendingMoves;

    private final InitialEntries initialEntries;
    private final StoredEntries entries;
    private final Origin initialOrigin;

    /// All synced writes, from which [#copy] creates older states; null if the disk keeps no history.
    private final List<Effect> history;

    /// The ends of the runs that were moved to another origin.
    private final Set<Position> movedRuns = new HashSet<>();

    /// The last number of each log that was removed completely.
    private final Map<Origin, Long> forgotten = new HashMap<>();

    /// Null if the disk is empty.
    private Origin origin;

    private Event.IdentityLoaded identity;
    private ClusterVersion clusterVersion = ClusterVersion.LOWEST;
    private long lastClock;
    private long bytes;

    /// The cost of the damaged runs that were skipped. Their space is free after the next trim.
    private long unusedBytes;

    private BiConsumer<Origin, Origin> originListener = NO_LISTENER;

    /// @param earlierWrites the length of the history at the time of the commit
    private record KeyCommit(int earlierWrites, List<SimulatedKeyStore.RowChange> changes) {}

    private final List<KeyCommit> keyCommits = new ArrayList<>();
    private final SimulatedKeyStore keyStore = new SimulatedKeyStore(this::addCommitToHistory);

    /// Creates an empty disk.
    ///
    /// @param keepsHistory whether [#copy] can be used
    public SimulatedDisk(boolean keepsHistory) {
        this(keepsHistory, null, InitialEntries.NONE);
    }

    /// Creates the disk of a member that has not stored any record yet.
    public SimulatedDisk(boolean keepsHistory, Origin origin, InitialEntries initialEntries) {
        this.history = keepsHistory ? new ArrayList<>() : null;
        this.initialOrigin = origin;
        this.origin = origin;
        this.initialEntries = initialEntries;
        this.entries = new StoredEntries(initialEntries);
    }

    /// Makes a write durable at once, to prepare the disk before its first process starts.
    public void prepare(Effect write) {
        write(write);
        syncNext(0);
    }

    /// Sets the listener that is called with the old and the new origin before the origin of this disk changes.
    /// The old one can be null.
    public void onOriginChange(BiConsumer<Origin, Origin> listener) {
        originListener = listener;
    }

    // --- writing

    /// @param write the effect that requests the write
    void write(Effect write) {
        pending.add(write);
        pendingMoves += write instanceof Effect.MoveRecords ? 1 : 0;
    }

    public int pendingWrites() {
        return pending.size();
    }

    /// Makes the oldest pending write durable.
    ///
    /// @return the event that reports this to the core, or null
    Event syncNext(long wallMillis) {
        Effect write = pending.remove();
        if (write instanceof Effect.Append(Run run)) {
            append(run);
            return new Event.Stored(run.origin(), run.previous(), run.end());
        }
        if (write instanceof Effect.Trim trim) {
            return trim(trim, wallMillis);
        }
        apply(write);
        return write instanceof Effect.OpenOrigin ? new Event.OriginOpened() : null;
    }

    private void append(Run run) {
        DiskLog log = logs.get(run.origin());
        if (log == null) {
            log = new DiskLog(Position.START);
            logs.put(run.origin(), log);
        }
        if (log.append(run)) {
            bytes += run.cost();
            writeOrder.add(run);
            lastClock = Math.max(lastClock, run.clock());
            addToHistory(new Effect.Append(run));
        }
    }

    private void addToHistory(Effect write) {
        if (history != null) {
            history.add(write);
        }
    }

    private void addCommitToHistory(List<SimulatedKeyStore.RowChange> changes) {
        if (history != null) {
            keyCommits.add(new KeyCommit(history.size(), changes));
        }
    }

    private void apply(Effect write) {
        switch (write) {
            case Effect.OpenOrigin(Origin opened) -> open(opened);
            case Effect.Skip(Origin of, Gap gap) ->
                unusedBytes += logs.computeIfAbsent(of, any -> new DiskLog(Position.START))
                        .skip(gap);
            case Effect.MoveRecords(Origin from, Position after, Origin to) -> move(from, after, to);
            case Effect.Forget(Origin of) -> forget(of);
            case Effect.SaveEntry(Entry entry) -> entries.save(entry);
            case Effect.DeleteEntry(Entry entry) -> entries.delete(entry);
            case Effect.SaveClusterVersion(ClusterVersion version) -> clusterVersion = version;
            default -> throw new IllegalArgumentException("not a write: " + write);
        }
        addToHistory(write);
    }

    private void open(Origin opened) {
        if (!opened.equals(origin)) {
            originListener.accept(origin, opened);
            origin = opened;
        }
    }

    private void move(Origin from, Position after, Origin to) {
        pendingMoves--;
        if (logs.containsKey(to)) {
            throw new IllegalStateException(from + " moves to " + to + ", which has records already");
        }
        DiskLog log = logs.get(from);
        DiskLog moved = log == null ? new DiskLog(after) : log.split(after, to);
        logs.put(to, moved);
        for (Run run : moved.runs()) {
            movedRuns.add(run.end());
        }
        if (!moved.runs().isEmpty()) {
            writeOrder.replaceAll(
                    run -> run.origin().equals(from) && run.end().number() > after.number() ? run.withOrigin(to) : run);
        }
    }

    private void forget(Origin of) {
        DiskLog log = logs.remove(of);
        if (log != null && !log.runs().isEmpty()) {
            throw new IllegalStateException(of + " is forgotten, but its log has records");
        }
        if (log != null) {
            forgotten.put(of, log.end().number());
        }
    }

    /// Removes the oldest runs in the order of the writes.
    private Event.Trimmed trim(Effect.Trim request, long wallMillis) {
        long minClock = request.maxAgeMillis() == 0 ? 0 : wallMillis - request.maxAgeMillis() << Run.CLOCK_COUNTER_BITS;
        Map<Origin, Effect.Removable> removable = new HashMap<>();
        request.removable().forEach(each -> removable.put(each.origin(), each));
        Map<Origin, Position> begins = new TreeMap<>();
        long bytesBefore = bytes;
        bytes -= unusedBytes;
        unusedBytes = 0;
        for (Run run : writeOrder) {
            Effect.Removable limit = removable.get(run.origin());
            long upTo = limit == null ? 0 : limit.upTo();
            if ((bytes > request.maxBytes() || run.clock() < minClock || limit != null && limit.isExpired())
                    && run.end().number() <= upTo) {
                DiskLog log = logs.get(run.origin());
                long freed = log == null ? 0 : log.removeFirst(run, upTo);
                if (freed > 0) {
                    bytes -= freed;
                    begins.put(run.origin(), log.begin());
                }
            }
        }
        if (!begins.isEmpty()) {
            writeOrder.removeIf(run -> !contains(run));
            begins.forEach((of, begin) ->
                    addToHistory(new Effect.Trim(List.of(new Effect.Removable(of, begin.number())), 0, 0)));
        }
        return new Event.Trimmed(
                begins.entrySet().stream()
                        .map(each -> new Event.LogBegin(each.getKey(), each.getValue()))
                        .toList(),
                bytesBefore - bytes);
    }

    private boolean contains(Run run) {
        DiskLog log = logs.get(run.origin());
        return log != null && run.end().number() > log.begin().number();
    }

    // --- reading

    /// Whether pending writes change the origin of records, so that reads must wait for them.
    boolean hasPendingMoves() {
        return pendingMoves > 0;
    }

    /// Returns the readable run that follows this position, even if it is still pending; otherwise null.
    Run runAfter(Origin of, Position after) {
        DiskLog log = logs.get(of);
        Run run = log == null ? null : log.runAfter(after);
        if (run != null && log.isReadable(run)) {
            return run;
        }
        if (!pending.isEmpty()) {
            for (Effect write : pending) {
                if (write instanceof Effect.Append(Run appended)
                        && appended.previous().equals(after)
                        && appended.origin().equals(of)) {
                    return appended;
                }
            }
        }
        return null;
    }

    /// Returns the first durable run with a record after this number, even if it is damaged; otherwise null.
    public Run runAfter(Origin of, long number) {
        DiskLog log = logs.get(of);
        return log == null ? null : log.runAfter(number);
    }

    /// Returns the end of the trimmed or skipped records that follow this number, or the number itself.
    public long gapEnd(Origin of, long number) {
        for (Gap gap : skipped(of)) {
            if (gap.after().number() <= number && number < gap.upTo().number()) {
                return gap.upTo().number();
            }
        }
        return Math.max(begin(of).number(), number);
    }

    /// Returns the damaged run that follows this position if no read has found the damage before; otherwise
    /// null.
    Run detectDamage(Origin of, Position after) {
        DiskLog log = logs.get(of);
        Run run = log == null ? null : log.runAfter(after);
        return run != null && log.detectDamage(run) ? run : null;
    }

    // --- state

    /// The origin of this data directory, or null if it is empty.
    public Origin origin() {
        return origin;
    }

    /// The origins of all logs, sorted.
    public List<Origin> origins() {
        return logs.keySet().stream().sorted().toList();
    }

    /// The durable runs of an origin in order, including damaged ones.
    public List<Run> runs(Origin of) {
        DiskLog log = logs.get(of);
        return log == null ? List.of() : log.runs();
    }

    public List<Run> readableRuns(Origin of) {
        DiskLog log = logs.get(of);
        return log == null
                ? List.of()
                : log.runs().stream().filter(log::isReadable).toList();
    }

    /// Whether this run is durable and has no damage.
    public boolean isReadable(Run run) {
        DiskLog log = logs.get(run.origin());
        Run stored = log == null ? null : log.runAfter(run.previous());
        return stored != null && stored.end().equals(run.end()) && log.isReadable(stored);
    }

    /// The log begins after this position.
    public Position begin(Origin of) {
        DiskLog log = logs.get(of);
        return log == null ? Position.START : log.begin();
    }

    /// The end of the durable records before the first damage that was detected.
    public Position storedUpTo(Origin of) {
        DiskLog log = logs.get(of);
        if (log == null) {
            return Position.START;
        }
        List<Gap> damaged = log.damaged();
        return damaged.isEmpty() ? log.end() : damaged.getFirst().after();
    }

    /// Whether the run that ends at this position is or was durable on this disk. Skipped records count as
    /// durable, and so do all records before the begin of the log.
    public boolean hasStored(Origin of, Position runEnd) {
        DiskLog log = logs.get(of);
        return runEnd.number() == 0
                || log != null && log.contains(runEnd)
                || movedRuns.contains(runEnd)
                || !forgotten.isEmpty() && forgotten.getOrDefault(of, 0L) >= runEnd.number();
    }

    /// The damage that was detected and not repaired yet.
    public List<Gap> damaged(Origin of) {
        DiskLog log = logs.get(of);
        return log == null ? List.of() : log.damaged();
    }

    /// The records that were lost, and that readers get as a gap.
    public List<Gap> skipped(Origin of) {
        DiskLog log = logs.get(of);
        return log == null ? List.of() : log.skipped();
    }

    /// The cost of all durable runs, and of skipped ones until the next trim.
    public long bytes() {
        return bytes;
    }

    /// The stored member list.
    public List<Entry> entries() {
        return entries.all();
    }

    /// Returns the stored entry with this key, or null.
    public Entry entry(String key) {
        return entries.get(key);
    }

    public SimulatedKeyStore keyStore() {
        return keyStore;
    }

    // --- crashes and damage

    /// Keeps a random number of the pending writes, starting with the oldest.
    void crash(RandomGenerator random, long wallMillis) {
        int kept = pending.isEmpty() ? 0 : random.nextInt(pending.size() + 1);
        for (int k = 0; k < kept; k++) {
            syncNext(wallMillis);
        }
        discardPending();
    }

    void discardPending() {
        pending.clear();
        pendingMoves = 0;
    }

    void closeCleanly(long wallMillis) {
        while (!pending.isEmpty()) {
            syncNext(wallMillis);
        }
    }

    /// Damages a durable run. The node detects the damage when it reads the run.
    public void corrupt(Run run) {
        DiskLog log = logs.get(run.origin());
        if (log != null) {
            log.corrupt(run);
        }
    }

    /// Returns a snapshot of this disk, without damage: its logs, members and keys at one moment.
    ///
    /// @param share the share of all writes that the copy contains, starting with the oldest
    /// @param isDetected whether the host detects that the copy is outdated; the node then needs a new origin
    public SimulatedDisk copy(double share, boolean isDetected) {
        SimulatedDisk copy = new SimulatedDisk(true, initialOrigin, initialEntries);
        int writes = (int) (share * history.size());
        int copied = 0;
        for (KeyCommit commit : keyCommits) {
            if (commit.earlierWrites() > writes) {
                break;
            }
            history.subList(copied, commit.earlierWrites()).forEach(copy::prepare);
            copied = commit.earlierWrites();
            copy.keyStore.repeat(commit.changes());
        }
        history.subList(copied, writes).forEach(copy::prepare);
        copy.origin = isDetected ? null : copy.origin;
        return copy;
    }

    // --- start of a process

    /// Returns the first event of a process that starts on this disk.
    public Event.Started start(long wallMillis) {
        List<Event.StoredLog> stored = new ArrayList<>(logs.size());
        for (Origin each : origins()) {
            DiskLog log = logs.get(each);
            log.runs().forEach(log::detectDamage);
            stored.add(
                    new Event.StoredLog(each, log.begin(), log.positions(), log.damaged(), List.copyOf(log.skipped())));
        }
        return new Event.Started(
                Optional.ofNullable(origin), lastClock, stored, bytes, entries(), wallMillis, clusterVersion);
    }

    /// Empty unless the directory is refused as a duplicate, or may take over.
    public Optional<Event.IdentityLoaded> identity() {
        return Optional.ofNullable(identity);
    }

    public void setIdentity(Event.IdentityLoaded saved) {
        identity = saved;
    }

    public ClusterVersion clusterVersion() {
        return clusterVersion;
    }
}
