package dev.rumor.simulation.invariant;

import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Everything that the nodes of a simulation have published: their records, and their entries of the member
/// list.
///
/// The hash of a [Position] covers all records up to it. A position therefore identifies a run and the records
/// before it, whichever origin they belong to after a [Branch]. Each run has an index, so that a [BitSet] can
/// describe the runs on a disk.
final class ReferenceModel {

    /// @param time when it was broadcast
    record BroadcastRun(int index, Run run, long time) {}

    private final Map<Position, BroadcastRun> runs = new HashMap<>();

    /// The runs of each origin, sorted by their last number.
    private final Map<Origin, List<BroadcastRun>> logs = new HashMap<>();

    /// For each origin that was created by a [Branch], the origin that had its records before.
    private final Map<Origin, Origin> branchedFrom = new HashMap<>();

    private final Set<Member> members = new HashSet<>();

    /// For each origin, the last number that was ever durable. A process can reuse the numbers of records that
    /// were lost with a crash before they were durable, because nobody has seen them.
    private final Map<Origin, Long> lastDurable = new HashMap<>();

    /// Those of the last process that has started.
    private LoadedMembers loadedMembers;

    /// The last argument of [#addInitialMembers].
    private List<Entry> initialMembers = List.of();

    private final BitSet acknowledged = new BitSet();
    private final BitSet skipped = new BitSet();

    private final BitSet trimmed = new BitSet();
    private final BitSet undetectedBranches = new BitSet();

    // --- records

    /// @param canReuseNumbers whether several processes can write under this origin, because its directory was
    ///     copied
    void addBroadcast(Run run, long time, BooleanSupplier canReuseNumbers) {
        long last = lastDurable.getOrDefault(run.origin(), 0L);
        Violation.unless(
                last < run.first() || canReuseNumbers.getAsBoolean(),
                "%s reuses record numbers: this origin already has records up to %d",
                run,
                last);
        BroadcastRun added = new BroadcastRun(runs.size(), run, time);
        Violation.unless(
                runs.put(run.end(), added) == null, "two runs have the same end %s, one of them is %s", run.end(), run);
        insert(logs.computeIfAbsent(run.origin(), any -> new ArrayList<>()), added);
    }

    void addDurable(BroadcastRun run) {
        lastDurable.merge(run.run.origin(), run.run.end().number(), Math::max);
    }

    private static void insert(List<BroadcastRun> log, BroadcastRun added) {
        log.add(floor(log, added.run.end().number()) + 1, added);
    }

