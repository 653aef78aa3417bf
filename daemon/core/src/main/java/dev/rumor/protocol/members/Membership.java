package dev.rumor.protocol.members;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.liveness.Roster;
import dev.rumor.protocol.liveness.Verdicts;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The member list as this node knows it. All nodes merge the same entries, so all lists become equal.
public final class Membership implements Roster, Timed {

    private static final int MAX_MEMBERS = 20_000;

    private static final int MAX_BRANCHES = 1_000;

    /// How long a change usually takes to reach all members of a large cluster.
    public static final long DELIVERY_MILLIS = 2_000;

    private static final int MAX_RECENT = 256;

    /// The hash of the member list can exclude the changes of such periods.
    private static final long PERIOD_MILLIS = 100;

    /// If the clock of a publisher is further ahead, its changes do not count as recent. Otherwise, they would not be
    /// compared for a long time.
    private static final long MAX_AHEAD_MILLIS = 10_000;

    /// A change that is further ahead when it arrives does not become recent later either. Members that have seen
    /// different versions of a quickly changing entry would have different hashes until the clock passes the last
    /// one. The few changes at a start stay below this limit, so all members treat them in the same way.
    private static final long MAX_NOTED_AHEAD_MILLIS = 3 * MAX_AHEAD_MILLIS;

    /// Entries of other members are collected for this time before they are forwarded.
    private static final long FORWARD_NANOS = Duration.ofMillis(100).toNanos();

    /// @param millis when the entry was published, according to the clock of its publisher
    private record Change(Entry entry, long millis) {}

    private final Context context;
    private final Settings settings;

    /// Sorted by origin. Thousands of simulated nodes have thousands of members each, so this is an array and
    /// not a map.
    private final ArrayList<Member> members = new ArrayList<>();

    /// Null until [#ranked] is called.
    private List<Member> ranked;

    private final Verdicts verdicts;

    /// The origin from which each branch was moved.
    private final Map<Origin, Origin> branchSources = new LinkedHashMap<>();

    private final Map<Origin, Removal> removals = new LinkedHashMap<>();
    private final Map<String, Branch> branches = new LinkedHashMap<>();

    /// The [#activeVersion] at which a member has become active, without those that were active when this node
    /// started.
    private Map<Origin, Integer> activeSince = new LinkedHashMap<>();

    /// The members that state [Details#TOO_SMALL].
    private final Set<Origin> tooSmall = new LinkedHashSet<>();

    /// The members that state [Details#DISK].
    private final Set<Origin> withDiskFault = new LinkedHashSet<>();

    /// The members that state [Details#BEHIND].
    private final Set<Origin> behind = new LinkedHashSet<>();

    /// The names that have more than one active origin.
    private final Set<String> repeatedNames = new LinkedHashSet<>();

    private List<Entry> unsent = new ArrayList<>();
    private long sendAt = Context.NEVER;
    private long hash;

    /// The last changes, the oldest one first.
    private final ArrayDeque<Change> recent = new ArrayDeque<>();

    /// How the changes of the last periods have changed [#hash]. After a power failure, all members change.
    private final Map<Long, Long> hashDifferences = new LinkedHashMap<>();

    /// The number of members that have a zone.
    private int withZone;

    private int activeMembers;
    private int activeHash;
    private int activeVersion;
    private long activeChangedAt;
    private int version;
    private int listVersion;
    private boolean isFull;

    public Membership(Context context, Settings settings) {
        this.context = context;
        this.settings = settings;
        this.verdicts = new Verdicts(context, settings.timing(), this);
    }

    public void load(List<Entry> entries) {
        members.ensureCapacity(entries.size());
        entries.forEach(this::put);
        if (hasRemovals()) {
            entries.stream()
                    .filter(entry -> entry instanceof Member && removals.containsKey(entry.origin()))
                    .forEach(entry -> context.add(new Effect.DeleteEntry(entry)));
        }
        activeSince = new LinkedHashMap<>(); // a cleared map would keep a table for all members
        members.forEach(this::updateFaults);
    }

