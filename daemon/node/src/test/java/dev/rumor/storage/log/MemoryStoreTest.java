package dev.rumor.storage.log;

import static dev.rumor.storage.log.TestRuns.A;
import static dev.rumor.storage.log.TestRuns.B;
import static dev.rumor.storage.log.TestRuns.BRANCH;
import static dev.rumor.storage.log.TestRuns.position;
import static dev.rumor.storage.log.TestRuns.run;
import static dev.rumor.storage.log.TestRuns.runWithTime;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect.Removable;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryStoreTest {
    private static final int RECORD_BYTES = 20;

    private final List<Event> events = new ArrayList<>();
    private final MemoryStore store = new MemoryStore(events::add, () -> 1_000_000);

    private List<Run> read(Origin origin, long after, long upTo, int maxBytes) {
        List<Run> found = new ArrayList<>();
        store.read(origin, after, upTo, maxBytes, found::addAll);
        return found;
    }

    @Test
    void aNewStoreIsEmpty() {
        assertThat(store.open(77)).isEqualTo(Event.Started.empty(77));
        store.openOrigin(A);
        assertThat(events).containsExactly(new Event.OriginOpened());
        assertThat(LogRange.allOf(store)).isEmpty();
    }

    @Test
    void appendedRunsAreReportedAndReadable() {
        store.append(run(A, 1, 3));
        store.append(run(A, 4, 6));
        assertThat(events)
                .containsExactly(
                        new Event.Stored(A, position(A, 0), position(A, 3)),
                        new Event.Stored(A, position(A, 3), position(A, 6)));
        assertThat(read(A, 0, 6, 10_000)).containsExactly(run(A, 1, 3), run(A, 4, 6));
        assertThat(LogRange.allOf(store)).containsExactly(new LogRange(A, 0, 6));
        assertThat(store.recordCount()).isEqualTo(6);
    }

    @Test
    void aStoredRunKeepsNoDigest() {
        store.append(run(A, 1, 3).withDigest(new byte[32]));
        assertThat(read(A, 0, 3, 10_000).getFirst().keptDigest()).isNull();
    }

    @Test
    void expiredRunsAreRemovedFromASmallLog() {
        List.of(run(A, 1, 3), run(B, 1, 3), run(B, 4, 6)).forEach(store::append);
        store.trim(List.of(new Removable(A, 3), new Removable(B, 5, true)), 1 << 20, 0);
        assertThat(LogRange.allOf(store)).containsExactly(new LogRange(A, 0, 3), new LogRange(B, 3, 6));
    }

    @Test
    void aReadStartsWithTheRunThatContainsTheNextRecord() {
        store.append(run(A, 1, 3));
        store.append(run(A, 4, 6));
        assertThat(read(A, 2, 6, 10_000)).containsExactly(run(A, 1, 3), run(A, 4, 6));
        assertThat(read(A, 3, 6, 10_000)).containsExactly(run(A, 4, 6));
        assertThat(read(A, 0, 5, 10_000)).as("the second run ends later").containsExactly(run(A, 1, 3));
        assertThat(read(A, 6, 9, 10_000)).isEmpty();
        assertThat(read(B, 0, 1, 10_000)).isEmpty();
    }

    /// Two nodes that write the same content in the same millisecond have the same running hash.
    @Test
    void runsOfDifferentNodesCanHaveTheSamePosition() {
        Run run = run(A, 1, 3);
        Run other = run.withOrigin(B);
        store.append(run);
        store.append(other);
        store.trim(List.of(new Removable(A, 3)), 0, 0);
        assertThat(read(B, 0, 3, 10_000)).containsExactly(other);
        store.trim(List.of(new Removable(B, 3)), 0, 0);
        assertThat(store.recordCount()).isZero();
    }

    @Test
    void aReadIsLimitedAndReturnsAtLeastOneRun() {
        store.append(run(A, 1, 3));
        store.append(run(A, 4, 6));
        int cost = (int) (run(A, 1, 3).cost() + run(A, 4, 6).cost());
        assertThat(read(A, 0, 6, 0)).containsExactly(run(A, 1, 3));
        assertThat(read(A, 0, 6, cost - 1)).containsExactly(run(A, 1, 3));
        assertThat(read(A, 0, 6, cost)).hasSize(2);
    }

    @Test
    void readersContinueAfterSkippedRecords() {
        store.append(run(A, 1, 3));
        store.skip(A, TestRuns.gap(A, 3, 8));
        store.append(run(A, 9, 9));
        assertThat(read(A, 0, 9, 10_000)).containsExactly(run(A, 1, 3));
        assertThat(read(A, 3, 9, 10_000)).isEmpty();
        assertThat(store.nextReadable(A, 3, 9)).isEqualTo(9);
        assertThat(store.nextReadable(A, 3, 7)).isEqualTo(8);
        assertThat(read(A, 8, 9, 10_000)).containsExactly(run(A, 9, 9));
    }

    @Test
    void trimmingStopsAtTheLimit() {
        store.append(run(A, 1, 3));
        store.append(run(B, 1, 3));
        store.append(run(A, 4, 6));
        long cost = run(A, 1, 3).cost();
        long newest = run(A, 4, 6).cost();
        events.clear();
        store.trim(List.of(new Removable(A, 6), new Removable(B, 3)), 2 * cost + newest, 0);
        assertThat(events).as("nothing to trim").containsExactly(new Event.Trimmed(List.of(), 0));
        events.clear();
        store.trim(List.of(new Removable(A, 6), new Removable(B, 3)), newest, 0);
        assertThat(events)
                .containsExactly(new Event.Trimmed(
                        List.of(new Event.LogBegin(A, position(A, 3)), new Event.LogBegin(B, position(B, 3))),
                        2 * cost));
        assertThat(LogRange.allOf(store)).containsExactly(new LogRange(A, 3, 6), new LogRange(B, 3, 3));
        assertThat(read(A, 0, 6, 10_000)).isEmpty();
        assertThat(store.nextReadable(A, 0, 6)).isEqualTo(4);
    }

    @Test
    void requiredRecordsProtectOnlyTheirOwnLog() {
        store.append(run(A, 1, 3));
        store.append(run(B, 1, 3));
        store.append(run(B, 4, 6));
        store.trim(List.of(new Removable(A, 2), new Removable(B, 6)), 0, 0);
        assertThat(LogRange.allOf(store)).containsExactly(new LogRange(A, 0, 3), new LogRange(B, 6, 6));
    }

    @Test
    void oldRecordsAreTrimmedRegardlessOfSize() {
        store.append(runWithTime(100_000, A, 1, 3, RECORD_BYTES));
        store.append(runWithTime(900_000, A, 4, 6, RECORD_BYTES));
        store.append(runWithTime(100_000, A, 7, 9, RECORD_BYTES));
        store.append(runWithTime(100_000, B, 1, 3, RECORD_BYTES));
        store.trim(List.of(new Removable(A, 9)), Long.MAX_VALUE, 500_000);
        assertThat(LogRange.allOf(store))
                .as("only runs at the begin of a log are trimmed")
                .containsExactly(new LogRange(A, 3, 9), new LogRange(B, 0, 3));
    }

    @Test
    void movedRecordsBelongToTheNewOrigin() {
        store.append(run(A, 1, 3));
        store.append(run(A, 4, 6));
        store.moveRecords(A, position(A, 3), BRANCH);
        assertThat(read(A, 0, 6, 10_000)).containsExactly(run(A, 1, 3));
        assertThat(read(BRANCH, 3, 6, 10_000)).containsExactly(run(A, 4, 6).withOrigin(BRANCH));
        assertThat(LogRange.allOf(store)).containsExactly(new LogRange(A, 0, 3), new LogRange(BRANCH, 3, 6));
    }

    @Test
    void movedRecordsCanBeTrimmedBefore() {
        store.append(run(A, 1, 3));
        store.append(run(A, 4, 6));
        store.append(run(A, 7, 9));
        store.trim(List.of(new Removable(A, 6)), 0, 0);
        store.moveRecords(A, position(A, 3), BRANCH);
        assertThat(read(BRANCH, 6, 9, 10_000)).containsExactly(run(A, 7, 9).withOrigin(BRANCH));
        assertThat(LogRange.allOf(store)).containsExactly(new LogRange(A, 3, 3), new LogRange(BRANCH, 6, 9));
    }

    @Test
    void theSameRecordsOfAnotherMemberDoNotReplaceARun() {
        store.append(run(A, 1, 3).withOrigin(B).withSignature(new byte[] {2}));
        store.append(run(A, 1, 3).withSignature(new byte[] {1}));
        assertThat(read(A, 0, 3, 10_000).getFirst().signature()).containsExactly(1);
    }

    @Test
    void aLargeLogAtItsLimitIsNotTrimmedForEachRecord() {
        long limit = 2 << 20;
        for (int k = 1; k <= 3_000; k++) {
            store.append(run(A, k, k, 1_000));
            store.trim(List.of(new Removable(A, k)), limit, 0);
        }
        assertThat(events)
                .filteredOn(each -> each instanceof Event.Trimmed trimmed && trimmed.bytes() > 0)
                .hasSizeBetween(1, 10);
        assertThat(store.recordCount() * run(A, 1, 1, 1_000).cost()).isBetween(limit * 3 / 4, limit);
    }
}