    /// Returns the index of the last run that ends at or before this number, or -1.
    private static int floor(List<BroadcastRun> log, long number) {
        int low = 0;
        int high = log.size() - 1;
        while (low <= high) {
            int middle = low + high >>> 1;
            if (log.get(middle).run.end().number() <= number) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /// Whether a node has broadcast this run with the same header and content.
    boolean wasBroadcast(Run run) {
        BroadcastRun known = runs.get(run.end());
        return known != null
                && known.run.previous().equals(run.previous())
                && known.run.first() == run.first()
                && known.run.clock() == run.clock()
                && (known.run.bytes() == run.bytes() || Arrays.equals(known.run.bytes(), run.bytes()))
                && canBelongTo(known.run.origin(), run.origin());
    }

    /// Whether records of `broadcaster` can have been moved to `origin`.
    private boolean canBelongTo(Origin broadcaster, Origin origin) {
        Origin each = origin;
        while (each != null && !each.equals(broadcaster)) {
            each = branchedFrom.get(each);
        }
        return each != null;
    }

    /// Returns the run that ends at this position, or null.
    BroadcastRun run(Position end) {
        return runs.get(end);
    }

    /// Returns the last run of this origin that ends at or before this number. Several runs can end at the same
    /// number if the directory was copied, or if one of them was lost with a crash.
    List<BroadcastRun> runsBefore(Origin origin, long number) {
        List<BroadcastRun> log = logs.getOrDefault(origin, List.of());
        int last = floor(log, number);
        if (last < 0) {
            return List.of();
        }
        int first = last;
        while (first > 0
                && log.get(first - 1).run.end().number()
                        == log.get(last).run.end().number()) {
            first--;
        }
        return log.subList(first, last + 1);
    }

    /// Calls the action for all runs between these two positions, starting with the last one.
    void forEachRun(Position after, Position upTo, Consumer<BroadcastRun> action) {
        BroadcastRun each = runs.get(upTo);
        while (each != null && each.run.end().number() > after.number()) {
            action.accept(each);
            each = runs.get(each.run.previous());
        }
    }

    // --- branches

    void addBranch(Branch branch) {
        branchedFrom.put(branch.target(), branch.origin());
    }

    boolean isBranch(Origin origin, Origin target) {
        return origin.equals(branchedFrom.get(target));
    }

    List<Origin> branchesOf(Origin origin) {
        if (branchedFrom.isEmpty()) {
            return List.of();
        }
        return branchedFrom.keySet().stream()
                .filter(branch -> isBranch(origin, branch))
                .toList();
    }

    /// A node stores this run under another origin than the one that has broadcast it.
    void addMoved(Origin origin, BroadcastRun run) {
        List<BroadcastRun> log = logs.computeIfAbsent(origin, any -> new ArrayList<>());
        if (!runsBefore(origin, run.run.end().number()).contains(run)) {
            insert(log, run);
        }
    }

    // --- acknowledged, skipped and trimmed records

    void addAcknowledged(BroadcastRun run) {
        acknowledged.set(run.index);
    }

    void addSkipped(BroadcastRun run) {
        skipped.set(run.index);
    }

    /// A node continues its log after this gap. The two ends can belong to different copies of a directory. No
    /// member can detect this, because the hashes between the ends were trimmed or lost. Up to the gap, each
    /// member then keeps the records of only one copy (see docs/internals/storage.md).
    void addGap(Gap gap) {
        BitSet different = new BitSet();
        forEachRun(Position.START, gap.after(), run -> different.set(run.index));
        forEachRun(Position.START, gap.upTo(), run -> {
            if (run.run.end().number() <= gap.after().number()) {
                different.flip(run.index);
            }
        });
        undetectedBranches.or(different);
    }

    /// See [#addGap].
    boolean isInUndetectedBranch(BroadcastRun run) {
        return undetectedBranches.get(run.index);
    }

    /// The runs for which a client has got an acknowledgement, the oldest first.
    List<BroadcastRun> acknowledgedRuns() {
        return runs.values().stream()
                .filter(run -> acknowledged.get(run.index))
                .sorted(Comparator.comparingInt(BroadcastRun::index))
                .toList();
    }

    /// Whether any node has skipped this run.
    boolean wasSkipped(BroadcastRun run) {
        return skipped.get(run.index);
    }

    /// A node has trimmed all records of a log up to this position.
    void addTrimmed(Position begin) {
        BroadcastRun each = runs.get(begin);
        while (each != null && !trimmed.get(each.index)) {
            trimmed.set(each.index);
            each = runs.get(each.run.previous());
        }
    }

    /// Whether any node has trimmed this run.
    boolean wasTrimmed(Run run) {
        BroadcastRun known = runs.get(run.end());
        return known != null && trimmed.get(known.index);
    }

    // --- members

    LoadedMembers loadMembers(List<Entry> entries) {
        if (entries.isEmpty()) {
            return LoadedMembers.NONE;
        }
        if (loadedMembers == null || loadedMembers.entries() != entries) {
            loadedMembers = LoadedMembers.of(entries);
        }
        return loadedMembers;
    }

    /// Thousands of processes can start with the same list.
    void addInitialMembers(List<Entry> entries) {
        if (entries != initialMembers) {
            initialMembers = entries;
            for (Entry entry : entries) {
                if (entry instanceof Member member) {
                    addMember(member);
                }
            }
        }
    }

    /// The process of this member publishes the entry. After a crash, it can use a lost version again.
    void addMember(Member member) {
        members.add(member);
    }

    boolean isPublished(Member member) {
        return members.contains(member);
    }
}
