package dev.rumor.state.deletions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore.Table;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeletionsTest {

    private static final Origin WRITER = new Origin("a", 1);

    private static KeyEntry entry(String key, long timestamp, Lifetime lifetime, Attributes attributes) {
        return new KeyEntry(
                key,
                new WriteVersion(timestamp, new StateRecordId(WRITER, timestamp)),
                0,
                null,
                lifetime,
                false,
                Writes.NONE,
                attributes);
    }

    private static KeyEntry plain(String key, long timestamp) {
        return entry(key, timestamp, Lifetime.PERMANENT, Attributes.NONE);
    }

    private static KeyEntry ranked(long timestamp, long base, long step) {
        return entry("k", timestamp, Lifetime.PERMANENT, Attributes.NONE.withRank(new Rank(base, step, "r")));
    }

    private static Deletions of(KeyEntry... tombstones) {
        return Deletions.NONE.withTombstones(List.of(tombstones));
    }

    private static List<KeyEntry> many(int after, int count, Lifetime lifetime) {
        return IntStream.rangeClosed(after + 1, after + count)
                .mapToObj(k -> entry("k" + k, k, lifetime, Attributes.NONE))
                .toList();
    }

    @Test
    void a_deletion_wins_against_the_same_writes_as_its_tombstone() {
        List<KeyEntry> writes = List.of(
                plain("k", 10),
                ranked(20, 10, 1),
                plain("k", 25),
                ranked(30, 10, 3),
                ranked(40, 10, 2),
                ranked(50, 10, 0),
                plain("k", 60));
        for (KeyEntry tombstone : writes) {
            writes.forEach(
                    write -> assertThat(of(tombstone).covers(write)).isEqualTo(tombstone.compareOrder(write) >= 0));
            assertThat(of(tombstone).covers(plain("other", 1))).isFalse();
        }
    }

    @Test
    void the_horizon_passes_only_deletions_beyond_the_limit() {
        Deletions full = Deletions.NONE.withTombstones(many(0, Deletions.KEPT, Lifetime.PERMANENT));
        assertThat(full.horizon()).isEqualTo(Horizon.NONE);
        assertThat(full.buckets().values().stream().mapToInt(Bucket::size).sum())
                .isEqualTo(Deletions.KEPT);

        Deletions later = full.withTombstones(many(Deletions.KEPT, 100_000, Lifetime.PERMANENT));

        assertThat(later.horizon().deleted()).isBetween(1L, 100_000L);
        assertThat(many((int) later.horizon().deleted(), 20_000, Lifetime.PERMANENT))
                .allMatch(later::covers);
        assertThat(later.buckets().values()).allMatch(bucket -> bucket.bytes().length <= 19 * Bucket.MAX_SIZE);
    }

    @Test
    void expiring_keys_do_not_displace_the_deletions_of_clients() {
        Deletions deletions = of(plain("k", 1)).withTombstones(many(1, 100_000, Lifetime.until(5)));

        assertThat(deletions.covers(plain("k", 1))).isTrue();
        assertThat(deletions.horizon().deleted()).isZero();
        assertThat(deletions.horizon().any()).isBetween(1L, 100_000L - Deletions.KEPT / 4);
    }

    @Test
    void a_union_has_the_later_deletion_and_an_intersection_the_earlier_one() {
        Deletions one = of(plain("both", 5), plain("one", 6));
        Deletions other = of(plain("both", 8), plain("other", 7));

        assertThat(Stream.of("both", "one", "other").map(one.union(other)::timestampOf))
                .containsExactly(8L, 6L, 7L);
        assertThat(Stream.of("both", "one", "other").map(one.intersection(other)::timestampOf))
                .containsExactly(5L, 0L, 0L);
    }

    @Test
    void a_bucket_has_a_fixed_format() throws InvalidStateException {
        Map.Entry<Integer, Bucket> bucket = of(ranked(20, 10, 1)).buckets().firstEntry();
        byte[] bytes = bucket.getValue().bytes();

        assertThat(bucket.getKey()).isEqualTo(592);
        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("8254c329a92850f6" + "1400000000000000" + "049c690a01");
        assertThat(Bucket.decode(592, bytes).list()).isEqualTo(bucket.getValue().list());
        assertThatThrownBy(() -> Bucket.decode(3, bytes)).hasMessage("the bucket 3 has a foreign or repeated deletion");
        assertThatThrownBy(() -> Bucket.decode(0, HexFormat.of().parseHex(("00".repeat(16) + "0100").repeat(289))))
                .hasMessage("a bucket has more than 288 deletions");
    }

    @Test
    void the_store_notices_a_lost_row_and_the_work_of_an_earlier_release() {
        StoredDeletions stored = new StoredDeletions(new MemoryRowStore());
        assertThat(stored.load(3).deletions().horizon()).isEqualTo(Horizon.at(3));
        Deletions deletions = of(plain("k", 5));
        stored.write(deletions, deletions.buckets().keySet(), 5);

        assertThat(stored.load(5).isComplete()).isTrue();
        assertThat(stored.load(5).deletions().horizon()).isEqualTo(Horizon.NONE);
        assertThat(stored.load(9).deletions().horizon()).isEqualTo(Horizon.at(9));
        assertThat(stored.load(9).deletions().timestampOf("k")).isEqualTo(5);
        stored.rows().put(Table.NOTES, "deletions/592", null);
        assertThat(stored.load(5).isComplete()).isFalse();
    }
}
