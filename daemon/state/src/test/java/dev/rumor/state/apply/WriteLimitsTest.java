package dev.rumor.state.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.MemberHeaps.Heap;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteLimitsTest {

    private static final Origin ORIGIN = new Origin("a", 1);

    private final StateMap map = new StateMap();
    private LocalWrites writes;
    private long number;

    private void start(int maxKeys, long maxBytes, long capacity) {
        writes = new LocalWrites(map, new Limits(maxKeys, maxBytes, 8 << 20, capacity, 2 * capacity, List.of()));
    }

    private static Draft put(String key, int bytes) {
        return Draft.put(key, new byte[bytes]);
    }

    /// Returns the reason of a refusal, or an empty string.
    private String write(Draft... drafts) {
        Preparation result = writes.prepare(List.of(drafts), Attributes.NONE, 1);
        if (result instanceof Preparation.Ready(StateRecord record)) {
            map.apply(new StateRecordId(ORIGIN, ++number), 0, record);
            writes.finish(record);
            return "";
        }
        return ((Preparation.Rejected) result).reason();
    }

    private int fill(int bytes) {
        int count = 0;
        while (write(put("k" + count, bytes)).isEmpty()) {
            count++;
        }
        return count;
    }

    @ParameterizedTest
    @CsvSource({"100000, 95", "400000, 19", "600000, 9", "1048576, 4"})
    void a_large_value_counts_with_the_regions_of_the_heap_that_it_occupies(int bytes, int fitting) {
        start(1_000, 1 << 30, 10_000_000);
        assertThat(fill(bytes)).isEqualTo(fitting);
    }

    @Test
    void the_limit_for_the_size_counts_only_the_bytes_of_a_value() {
        start(1_000, 10_000_000, 1 << 30);
        assertThat(fill(1 << 20)).isEqualTo(9);
    }

    @Test
    void a_tombstone_does_not_count_as_a_key() {
        start(3, 1 << 20, 1 << 20);
        assertThat(fill(1)).isEqualTo(3);
        assertThat(write(Draft.delete("k0"))).isEmpty();
        assertThat(write(put("new", 1))).isEmpty();
        assertThat(write(put("k0", 1))).contains("the limit of 3 keys");
    }

    @Test
    void deleting_small_values_makes_room_while_their_tombstones_remain() {
        start(1_000, 1 << 20, 10_000);
        int count = fill(10);
        for (int k = 0; k < count / 2; k++) {
            assertThat(write(Draft.delete("k" + k))).isEmpty();
        }
        assertThat(write(put("new", 10))).isEmpty();
    }

    @Test
    void writes_that_add_nothing_and_system_keys_pass_at_the_limit() {
        start(1_000, 10_000, 10_000);
        fill(1_000);
        assertThat(write(put("k0", 2_000))).isNotEmpty();
        assertThat(write(put("k0", 1_000))).isEmpty();
        assertThat(write(Draft.delete("k1"), put("x", 500))).isEmpty();
        assertThat(write(put(SystemKeys.of("check"), 2_000))).isEmpty();
        assertThat(write(Draft.delete("unknown"))).isEmpty();
        assertThat(write(put("k0", 1_000))).isEmpty();
    }

    @Test
    void deletions_of_unknown_keys_cannot_fill_the_heap() {
        start(1_000, 1 << 20, 10_000);
        write(put("k", 1));
        List<String> refusals = IntStream.range(0, 100)
                .mapToObj(k -> write(Draft.delete("unknown" + k)))
                .toList();
        assertThat(refusals.getLast()).contains("a key that does not exist");
        assertThat(map.entries().memory()).isBetween(14_000L, 15_000L);
        assertThat(write(Draft.delete("k"))).isEmpty();
    }

    @Test
    void writes_that_wait_for_the_disk_count() {
        start(1_000, 1 << 20, 10_000);
        Preparation first = writes.prepare(List.of(put("a", 6_000)), Attributes.NONE, 1);
        assertThat(write(put("b", 6_000))).contains("this node has a capacity of 10000 bytes");
        writes.finish(((Preparation.Ready) first).record());
        assertThat(write(put("b", 6_000))).isEmpty();
    }

    @Test
    void a_refusal_names_the_smallest_member_that_can_hold_the_existing_keys() {
        start(1_000, 1 << 20, 1 << 20);
        write(put("a", 6_000));
        writes.limits()
                .setCapacities(
                        1 << 20,
                        MemberHeaps.of(
                                List.of(
                                        new Heap("mid", 11_000, 22_000, 0),
                                        new Heap("tiny", 2_000, 4_000, 0),
                                        new Heap("small", 10_000, 20_000, 0)),
                                4,
                                0));
        assertThat(write(put("b", 1_000))).isEmpty();
        assertThat(write(put("c", 6_000)))
                .contains("the member small has a capacity of 10000 bytes", "--ignore-capacity-of small");
    }
}
