package dev.rumor.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.map.ExpiryTime;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.storage.log.FaultyDisk;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StateFileTest {

    // The items of chunks as releases 0.2 and 0.3 have written them. Never change these bytes.
    private static final String POSITIONAL_ORIGIN = "01" + "0161" + "01" + "c1843d" + "81808092f401" + "00";
    private static final String POSITIONAL_ENTRIES =
            "02" + "016b" + "80808092f401" + "016101c0843d" + "c0843d" + "0231" + "00"
                    + "000180808092f401016101c0843d"
                    + "02" + "016c" + "81808092f401" + "016101c1843d" + "c0843d" + "00" + "00"
                    + "000181808092f401016101c1843d";
    private static final String POSITIONAL = "01" + POSITIONAL_ORIGIN + POSITIONAL_ENTRIES + "03" + "00";

    private static final String TAGGED_ORIGIN = "01" + "016101" + "010500" + "00";
    private static final String TAGGED_ENTRIES =
            "02" + "020173" + "0501610101" + "00" + "0278" + "00" + "00010501610101" + "0a02036f70730603776879"
                    + "02" + "016b" + "0501610101" + "00" + "0276" + "00" + "00010501610101"
                    + "1402036f70730603776879" + "0808feffffffffffffff";
    private static final String TAGGED = "02" + TAGGED_ORIGIN + TAGGED_ENTRIES + "03" + "00" + "00";

    private static byte[] file(String chunk) {
        return OldStateFile.chunk(HexFormat.of().parseHex(chunk));
    }

    private static StoredMap read(byte[] file) throws IOException, InvalidStateException {
        FaultyDisk disk = new FaultyDisk();
        disk.replace(StateFile.NAME, file);
        StoredMap map = new StoredMap(new MemoryRowStore());
        map.finish(new StateFile(disk.open(StateFile.NAME)).read(map::add));
        return map;
    }

    private static StateMap load(StoredMap map) {
        return new StateMap(map.load(_ -> Long.MAX_VALUE).map());
    }

    @Test
    void bothFormatsAreRead() throws Exception {
        StateMap map = load(read(file(POSITIONAL)));
        assertThat(map.get("k").value()).asString().isEqualTo("1");
        assertThat(map.find("l").isTombstone()).isTrue();
        assertThat(map.versionVector().values()).containsExactly(1_000_001L);
        assertThat(load(read(file(TAGGED))).get("k").attributes().message()).isEqualTo("why");
    }

    /// Releases 0.4 to 0.7 wrote the origins after the entries.
    @Test
    void theItemsCanHaveAnyOrder() throws Exception {
        StateMap usual = load(read(file(POSITIONAL)));
        StateMap reordered = load(read(file("01" + POSITIONAL_ENTRIES + POSITIONAL_ORIGIN + "03" + "00")));

        assertThat(reordered.entries().hash()).isEqualTo(usual.entries().hash());
        assertThat(reordered.versionVector()).isEqualTo(usual.versionVector());
    }

    @Test
    void invalidChunksAreRejectedWithTheReason() {
        assertInvalid(file("0105"), "kind of an item");
        assertInvalid(file("0100"), "an item has the kind 0");
        assertInvalid(file("01030000"), "there is more data after the end");
        assertInvalid(
                file("03"), "this data has format 3, but this release supports only 1 to 2; update Rumor on this host");
    }

    private static void assertInvalid(byte[] file, String reason) {
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(InvalidStateException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void eachCutAndEachFlippedBitIsFound() {
        byte[] intact = file(TAGGED);
        for (int k = 0; k < intact.length; k++) {
            assertInvalid(Arrays.copyOf(intact, k), "the file ends at byte " + k);
            byte[] damaged = intact.clone();
            damaged[k] ^= (byte) (1 << k % 8);
            assertInvalid(damaged, " byte ");
        }
    }

    /// The checksum is valid, so these bytes reach the decoder.
    @Test
    void randomBytesCauseNoOtherException() throws IOException {
        Random random = new Random(1);
        int decoded = 0;
        for (int k = 0; k < 30_000; k++) {
            byte[] valid = HexFormat.of().parseHex(k % 2 == 0 ? POSITIONAL : TAGGED);
            byte[] bytes = Arrays.copyOf(valid, random.nextInt(4) == 0 ? random.nextInt(valid.length) : valid.length);
            for (int changes = random.nextInt(4); changes > 0 && bytes.length > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                load(read(OldStateFile.chunk(bytes))).expire(ExpiryTime.confirmed(1));
                decoded++;
            } catch (InvalidStateException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
        assertThat(decoded).isBetween(3_000, 27_000);
    }
}