    private void updateFaults(Entry entry) {
        if (entry instanceof Member || entry instanceof Removal) {
            update(tooSmall, Details.TOO_SMALL, entry);
            update(withDiskFault, Details.DISK, entry);
            if (update(behind, Details.BEHIND, entry)) {
                reorder();
            }
        }
    }

    /// Returns whether the set has changed.
    private static boolean update(Set<Origin> stating, String detail, Entry entry) {
        return entry instanceof Member member && member.details().has(detail)
                ? stating.add(entry.origin())
                : stating.remove(entry.origin());
    }

    private void reorder() {
        ranked = null;
        listVersion++;
    }

    // --- changes

    /// Merges an entry that this node has created, and sends it to all peers.
    public void publish(Entry entry) {
        merge(entry, true);
        sendAt = context.now();
    }

    /// Merges an entry that a peer has sent.
    ///
    /// @param isForwarded whether to send it to all peers if it contains something new
    /// @return whether it has contained something new
    public boolean merge(Entry entry, boolean isForwarded) {
        int before = version;
        Member removed = entry instanceof Removal ? get(entry.origin()) : null;
        mergeAndSave(entry, isForwarded);
        if (removed != null) {
            // In the opposite order, a crash could leave a log whose origin has no entry at all.
            context.add(new Effect.DeleteEntry(removed));
        }
        return version != before;
    }

    private void mergeAndSave(Entry entry, boolean isForwarded) {
        long before = hash;
        Entry merged = put(entry);
        if (merged == null) {
            return;
        }
        updateFaults(merged);
        long millis = changedMillis(merged);
        recent.add(new Change(merged, millis));
        if (recent.size() > MAX_RECENT) {
            recent.remove();
        }
        if (millis <= context.wallMillis() + MAX_NOTED_AHEAD_MILLIS) {
            hashDifferences.merge(millis / PERIOD_MILLIS, hash - before, Long::sum);
        }
        if (hashDifferences.size() > MAX_RECENT) {
            hashDifferences.remove(hashDifferences.keySet().iterator().next());
        }
        version++;
        context.add(new Effect.SaveEntry(merged));
        if (isForwarded && settings.hasConnections()) {
            unsent.add(merged);
            // Records of a branch can only be sent after the branch itself.
            sendAt = Math.min(sendAt, context.now() + (merged instanceof Branch ? 0 : FORWARD_NANOS));
        }
    }

    private long changedMillis(Entry entry) {
        return switch (entry) {
            case Member member -> member.version();
            case Removal removal -> removal.removedMillis();
            case Absence _, Branch _ -> context.wallMillis();
        };
    }

    /// Returns the entries that are due to be sent to all peers.
    public List<Entry> takeUnsent() {
        if (context.now() < sendAt) {
            return List.of();
        }
        sendAt = Context.NEVER;
        List<Entry> taken = List.copyOf(unsent);
        unsent = new ArrayList<>();
        return taken;
    }

    @Override
    public long alarm() {
        return sendAt;
    }

    /// Returns the merged entry, or null if nothing has changed.
    private Entry put(Entry entry) {
        return switch (entry) {
            case Member member -> putMember(member);
            case Absence _ -> null; // no node adopts the verdict of another one
            case Removal removal -> putRemoval(removal);
            case Branch branch -> putBranch(branch);
        };
    }

    private Entry putMember(Member member) {
        int index = find(member.origin());
        if (removals.containsKey(member.origin()) || index < 0 && !hasRoom(members.size(), MAX_MEMBERS)) {
            return null;
        }
        Member known = index < 0 ? null : members.get(index);
        if (known != null && known.merge(member) == known) {
            return null;
        }
        if (known == null
                || known.joinedMillis() != member.joinedMillis()
                || !known.addresses().equals(member.addresses())
                || !known.zone().equals(member.zone())) {
            reorder();
        }
        if (known == null) {
            members.add(-index - 1, member);
        } else {
            members.set(index, member);
            hash -= known.contentHash();
        }
        hash += member.contentHash();
        countActive(known, member);
        countZones(known, member);
        return member;
    }

