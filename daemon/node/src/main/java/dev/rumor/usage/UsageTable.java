package dev.rumor.usage;

import dev.rumor.state.entry.Change;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The reads of the last 30 days on this member. Any thread can use the table, and only a new row takes a lock.
///
/// A full table forgets no use: it *folds* rows into a prefix that covers them.
final class UsageTable {

    static final int MAX_ROWS = 8_192;
    static final int MAX_CLIENTS = 256;
    static final String OTHER_CLIENTS = "(other clients)";
    static final long RETENTION_MILLIS = Duration.ofDays(30).toMillis();

    private static final long POLL_MILLIS = Duration.ofMinutes(10).toMillis();

    /// Reads that follow each other faster are one read, such as the start of a program.
    private static final long REPEAT_MILLIS = 1_000;

    /// How long a client can take between two blocked queries.
    private static final long RETURN_MILLIS = 10_000;

    /// The first read after this time is saved at once. Other repeated reads wait for the periodic save.
    private static final long IDLE_MILLIS = Duration.ofDays(1).toMillis();

    /// @param isExport whether the client lists all keys, and has never watched them
    /// @param seen null if it is not known
    record Row(
            Interest interest,
            boolean isFolded,
            boolean isExport,
            Use use,
            long lastMillis,
            @Nullable SeenValues seen) {

        Use useInRollouts() {
            return isExport && use == Use.READ ? Use.EXPORT : use;
        }
    }

    /// Of two concurrent reads, either one can count as the last.
    private static final class Reads {
        volatile long lastMillis;
        volatile long burstMillis;
        volatile long blockedMillis;
        volatile boolean isRepeated;
        volatile boolean wasSoon;
        volatile boolean isExport;
        volatile @Nullable SeenValues seen;

        Reads(long millis) {
            lastMillis = millis;
            burstMillis = millis;
        }

        Use use(long now) {
            if (Math.abs(now - blockedMillis) < RETURN_MILLIS) {
                return Use.WATCH;
            }
            return isRepeated && now - lastMillis <= POLL_MILLIS ? Use.POLL : Use.READ;
        }
    }

    private final LongSupplier clock;
    private final Map<Interest, Reads> exact = new ConcurrentHashMap<>();

    /// None of these prefixes covers another row.
    private final NavigableMap<Interest, Reads> folded = new ConcurrentSkipListMap<>();

    private final Set<String> clients = new HashSet<>();

    /// Null unless the table has [#MAX_CLIENTS] names.
    private volatile @Nullable Set<String> allClients;

    private volatile long sinceMillis;
    private volatile Runnable listener = () -> {};

    /// @param clock milliseconds since 1970
    UsageTable(LongSupplier clock) {
        this.clock = clock;
    }

    /// @param task follows each change that has to be saved, and must not block
    void setListener(Runnable task) {
        listener = task;
    }

    long now() {
        return clock.getAsLong();
    }

    /// Since when the table has all reads; 0 if that is the first start of the member.
    long sinceMillis() {
        return sinceMillis;
    }

    boolean isComplete() {
        return sinceMillis == 0 || now() - sinceMillis >= RETENTION_MILLIS;
    }

    /// @param seen null if it is not known
    void note(Interest interest, @Nullable SeenValues seen) {
        Reads reads = touch(interest);
        if (!Objects.equals(reads.seen, seen)) {
            reads.seen = seen;
        }
    }

    /// A list that takes long is still one read.
    void noteEndOfList(Interest interest, SeenValues seen) {
        Reads reads = find(limitClients(interest));
        if (reads != null) {
            reads.seen = seen;
        }
    }

    void noteEndOfBlockedQuery(Interest interest) {
        touchWatched(interest).blockedMillis = now();
    }

    void noteStillOpen(Interest interest) {
        touchWatched(interest);
    }

    void noteEndOfWatcher(Interest interest) {
        touchWatched(interest).isRepeated = false;
    }

    private Reads touchWatched(Interest interest) {
        Reads reads = touch(interest);
        if (reads.isExport) {
            reads.isExport = false;
            listener.run();
        }
        return reads;
    }

