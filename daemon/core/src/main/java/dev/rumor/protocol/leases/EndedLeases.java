package dev.rumor.protocol.leases;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides whose leases have ended. A term never continues, so the leases of an entry have ended for good when half of
/// the members have missed its writer for a whole silence. All methods name an entry by its hash.
final class EndedLeases {

    private final Silences silences;
    private List<LeasedEntry> entries = List.of();

    /// When this node has first seen each entry.
    private Map<Long, Long> seen = new LinkedHashMap<>();

    private final Set<Long> ended = new LinkedHashSet<>();

    /// The suspects for which half of the members have answered.
    private final Set<Long> asked = new LinkedHashSet<>();

    EndedLeases(Silences silences) {
        this.silences = silences;
    }

    List<LeasedEntry> entries() {
        return entries;
    }

    void setEntries(List<LeasedEntry> newEntries, long now) {
        entries = newEntries;
        Map<Long, Long> before = seen;
        seen = new LinkedHashMap<>();
        entries.forEach(each -> seen.put(each.hash(), before.getOrDefault(each.hash(), now)));
        if (!entries.isEmpty()) { // a node that starts has not loaded them yet
            ended.retainAll(seen.keySet());
        }
        asked.retainAll(seen.keySet());
    }

    void review(long now) {
        entries.stream().filter(each -> isSilent(each, now)).forEach(each -> ended.add(each.hash()));
        if (!silences.hasHalfSince(now)) {
            asked.clear();
        }
    }

    private boolean isSilent(LeasedEntry entry, long now) {
        long since = now - Math.max(silences.nanos(), entry.silenceMillis() * 1_000_000);
        return silences.hasHalfSince(since)
                && silences.missesSince(entry.writer(), since)
                && seen.getOrDefault(entry.hash(), now) <= since;
    }

    Set<Long> all() {
        return ended;
    }

    boolean contains(long hash) {
        return ended.contains(hash);
    }

    /// A node that has just reached half of the members cannot know yet which leases have ended, but they can.
    List<Long> suspects(long now) {
        return !silences.hasHalfSince(now) || silences.hasHalfSince(now - silences.nanos())
                ? List.of()
                : entries.stream()
                        .filter(each -> !silences.reaches(each.writer()))
                        .map(LeasedEntry::hash)
                        .filter(each -> !ended.contains(each) && !asked.contains(each))
                        .limit(Ballot.MAX_ITEMS)
                        .toList();
    }

    /// The end of a lease is a fact, so the word of one member is enough.
    void answered(List<Long> suspects, List<Long> haveEnded, boolean isLastAnswer) {
        haveEnded.stream().filter(suspects::contains).forEach(ended::add);
        if (isLastAnswer) {
            asked.addAll(suspects);
        }
    }
}