    private void countActive(Member before, Member after) {
        int change = (after != null && after.isActive() ? 1 : 0) - (before != null && before.isActive() ? 1 : 0);
        activeMembers += change;
        activeHash += change * (int) Hash.of(after == null ? before.origin() : after.origin());
        activeVersion += Math.abs(change);
        activeChangedAt = change == 0 ? activeChangedAt : context.now();
        if (change > 0) {
            activeSince.put(after.origin(), activeVersion);
        } else if (change < 0) {
            activeSince.remove(before.origin());
        }
        String name = (after == null ? before : after).name();
        if (change != 0 && !isOnlyAtEnd(name) && activeNamed(name).size() > 1) {
            repeatedNames.add(name);
        } else if (change != 0) {
            repeatedNames.remove(name);
        }
    }

    /// Whether at most the last member has this name. This saves a search for each entry that is loaded.
    private boolean isOnlyAtEnd(String name) {
        return members.size() < 2 || members.get(members.size() - 2).name().compareTo(name) < 0;
    }

    private List<Member> activeNamed(String name) {
        return named(name).stream().filter(Member::isActive).toList();
    }

    private void countZones(Member before, Member after) {
        withZone += after == null || after.zone().isEmpty() ? 0 : 1;
        withZone -= before == null || before.zone().isEmpty() ? 0 : 1;
    }

    private boolean hasRoom(int size, int limit) {
        if (size < limit) {
            return true;
        }
        if (!isFull) {
            isFull = true;
            context.warn("the member list is full: it has " + limit + " entries of one kind, the limit. New ones are "
                    + "ignored. Remove members that do not exist any more");
        }
        return false;
    }

    private Entry putRemoval(Removal removal) {
        Entry changed = mergeRemoval(removal);
        int index = find(removal.origin());
        if (index >= 0) {
            Member member = members.remove(index);
            reorder();
            hash -= member.contentHash();
            countActive(member, null);
            countZones(member, null);
        }
        if (removals.size() > settings.retention().removals()) {
            Removal oldest = Collections.min(removals.values(), Membership::compareAge);
            deleteRemoval(oldest.origin());
            changed = oldest == removal ? null : changed;
        }
        return changed;
    }

    /// Returns the merged removal, or null if nothing has changed.
    private Entry mergeRemoval(Removal removal) {
        Removal known = removals.get(removal.origin());
        Removal merged = known == null ? removal : (Removal) known.merge(removal);
        if (merged == known) {
            return null;
        }
        removals.put(merged.origin(), merged);
        hash += merged.contentHash() - (known == null ? 0 : known.contentHash());
        return merged;
    }

    public void deleteRemoval(Origin origin) {
        Removal removal = removals.remove(origin);
        hash -= removal.contentHash();
        context.add(new Effect.DeleteEntry(removal));
    }

    private static int compareAge(Removal one, Removal other) {
        int byTime = Long.compare(one.removedMillis(), other.removedMillis());
        return byTime != 0 ? byTime : one.origin().compareTo(other.origin());
    }

    private Entry putBranch(Branch branch) {
        if (branches.containsKey(branch.key()) || !hasRoom(branches.size(), MAX_BRANCHES)) {
            return null;
        }
        branches.put(branch.key(), branch);
        branchSources.putIfAbsent(branch.target(), branch.origin());
        hash += branch.contentHash();
        return branch;
    }

    // --- queries

