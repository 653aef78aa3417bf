package dev.rumor.host.records;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The part of each log that readers can see. It is updated from the events and effects of the node.
public final class ReadableLogs {

    /// The property is for `trial soak`, which cannot remove 10,000 members in its time. It is no setting, because
    /// members with different values never agree on their list.
    public static final int KEPT_REMOVALS = Integer.getInteger("rumor.test.kept-removals", Removal.MAX_KEPT);

    private static final class ReadableLog {
        /// Number of the last record that was trimmed.
        private long begin;

        /// Number of the last record that readers can see.
        private long last;

        /// The lost records, in order.
        private List<Gap> skipped = List.of();

        private long availableAfter(long number) {
            long next = Math.max(number, begin);
            for (Gap gap : skipped) {
                boolean isInside =
                        gap.after().number() <= next && next < gap.upTo().number();
                next = isInside ? gap.upTo().number() : next;
            }
            return next;
        }
    }

    private final Map<Origin, ReadableLog> logs = new HashMap<>();

    private final Map<Origin, Removal> removals = new HashMap<>();

    private final Set<Origin> members = new HashSet<>();

    /// The origins of the members and the removals, by name.
    private final Map<String, Set<Origin>> originsByHost = new HashMap<>();

    /// The last run that the store has got, or null. Most reads need only this run.
    private Run appended;

    /// Returns the last run that the store has got if it consists of these records, and null otherwise.
    public Run appended(Origin origin, long after, long upTo) {
        boolean isSame = appended != null
                && appended.end().number() == upTo
                && appended.previous().number() == after
                && appended.origin().equals(origin);
        return isSame ? appended : null;
    }

    /// Returns the number of the last record that readers can see, or 0 if they can see none.
    public long last(Origin origin) {
        ReadableLog log = logs.get(origin);
        return log == null ? 0 : log.last;
    }

    /// If the records that follow this number were trimmed or lost, returns the number of the last one of them.
    /// Otherwise returns `number`.
    public long availableAfter(Origin origin, long number) {
        ReadableLog log = logs.get(origin);
        return log == null ? number : log.availableAfter(number);
    }

    /// Returns the number of the last readable record at or before `number`, or 0 if all are trimmed or lost.
    long availableUpTo(Origin origin, long number) {
        ReadableLog log = logs.getOrDefault(origin, new ReadableLog());
        long available = Math.min(number, log.last);
        for (Gap gap : log.skipped.reversed()) {
            available = available <= gap.upTo().number()
                    ? Math.min(available, gap.after().number())
                    : available;
        }
        return available > log.begin ? available : 0;
    }

    /// The number of the last record of each log.
    public Map<Origin, Long> newest() {
        Map<Origin, Long> numbers = new TreeMap<>();
        logs.forEach((origin, log) -> numbers.put(origin, log.last));
        return numbers;
    }

    /// For each log, the number of the last record before the oldest available one. A reader that starts there
    /// receives no gap for the records that were trimmed.
    Map<Origin, Long> begins() {
        Map<Origin, Long> numbers = new TreeMap<>();
        logs.forEach((origin, log) -> numbers.put(origin, Math.min(log.availableAfter(0), log.last)));
        return numbers;
    }

    /// Whether the members have stopped exchanging the records of a removed origin up to this number.
    boolean isClosed(Origin origin, long upTo) {
        Removal removal = removals.get(origin);
        return removal == null ? removals.size() >= KEPT_REMOVALS : removal.storedUpTo() >= upTo;
    }

    /// The removals in the member list, by origin.
    public Map<Origin, Removal> removals() {
        return Collections.unmodifiableMap(removals);
    }

    /// Whether this node has no record of a former member, and will never receive those up to this number.
    boolean isGone(Origin origin, long upTo) {
        return last(origin) == 0 && !members.contains(origin) && isClosed(origin, upTo);
    }

    boolean isInMemberList(Origin origin) {
        return members.contains(origin) || removals.containsKey(origin);
    }

    /// Whether the member list has another origin with this name.
    boolean hasOtherOrigin(Origin origin) {
        Set<Origin> ofHost = originsByHost.getOrDefault(origin.name(), Set.of());
        return ofHost.size() > (ofHost.contains(origin) ? 1 : 0);
    }

    // --- changes

    public void entrySaved(Entry entry) {
        if (entry instanceof Removal || entry instanceof Member) {
            originsByHost
                    .computeIfAbsent(entry.origin().name(), _ -> new HashSet<>())
                    .add(entry.origin());
        }
        if (entry instanceof Removal removal) {
            removals.put(removal.origin(), removal);
            members.remove(removal.origin());
        } else if (entry instanceof Member && !removals.containsKey(entry.origin())) {
            members.add(entry.origin());
        }
    }

    public void entryDeleted(Entry entry) {
        if (entry instanceof Removal) {
            removals.remove(entry.origin());
            originsByHost.computeIfPresent(entry.origin().name(), (_, ofHost) -> {
                ofHost.remove(entry.origin());
                return ofHost.isEmpty() ? null : ofHost;
            });
        }
    }

    void started(Event.Started started) {
        started.entries().forEach(this::entrySaved);
        for (Event.StoredLog stored : started.logs()) {
            ReadableLog log = log(stored.origin());
            log.begin = stored.begin().number();
            log.last = stored.runEnds().isEmpty()
                    ? log.begin
                    : stored.runEnds().getLast().number();
            log.skipped = stored.skipped();
        }
    }

    private ReadableLog log(Origin origin) {
        return logs.computeIfAbsent(origin, any -> new ReadableLog());
    }

    public void setAppended(Run run) {
        appended = run;
    }

    void delivered(Effect.Deliver effect) {
        ReadableLog log = log(effect.origin());
        log.last = Math.max(log.last, effect.upTo());
    }

    public void skipped(Effect.Skip effect) {
        ReadableLog log = log(effect.origin());
        List<Gap> skipped = new ArrayList<>(log.skipped);
        skipped.add(effect.gap());
        skipped.sort(Comparator.comparingLong(gap -> gap.after().number()));
        log.skipped = skipped;
    }

    void trimmed(Event.Trimmed event) {
        for (Event.LogBegin each : event.logs()) {
            ReadableLog log = log(each.origin());
            log.begin = Math.max(log.begin, each.begin().number());
            log.skipped = log.skipped.stream()
                    .filter(gap -> gap.upTo().number() > log.begin)
                    .toList();
        }
    }

    void moved(Effect.MoveRecords effect) {
        appended = null;
        ReadableLog from = log(effect.from());
        ReadableLog to = log(effect.to());
        long after = effect.after().number();
        to.begin = after;
        to.last = Math.max(after, from.last);
        to.skipped = from.skipped.stream()
                .filter(gap -> gap.after().number() >= after)
                .toList();
        from.last = Math.min(after, from.last);
        from.skipped = from.skipped.stream()
                .filter(gap -> gap.after().number() < after)
                .toList();
    }

    void forgotten(Origin origin) {
        logs.remove(origin);
    }
}
