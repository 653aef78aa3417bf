package dev.rumor.simulation.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.time.Delay;
import dev.rumor.simulation.time.EventQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SimulatedStoreTest {

    private static final Origin A = new Origin("a", 1);
    private static final Origin B = new Origin("b", 2);
    private static final long SYNC = 1_000;

    private final EventQueue queue = new EventQueue();
    private final List<Object> results = new ArrayList<>();
    private SimulatedDisk disk = new SimulatedDisk(true);
    private SimulatedStore store = open(Delay.NONE);

    private SimulatedStore open(Delay readDelay) {
        SimulatedStore.Listener listener = new SimulatedStore.Listener() {
            @Override
            public void handle(Event event) {
                results.add(event);
            }

            @Override
            public void runsRead(Effect.SendRuns request, List<Run> runs) {
                results.add(request.reference() + " " + runs);
            }
        };
        return new SimulatedStore(
                queue, new SplittableRandom(1), disk, new Delay.Constant(SYNC), readDelay, () -> 1_000_000, listener);
    }

    /// Returns the run of one record that follows this position.
    private static Run run(Origin origin, Position previous) {
        long number = previous.number() + 1;
        return new Run(origin, previous, number, number << 16, new int[] {10}, new byte[10], number * 7);
    }

    /// Returns this many runs of one record each.
    private static List<Run> runs(Origin origin, int count) {
        List<Run> runs = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            runs.add(
                    run(origin, runs.isEmpty() ? Position.START : runs.getLast().end()));
        }
        return runs;
    }

    private List<Run> append(Origin origin, int count) {
        List<Run> runs = runs(origin, count);
        runs.forEach(run -> store.write(new Effect.Append(run)));
        return runs;
    }

    private List<Run> stored(Origin origin, int count) {
        List<Run> runs = append(origin, count);
        sync();
        results.clear();
        return runs;
    }

    private void sync() {
        queue.runUntil(queue.now() + 3 * SYNC);
    }

    private void read(long reference, Origin origin, Position after, Position upTo, int maxBytes) {
        store.read(new Effect.SendRuns(
                reference, List.of(), new Message.Delivery(false, false), origin, after, upTo, maxBytes));
    }

    @Test
    void aStalledReadFinishesOnceWhenTheDiskBecomesFast() {
        store = open(new Delay.Constant(Delay.MAX_NANOS));
        read(1, A, Position.START, stored(A, 1).getFirst().end(), 1_000);
        store.setReadDelay(Delay.NONE);
        sync();
        assertThat(results).isNotEmpty();
        results.clear();
        queue.runUntil(2 * Delay.MAX_NANOS);
        assertThat(results).isEmpty();
    }

    // --- writing

    @Test
    void runsThatWereSyncedTogetherAreReportedAsOne() {
        List<Run> a = append(A, 4);
        append(B, 1);
        queue.runUntil(SYNC);
        // The first sync contains only the first write.
        assertThat(results)
                .containsExactly(new Event.Stored(A, Position.START, a.get(0).end()));
        queue.runUntil(2 * SYNC);
        assertThat(results.subList(1, results.size()))
                .containsExactly(
                        new Event.Stored(A, a.get(0).end(), a.get(3).end()),
                        new Event.Stored(B, Position.START, runs(B, 1).getLast().end()));
        assertThat(disk.runs(A)).isEqualTo(a);
        assertThat(disk.origins()).containsExactly(A, B);
    }

    @Test
    void aRunMustFollowTheEndOfItsLog() {
        List<Run> runs = runs(A, 3);
        store.write(new Effect.Append(runs.get(0)));
        store.write(new Effect.Append(runs.get(2)));
        assertThatThrownBy(this::sync)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the log ends at 1#");
    }

    @Test
    void aCrashLosesTheNewestWrites() {
        List<Run> runs = append(A, 10);
        store.close(false);
        int kept = disk.runs(A).size();
        assertThat(kept).isBetween(1, 9);
        assertThat(disk.runs(A)).isEqualTo(runs.subList(0, kept));
        assertThat(disk.pendingWrites()).isZero();
        sync();
        assertThat(results).isEmpty();
    }

    @Test
    void theOldestRunsAreTrimmedFirst() {
        List<Run> a = stored(A, 3);
        List<Run> b = stored(B, 3);
        long cost = a.getFirst().cost();
        List<Effect.Removable> removable = List.of(
                new Effect.Removable(A, a.get(1).end().number()),
                new Effect.Removable(B, b.get(2).end().number()));
        store.write(new Effect.Trim(removable, 3 * cost, 0));
        sync();
        assertThat(results)
                .containsExactly(new Event.Trimmed(
                        List.of(
                                new Event.LogBegin(A, a.get(1).end()),
                                new Event.LogBegin(B, b.get(0).end())),
                        3 * cost));
        assertThat(disk.bytes()).isEqualTo(3 * cost);
        assertThat(disk.begin(A)).isEqualTo(a.get(1).end());
        assertThat(disk.hasStored(A, a.get(0).end())).isTrue();
        // The clock of a record is its number in milliseconds, and the time is 1,000 s.
        store.write(new Effect.Trim(removable, Long.MAX_VALUE, 1_000_000 - 3));
        sync();
        assertThat(disk.runs(B)).containsExactly(b.get(2));
    }

    // --- gaps and damage

    @Test
    void damageIsReportedBeforeTheReadThatDetectsIt() {
        List<Run> runs = stored(A, 3);
        disk.corrupt(runs.get(1));
        assertThat(disk.storedUpTo(A)).isEqualTo(runs.get(2).end());
        read(1, A, Position.START, runs.get(2).end(), 100);
        read(2, A, runs.get(0).end(), runs.get(2).end(), 100);
        sync();
        Gap gap = new Gap(runs.get(0).end(), runs.get(1).end());
        assertThat(results).containsExactly(new Event.Damaged(A, gap), "1 " + List.of(runs.get(0)), "2 " + List.of());
        assertThat(disk.damaged(A)).containsExactly(gap);
        assertThat(disk.storedUpTo(A)).isEqualTo(runs.get(0).end());

        store.write(new Effect.Append(runs.get(1)));
        sync();
        assertThat(results).last().isEqualTo(new Event.Stored(A, gap.after(), gap.upTo()));
        assertThat(disk.damaged(A)).isEmpty();
        assertThat(disk.readableRuns(A)).isEqualTo(runs);
    }

    @Test
    void damageIsDetectedAtTheStart() {
        List<Run> runs = stored(A, 4);
        disk.corrupt(runs.get(1));
        disk.corrupt(runs.get(2));
        Event.StoredLog log = disk.start(0).logs().getFirst();
        assertThat(log.damaged())
                .containsExactly(new Gap(runs.get(0).end(), runs.get(2).end()));
        assertThat(log.runEnds()).isEqualTo(runs.stream().map(Run::end).toList());
    }

    @Test
    void lostRecordsAreSkipped() {
        List<Run> runs = stored(A, 3);
        disk.corrupt(runs.get(1));
        Gap damaged = new Gap(runs.get(0).end(), runs.get(1).end());
        Gap later = new Gap(runs.get(2).end(), new Position(9, 9));
        store.write(new Effect.Skip(A, damaged));
        store.write(new Effect.Skip(A, later));
        Run next = run(A, later.upTo());
        store.write(new Effect.Append(next));
        store.write(new Effect.Skip(B, later));
        sync();
        Event.StoredLog log = disk.start(0).logs().getFirst();
        assertThat(log.skipped()).containsExactly(damaged, later);
        assertThat(log.runEnds())
                .containsExactly(runs.get(0).end(), damaged.upTo(), runs.get(2).end(), later.upTo(), next.end());
        assertThat(disk.hasStored(A, runs.get(1).end())).isTrue();
        assertThat(disk.skipped(B)).containsExactly(later);
    }

    // --- branches

    @Test
    void movedRecordsFormANewLog() {
        List<Run> runs = append(A, 3);
        store.write(new Effect.MoveRecords(A, runs.get(0).end(), B));
        Run other = new Run(A, runs.get(0).end(), 2, 0, new int[1], new byte[0], 99);
        store.write(new Effect.Append(other));
        // The read waits for the move.
        read(1, A, runs.get(0).end(), other.end(), 100);
        read(2, B, runs.get(0).end(), runs.get(2).end(), 100);
        sync();
        assertThat(disk.runs(A)).containsExactly(runs.get(0), other);
        assertThat(disk.begin(B)).isEqualTo(runs.get(0).end());
        List<Run> moved = List.of(runs.get(1).withOrigin(B), runs.get(2).withOrigin(B));
        assertThat(disk.runs(B)).isEqualTo(moved);
        assertThat(results).contains("1 " + List.of(other), "2 " + moved);
        assertThat(disk.hasStored(A, runs.get(2).end())).isTrue();
    }

    @Test
    void movedRecordsCanBeMovedAgain() {
        List<Run> runs = stored(A, 3);
        Origin c = new Origin("c", 3);
        store.write(new Effect.MoveRecords(A, runs.get(0).end(), B));
        store.write(new Effect.MoveRecords(B, runs.get(1).end(), c));
        store.write(new Effect.Trim(List.of(new Effect.Removable(B, 2)), 0, 0));
        sync();
        assertThat(disk.runs(A)).containsExactly(runs.get(0));
        assertThat(disk.runs(B)).isEmpty();
        assertThat(disk.runs(c)).containsExactly(runs.get(2).withOrigin(c));
    }

    // --- reading

    @Test
    void readsFinishInAnyOrder() {
        List<Run> runs = stored(A, 20);
        store = open(new Delay.Uniform(0, SYNC));
        for (int k = 1; k < runs.size(); k++) {
            read(k, A, runs.get(k - 1).end(), runs.get(k).end(), 1);
        }
        assertThat(store.isIdle()).isFalse();
        sync();
        assertThat(results).hasSize(19).contains("7 " + List.of(runs.get(7)));
        assertThat(results).isNotEqualTo(results.stream().sorted().toList());
        assertThat(store.isIdle()).isTrue();
    }

    @Test
    void aReadReturnsPendingRunsAndIsLimited() {
        List<Run> runs = append(A, 5);
        Position end = runs.getLast().end();
        assertThat(store.read(A, Position.START, end, 35)).isEqualTo(runs.subList(0, 3));
        assertThat(store.read(A, Position.START, end, 1)).isEqualTo(runs.subList(0, 1));
        assertThat(store.read(A, Position.START, runs.get(1).end(), 100)).isEqualTo(runs.subList(0, 2));
        assertThat(store.read(A, end, end, 100)).isEmpty();
    }

    // --- copies and entries

    @Test
    void aCopyIsAnOlderState() {
        store.write(new Effect.OpenOrigin(A));
        List<Run> runs = append(A, 9);
        sync();
        store.write(new Effect.Trim(List.of(new Effect.Removable(A, 3)), 0, 0));
        sync();
        assertThat(disk.copy(0.5, false).runs(A)).isEqualTo(runs.subList(0, 4));
        assertThat(disk.copy(0.5, false).origin()).isEqualTo(A);
        assertThat(disk.copy(0, false).origin()).isNull();
        SimulatedDisk outdated = disk.copy(1, true);
        assertThat(outdated.runs(A)).isEqualTo(disk.runs(A)).hasSize(6);
        assertThat(outdated.start(0).origin()).isEmpty();
        List<Origin> changes = new ArrayList<>();
        outdated.onOriginChange((before, after) -> changes.addAll(List.of(after)));
        outdated.write(new Effect.OpenOrigin(B));
        outdated.syncNext(0);
        assertThat(changes).containsExactly(B);
    }

    @Test
    void theEntriesOfOneDiskCanChange() {
        Member a = new Member(A, 1, true, 1, false, List.of(), "");
        Member b = new Member(B, 1, true, 1, false, List.of(), "");
        InitialEntries initial = new InitialEntries(List.of(a, b));
        disk = new SimulatedDisk(false, A, initial);
        store = open(Delay.NONE);
        Member newer = b.withVersion(2, false);
        Absence absence = new Absence(B, 1);
        store.write(new Effect.SaveEntry(newer));
        store.write(new Effect.DeleteEntry(a));
        store.write(new Effect.SaveEntry(absence));
        sync();
        assertThat(disk.entries()).containsExactly(newer, absence);
        assertThat(disk.entry(b.key())).isSameAs(newer);
        assertThat(disk.entry(a.key())).isNull();
        store.write(new Effect.SaveEntry(a));
        store.write(new Effect.SaveEntry(b));
        store.write(new Effect.DeleteEntry(absence));
        sync();
        assertThat(disk.entries()).isEqualTo(initial.list());
    }
}