    /// The index of this member, or `-index - 1` of the place where it would be.
    private int find(Origin origin) {
        int high = members.size() - 1;
        if (high >= 0 && members.get(high).origin().compareTo(origin) < 0) {
            return -members.size() - 1; // saved entries are loaded in this order
        }
        int low = 0;
        while (low <= high) {
            int middle = low + high >>> 1;
            int order = members.get(middle).origin().compareTo(origin);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return -low - 1;
    }

    /// Returns null if this directory is not a member.
    public Member get(Origin origin) {
        int index = find(origin);
        return index < 0 ? null : members.get(index);
    }

    /// The version of this member's entry, or 0.
    @Override
    public long versionOf(Origin origin) {
        Member member = get(origin);
        return member == null ? 0 : member.version();
    }

    /// All members with this name.
    public List<Member> named(String name) {
        int first = find(new Origin(name, 0));
        first = first < 0 ? -first - 1 : first;
        int last = first;
        while (last < members.size() && members.get(last).name().equals(name)) {
            last++;
        }
        return List.copyOf(members.subList(first, last));
    }

    /// The active origins of each host that has several, because it has just rejoined. Such a host has only one disk.
    public List<List<Member>> repeatedHosts() {
        return repeatedNames.isEmpty()
                ? List.of()
                : repeatedNames.stream().map(this::activeNamed).toList();
    }

    /// The newest member with this name, or null. There are two for a short time after a node has lost its
    /// directory.
    public Member get(String name) {
        Member newest = null;
        for (Member each : named(name)) {
            newest = newest == null || each.joinedMillis() >= newest.joinedMillis() ? each : newest;
        }
        return newest;
    }

    /// The addresses of all members with this name. Only the running one removes the others, and it may learn of them
    /// only when this node connects. It need not be the newest one.
    public List<String> addressesOf(String name) {
        List<Member> named = named(name);
        return named.size() == 1
                ? named.getFirst().addresses()
                : named.stream()
                        .flatMap(each -> each.addresses().stream())
                        .distinct()
                        .toList();
    }

    /// All members that were not removed, sorted by origin.
    public List<Member> all() {
        return Collections.unmodifiableList(members);
    }

    /// All members except for this node.
    @Override
    public List<Member> others() {
        return members.stream()
                .filter(member -> !member.name().equals(settings.name()))
                .toList();
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    /// All members in the order in which they have joined. Those that are [behind][#isBehind] count as the youngest,
    /// so they are leaves of the tree. Returns the same list until it changes.
    public List<Member> ranked() {
        if (ranked == null) {
            List<Member> sorted = new ArrayList<>(members);
            sorted.sort(rankOrder());
            ranked = sorted;
        }
        return ranked;
    }

    /// The order of [#ranked].
    public Comparator<Member> rankOrder() {
        return Comparator.comparing((Member each) -> isBehind(each.origin()))
                .thenComparingLong(Member::joinedMillis)
                .thenComparing(Member::origin);
    }

    /// The number of active members. A host without connections knows it from the start.
    public int activeMembers() {
        return Math.max(activeMembers, settings.fixedMembers().size());
    }

    /// A hash of the active members. Nodes that know the same active members have the same hash.
    public int activeHash() {
        return activeHash;
    }

    /// Changes with each change of an entry or a verdict.
    public int version() {
        return version + verdicts.version();
    }

    /// Changes when a member is added or removed, gets other addresses or another zone, falls behind or recovers.
    @Override
    public int listVersion() {
        return listVersion;
    }

    /// Changes when a member becomes active or is removed.
    public int activeVersion() {
        return activeVersion;
    }

    public long activeChangedAt() {
        return activeChangedAt;
    }

    /// The [#activeVersion] at which this member has become active, or 0.
    public int activeSince(Origin member) {
        return activeSince.isEmpty() ? 0 : activeSince.getOrDefault(member, 0);
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    public boolean isAbsent(Member member) {
        return verdicts.isAbsent(member.origin());
    }

    public boolean hasZones() {
        return withZone > 0;
    }

    /// Whether routes avoid this member.
    public boolean isBehind(Origin member) {
        return !behind.isEmpty() && behind.contains(member);
    }

    public boolean hasDiskFault() {
        return !withDiskFault.isEmpty();
    }

    /// Whether some member is too small or has a disk fault.
    public boolean hasFaulty() {
        return hasTooSmall() || hasDiskFault();
    }

    public boolean hasTooSmall() {
        return !tooSmall.isEmpty();
    }

    /// Whether the member is present, but may be unable to confirm records.
    public boolean isFaulty(Member member) {
        return (tooSmall.contains(member.origin()) || withDiskFault.contains(member.origin())) && !isAbsent(member);
    }

    /// Whether this node has never known another member.
    public boolean isNew() {
        return members.size() < 2 && removals.isEmpty();
    }

    /// Whether there is only one other member. No third member can confirm its statements.
    public boolean isPair() {
        return members.size() == 2;
    }

    public boolean contains(Branch branch) {
        return branches.containsKey(branch.key());
    }

    /// The current or former member that has written the records of this log, or null if it is unknown.
    public Origin writerOf(Origin log) {
        Origin origin = log;
        for (int depth = 0; origin != null && depth <= branches.size(); depth++) {
            if (get(origin) != null || removals.containsKey(origin)) {
                return origin;
            }
            origin = branchSources.get(origin);
        }
        return null;
    }

    /// The public key of a current or former member.
    public String keyOf(Origin writer) {
        Member member = get(writer);
        return (member == null ? removals.get(writer).proof() : member.proof()).key();
    }

    /// Whether no member has this name with another key. An authority can give a name to a new key at any time.
    public boolean canUse(String name, String key) {
        return !context.hasSecurity()
                || context.signatures().hasAuthority()
                || named(name).stream()
                        .map(each -> each.proof().key())
                        .allMatch(each -> each.isEmpty() || each.equals(key));
    }

    public Removal removal(Origin origin) {
        return removals.get(origin);
    }

    /// The removed origins, without the newest ones that fill nine tenths of the limit.
    public List<Origin> soonForgotten() {
        int count = settings.retention().removals() * 9 / 10;
        return removals.size() <= count
                ? List.of()
                : removals.values().stream()
                        .sorted(Membership::compareAge)
                        .limit(removals.size() - count)
                        .map(Removal::origin)
                        .toList();
    }

    public Collection<Removal> removals() {
        return Collections.unmodifiableCollection(removals.values());
    }

    public boolean hasRemovals() {
        return !removals.isEmpty();
    }

    public Collection<Branch> branches() {
        return Collections.unmodifiableCollection(branches.values());
    }

    /// All entries, to send them to another member.
    public List<Entry> entries() {
        List<Entry> entries = new ArrayList<>(members);
        entries.addAll(removals.values());
        entries.addAll(branches.values());
        return entries;
    }

    /// The member or the removal of this origin, followed by its branches.
    public List<Entry> entriesOf(Origin origin) {
        List<Entry> entries = new ArrayList<>(1);
        Entry first = removals.containsKey(origin) ? removals.get(origin) : get(origin);
        if (first != null) {
            entries.add(first);
        }
        for (Branch branch : branches.values()) {
            if (branch.origin().equals(origin)) {
                entries.add(branch);
            }
        }
        return entries;
    }

    /// The hash for a hello message. A node that knows no active peer states 0, and so gets the complete list.
    public long settledHash() {
        boolean knowsCluster = members.stream()
                .anyMatch(each -> each.isActive() && !each.name().equals(settings.name()));
        return knowsCluster ? hashAt(context.wallMillis() - DELIVERY_MILLIS) : 0;
    }

    /// The hash of the member list without the changes after this time.
    public long hashAt(long millis) {
        long settled = hash;
        for (Map.Entry<Long, Long> period : hashDifferences.entrySet()) {
            long age = period.getKey() - millis / PERIOD_MILLIS;
            settled -= age > 0 && age <= MAX_AHEAD_MILLIS / PERIOD_MILLIS ? period.getValue() : 0;
        }
        return settled;
    }

    /// The entries that have changed after this time.
    public List<Entry> changesAfter(long millis) {
        return recent.stream()
                .filter(each -> each.millis > millis)
                .map(Change::entry)
                .toList();
    }
}