    private Reads touch(Interest interest) {
        long now = now();
        Reads found = find(limitClients(interest));
        Reads reads = found != null ? found : add(interest, now);
        if (reads.lastMillis != now) {
            if (Math.abs(now - reads.burstMillis) >= REPEAT_MILLIS) {
                boolean isSoon = now - reads.lastMillis <= POLL_MILLIS;
                // The second list of all keys can be the retry of an export.
                reads.isRepeated = isSoon && (reads.wasSoon || !reads.isExport);
                reads.wasSoon = isSoon;
                reads.burstMillis = now;
            }
            boolean wasIdle = now - reads.lastMillis > IDLE_MILLIS;
            reads.lastMillis = now;
            if (wasIdle) {
                listener.run();
            }
        }
        return reads;
    }

    private Interest limitClients(Interest interest) {
        Set<String> all = allClients;
        return all == null || all.contains(interest.client())
                ? interest
                : new Interest(OTHER_CLIENTS, interest.key(), interest.isPrefix());
    }

    private @Nullable Reads find(Interest interest) {
        Reads reads = exact.get(interest);
        return reads != null ? reads : findFolded(interest);
    }

    private @Nullable Reads findFolded(Interest interest) {
        Map.Entry<Interest, Reads> before = folded.floorEntry(interest);
        return before != null && before.getKey().covers(interest) ? before.getValue() : null;
    }

    private synchronized Reads add(Interest wanted, long now) {
        if (wanted.key().length() > Change.MAX_KEY_BYTES) {
            return new Reads(now); // no key can match
        }
        if (size() >= MAX_ROWS) {
            makeRoom();
        }
        Interest interest = limitClients(wanted);
        Reads reads = find(interest);
        if (reads == null) {
            reads = new Reads(now);
            reads.isExport = interest.isAllKeys();
            exact.put(interest, reads);
            addClient(interest.client());
        }
        listener.run();
        return reads;
    }

    private void addClient(String name) {
        if (clients.add(name) && clients.size() >= MAX_CLIENTS) {
            allClients = Set.copyOf(clients);
        }
    }

    int size() {
        return exact.size() + folded.size();
    }

    private Stream<Interest> interests() {
        return Stream.concat(exact.keySet().stream(), folded.keySet().stream());
    }

    /// Frees many rows at once, because it has to sort the table.
    private void makeRoom() {
        expire();
        TreeSet<Interest> sorted = interests().collect(Collectors.toCollection(TreeSet::new));
        for (Interest prefix : PrefixChoice.candidates(List.copyOf(sorted))) {
            if (size() > MAX_ROWS - MAX_ROWS / 8 && findFolded(prefix) == null) {
                fold(prefix, sorted);
            }
        }
    }

    private void fold(Interest prefix, TreeSet<Interest> sorted) {
        long last = 0;
        for (Interest each = sorted.ceiling(prefix); each != null && prefix.covers(each); each = sorted.higher(each)) {
            Reads reads = exact.containsKey(each) ? exact.remove(each) : folded.remove(each);
            last = reads == null ? last : Math.max(last, reads.lastMillis);
        }
        folded.put(prefix, new Reads(last));
        sorted.add(prefix);
    }

    /// Returns whether the table had such a row.
    synchronized boolean forget(Predicate<Interest> condition) {
        int before = size();
        exact.keySet().removeIf(condition);
        folded.keySet().removeIf(condition);
        if (size() == before) {
            return false;
        }
        listener.run();
        return true;
    }

    synchronized void expire() {
        long oldest = now() - RETENTION_MILLIS;
        exact.values().removeIf(each -> each.lastMillis < oldest);
        folded.values().removeIf(each -> each.lastMillis < oldest);
        clients.clear();
        allClients = null;
        interests().forEach(each -> addClient(each.client()));
    }

    synchronized List<Row> rows() {
        long now = now();
        List<Row> rows = new ArrayList<>();
        exact.forEach((interest, reads) ->
                rows.add(new Row(interest, false, reads.isExport, reads.use(now), reads.lastMillis, reads.seen)));
        // Frequent reads within a prefix say nothing about one of its keys.
        folded.forEach((interest, reads) -> rows.add(new Row(interest, true, false, Use.READ, reads.lastMillis, null)));
        rows.removeIf(each -> now - each.lastMillis() > RETENTION_MILLIS);
        return rows;
    }

    /// Call this before the first read.
    synchronized void restore(List<Row> rows, long since) {
        sinceMillis = since;
        for (Row row : rows) {
            Reads reads = new Reads(row.lastMillis());
            reads.seen = row.seen();
            reads.isExport = row.isExport();
            reads.isRepeated = row.use() != Use.READ;
            reads.wasSoon = reads.isRepeated;
            (row.isFolded() ? folded : exact).put(row.interest(), reads);
        }
        expire();
    }
}
