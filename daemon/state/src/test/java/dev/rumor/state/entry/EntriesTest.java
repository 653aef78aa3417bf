package dev.rumor.state.entry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EntriesTest {

    private static KeyEntry entry(String key, int number) {
        WriteVersion version = new WriteVersion(number, new StateRecordId(new Origin("a", 1), number));
        return new KeyEntry(
                key,
                version,
                0,
                new byte[number % 10],
                Lifetime.PERMANENT,
                false,
                new Writes(0, List.of(version)),
                Attributes.NONE);
    }

    @Test
    void it_behaves_like_a_tree_map() {
        Random random = new Random(1);
        TreeMap<String, KeyEntry> expected = new TreeMap<>();
        Entries entries = Entries.EMPTY;
        for (int k = 0; k < 20_000; k++) {
            String key = Integer.toString(random.nextInt(2_000), 36);
            if (random.nextInt(10) < (k / 5_000 % 2 == 0 ? 8 : 1)) { // the tree grows and shrinks in turn
                KeyEntry entry = entry(key, k);
                entries = entries.with(entry);
                expected.put(key, entry);
            } else {
                entries = entries.without(key);
                expected.remove(key);
            }
            assertThat(entries.get(key)).isSameAs(expected.get(key));
            if (k % 100 == 0) {
                assertThat(entries.list("")).isEqualTo(new ArrayList<>(expected.values()));
                assertThat(entries.list("b"))
                        .isEqualTo(new ArrayList<>(expected.subMap("b", "c").values()));
                assertThat(entries.stream("b")).isEqualTo(entries.list("b"));
                assertThat(entries.countBefore(key))
                        .isEqualTo(expected.headMap(key).size());
                assertThat(entries.range(key, KeyRange.OPEN).hash())
                        .isEqualTo(Entries.of(List.copyOf(expected.tailMap(key).values()))
                                .hash());
                entries = k % 3_000 == 0 ? Entries.of(entries.list("")) : entries;
                assertThat(entries.size()).isEqualTo(expected.size());
                assertThat(entries.memory())
                        .isEqualTo(expected.values().stream()
                                .mapToLong(KeyEntry::memory)
                                .sum());
                assertThat(entries.cost())
                        .isEqualTo(expected.values().stream()
                                .mapToLong(KeyEntry::cost)
                                .sum());
            }
        }
    }

    @Test
    void an_entry_returns_its_writes_wherever_its_own_version_is() {
        KeyEntry entry = entry("k", 2);
        WriteVersion older = entry("k", 1).version();
        WriteVersion newer = entry("k", 3).version();
        List<WriteVersion> all = List.of(newer, entry.version(), older);
        for (int from = 0; from < all.size(); from++) {
            for (int to = from; to <= all.size(); to++) {
                Writes writes = new Writes(7, all.subList(from, to));
                assertThat(entry.with(writes).writes()).isEqualTo(writes);
            }
        }
    }

    @Test
    void it_is_balanced() {
        Entries entries = Entries.EMPTY;
        for (int k = 0; k < 1 << 16; k++) {
            entries = entries.with(entry("%06d".formatted(k), k));
        }
        assertThat(entries.height()).isLessThanOrEqualTo(4);
        for (int k = 20; k < 1 << 16; k++) {
            entries = entries.without("%06d".formatted(k));
        }
        assertThat(entries.height()).isOne();
    }

    @Test
    void older_versions_do_not_change() {
        Entries before = Entries.EMPTY.with(entry("a", 1)).with(entry("b", 2));
        Entries after = before.with(entry("a", 3)).without("b");
        assertThat(before.list(""))
                .extracting(each -> each.version().timestamp())
                .containsExactly(1L, 2L);
        assertThat(after.list(""))
                .extracting(each -> each.version().timestamp())
                .containsExactly(3L);
    }

    @Test
    void the_hash_depends_on_the_content_and_not_on_the_order() {
        Entries one = Entries.EMPTY.with(entry("a", 1)).with(entry("b", 2)).with(entry("c", 3));
        Entries other = Entries.EMPTY
                .with(entry("c", 3))
                .with(entry("x", 4))
                .with(entry("b", 2))
                .with(entry("a", 1));
        assertThat(one.hash())
                .isNotEqualTo(other.hash())
                .isEqualTo(other.without("x").hash());
        assertThat(one.with(entry("a", 5)).hash()).isNotEqualTo(one.hash());
    }
}
