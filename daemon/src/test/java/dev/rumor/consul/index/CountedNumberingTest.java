package dev.rumor.consul.index;

import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CountedNumberingTest {

    private final IssuedIndexes issued = new IssuedIndexes();
    private IndexTable table = new IndexTable(new IndexTable.Content(100, List.of()), 1 << 20);

    private Numbering at(long snapshot) {
        return new CountedNumbering(table, Indexes.Source.KEYS, snapshot);
    }

    private IssuedIndexes.Answer answer(long known, ContentVersion version) {
        return issued.answer(issued.find(IndexKind.COUNTED, 1, known), version);
    }

    @Test
    void neitherReadsNorUnreadWritesAdvanceTheCounter() {
        for (int k = 0; k < 20_000; k++) {
            at(0).key("k" + k, 7, EPOCH);
        }
        for (int snapshot = 1; snapshot < 100; snapshot++) {
            at(snapshot).key("k19999", 7, EPOCH);
        }
        assertThat(table.counter()).isEqualTo(101);
        assertThat(at(100).key("k0", 7, EPOCH).modified()).as("a forgotten key").isEqualTo(102);
    }

    @Test
    void aSlowListGetsALowerIndexThanTheChangesThatItLacks() {
        Numbering slow = at(1);
        slow.detach();
        ContentVersion changed = at(2).key("a", 8, EPOCH);
        slow.key("a", 7, EPOCH);
        assertThat(slow.result(1, 7, EPOCH).modified()).isLessThan(changed.modified());
        assertThat(at(2).key("a", 8, EPOCH)).isEqualTo(changed);
    }

    @Test
    void aWriteGetsAHigherIndexThanAResultThatHasOvertakenIt() {
        Numbering transaction = at(1);
        transaction.detach();
        ContentVersion promised = transaction.write("a", 7, EPOCH);
        long withoutIt = at(1).result(1, 0, EPOCH).modified();
        transaction.stored("a", promised);
        assertThat(at(2).key("a", 7, EPOCH).modified()).isGreaterThan(withoutIt);
    }

    @Test
    void aValueThatReturnsAfterAnUnreadTransactionGetsAHigherIndex() {
        at(1).key("a", 7, EPOCH);
        Numbering transaction = at(1);
        ContentVersion promised = transaction.write("a", 8, EPOCH);
        at(2).detach();
        transaction.stored("a", promised);
        assertThat(at(3).key("a", 7, EPOCH).modified()).isGreaterThan(promised.modified());
    }

    @Test
    void aListThatExceedsTheTableLeavesRecentKeysInIt() {
        for (int k = 0; k < 10_000; k++) {
            at(1).key("earlier" + k, 7, EPOCH);
        }
        ContentVersion watched = at(1).key("watched", 7, EPOCH);
        Numbering export = at(2);
        for (int k = 0; k < 20_000; k++) {
            export.key("k" + k, 7, EPOCH);
        }
        assertThat(at(3).key("watched", 7, EPOCH)).isEqualTo(watched);
    }

    @Test
    void atTheEndOfTheRangeTheIndexFallsAndTheRowCountsAsChanged() {
        table = new IndexTable(new IndexTable.Content(Integer.MAX_VALUE - 3, List.of()), 1 << 20);
        long last = answer(0, at(0).key("a", 7, EPOCH)).index();
        at(1).detach();
        at(2).detach();
        ContentVersion next = at(3).key("a", 8, EPOCH);
        IssuedIndexes.Answer answer = answer(last, next);
        assertThat(answer.index()).isEqualTo(1);
        assertThat(answer.ofRow(next.modified())).isEqualTo(last + 1);
    }

    /// A watcher that moved on to the second daemon would be held there with the older result.
    @Test
    void twoDaemonsRarelyRaiseOneIndexToTheSameNumberForDifferentResults() {
        Random random = new Random(1);
        int equal = 0;
        for (int k = 0; k < 10_000; k++) {
            long known = random.nextLong(1 << 24, 1 << 28);
            IssuedIndexes other = new IssuedIndexes();
            long first = other.answer(
                            other.find(IndexKind.COUNTED, 1, known), new ContentVersion(random.nextLong(), 5, 5))
                    .index();
            equal += first
                            == answer(known, new ContentVersion(random.nextLong(), 9, 9))
                                    .index()
                    ? 1
                    : 0;
        }
        assertThat(equal).isLessThan(3);
    }

    @Test
    void aMillionSwitchesBetweenDaemonsLeaveMuchOfTheRange() {
        List<IssuedIndexes> daemons = List.of(issued, new IssuedIndexes());
        long index = 1 << 28;
        for (int k = 0; k < 1_000_000; k++) {
            IssuedIndexes daemon = daemons.get(k % 2);
            index = daemon.answer(daemon.find(IndexKind.COUNTED, 1, index), new ContentVersion(7, 1, 1 + k % 2))
                    .index();
        }
        assertThat(index).isBetween(1L << 30, (1L << 30) + 33_000_000);
    }

    @Test
    void anIndexNeverStandsForTwoResultsWhileTheCounterOvertakesRaisedOnes() {
        Map<Long, Long> results = new HashMap<>();
        long[] clients = {150, 151, 152, 153, 300, 301};
        for (long hash = 1; hash < 500; hash++) {
            ContentVersion version = at(hash).key("a", hash, EPOCH);
            long plain = answer(0, version).index();
            assertThat(results.computeIfAbsent(plain, _ -> version.hash())).isEqualTo(hash);
            int turn = (int) (hash % 100);
            if (turn < clients.length) {
                long index = answer(clients[turn], version).index();
                assertThat(index).isGreaterThan(clients[turn]);
                clients[turn] = index;
                assertThat(results.computeIfAbsent(index, _ -> version.hash())).isEqualTo(hash);
            }
        }
    }
}
