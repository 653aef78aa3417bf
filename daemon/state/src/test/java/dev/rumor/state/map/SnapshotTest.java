package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.state.TestNode;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.Lifetime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SnapshotTest {

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");
    private final TestNode c = new TestNode("c");

    private static Snapshot copy(TestNode node) throws InvalidStateException {
        Snapshot.Reader reader = new Snapshot.Reader();
        Snapshot snapshot = null;
        for (byte[] chunk : node.snapshot(100)) {
            snapshot = reader.read(chunk);
        }
        return snapshot;
    }

    private static byte[] bytes(TestNode node) {
        return node.snapshot(Integer.MAX_VALUE).getFirst();
    }

    @Test
    void a_restarted_node_has_the_same_state() throws InvalidStateException {
        a.put("k", "1");
        a.write(Draft.put("l", new byte[10]).with(Lifetime.until(5_000)));
        a.delete("m");
        StateMap restarted = new StateMap(copy(a));
        assertThat(restarted.snapshot().encode(Integer.MAX_VALUE).next()).isEqualTo(bytes(a));
        assertThat(restarted.versionVector()).isEqualTo(a.map.versionVector());
        assertThat(restarted.nextExpiry()).isEqualTo(5_000);
        a.log.forEach(each -> assertThat(restarted.apply(each.id(), each.clock(), each.record()))
                .isEmpty());
    }

    @Test
    void equal_content_has_equal_bytes_in_any_order_of_delivery() {
        a.put("k", "1");
        b.put("k", "2");
        b.put("l", "3");
        a.receiveAll(b);
        b.receiveAll(a);
        c.receiveAll(b, a);
        assertThat(bytes(a)).isEqualTo(bytes(b)).isEqualTo(bytes(c));
    }

    /// Other releases must be able to read these bytes. Never change them without a new format number.
    @Test
    void the_format_does_not_change() {
        a.put("k", "1");
        a.delete("l");
        assertThat(HexFormat.of().formatHex(bytes(a)))
                .isEqualTo("01" + "01" + "0161" + "01" + "c1843d" + "81808092f401" + "00"
                        + "02" + "016b" + "80808092f401" + "016101c0843d" + "c0843d" + "0231" + "00"
                        + "000180808092f401016101c0843d"
                        + "02" + "016c" + "81808092f401" + "016101c1843d" + "c0843d" + "00" + "00"
                        + "000181808092f401016101c1843d"
                        + "03" + "00");
    }

    @Test
    void a_snapshot_does_not_change_with_the_map() {
        a.put("k", "1");
        Snapshot snapshot = a.map.snapshot();
        a.put("k", "2");
        assertThat(TestNode.text(new StateMap(snapshot).get("k"))).isEqualTo("1");
    }

    @Test
    void chunks_have_a_limited_size() {
        for (int k = 0; k < 100; k++) {
            a.put("key-" + k, "x".repeat(k));
        }
        List<byte[]> chunks = a.snapshot(300);
        assertThat(chunks).hasSizeGreaterThan(20).allMatch(chunk -> chunk.length <= 300);
        assertThat(a.snapshot(1)).hasSize(102);
    }

    // --- invalid data

    @Test
    void invalid_chunks_are_rejected_with_the_reason() throws InvalidStateException {
        Snapshot.Reader reader = new Snapshot.Reader();
        reader.read(bytes(a));
        assertInvalid(reader, "010300", "there is more data after the end of the snapshot");
        assertInvalid(new Snapshot.Reader(), "0105", "an item has the unknown kind 5");
        assertInvalid(
                new Snapshot.Reader(),
                "03",
                "this data has format 3, but this release supports only 1 to 2; update Rumor on this host");
    }

    private static void assertInvalid(Snapshot.Reader reader, String hex, String reason) {
        assertThatThrownBy(() -> reader.read(HexFormat.of().parseHex(hex)))
                .isInstanceOf(InvalidStateException.class)
                .hasMessage(reason);
    }

    @Test
    void random_bytes_cause_no_other_exception() {
        a.put("k", "1");
        b.put("k", "2");
        a.receiveAll(b);
        a.write(Draft.put("l", new byte[10]).with(Lifetime.until(5_000)));
        byte[] valid = bytes(a);
        Random random = new Random(1);
        int decoded = 0;
        for (int k = 0; k < 100_000; k++) {
            byte[] bytes = Arrays.copyOf(valid, random.nextInt(4) == 0 ? random.nextInt(valid.length) : valid.length);
            for (int changes = random.nextInt(4); changes > 0 && bytes.length > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                Snapshot snapshot = new Snapshot.Reader().read(bytes);
                if (snapshot != null) {
                    new StateMap(snapshot).expire(1);
                    decoded++;
                }
            } catch (InvalidStateException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
        assertThat(decoded).isBetween(10_000, 90_000);
    }
}
