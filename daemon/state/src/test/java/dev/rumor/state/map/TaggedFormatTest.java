package dev.rumor.state.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.TestNode;
import dev.rumor.state.apply.LocalWrites;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.sync.MapSync;
import dev.rumor.state.sync.SyncMessage;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TaggedFormatTest {

    private static final StateRecordId ID = new StateRecordId(new Origin("a", 1), 1);
    private static final Writes NOTHING = new Writes(0, List.of());
    private static final Attributes.Author AUTHOR = new Attributes.Author("ops", true);
    private static final Attributes OF_RECORD =
            Attributes.NONE.withMessage("why").withAuthor(AUTHOR);

    private static final StateRecord RECORD = new StateRecord(
            5,
            List.of(
                    new Change(SystemKeys.of("s"), "x".getBytes(UTF_8), Lifetime.PERMANENT, NOTHING),
                    new Change("k", "v".getBytes(UTF_8), Lifetime.PERMANENT, NOTHING, Attributes.NONE.withFlags(-2))),
            OF_RECORD);

    /// Other releases must be able to read these bytes.
    private static final String RECORD_BYTES = "02" + "05" + "02"
            + "020173" + "0278" + "00" + "0000" + "00"
            + "016b" + "0276" + "00" + "0000" + "0a" + "0808feffffffffffffff"
            + "0a" + "02036f7073" + "0603776879";

    private static StateMap apply(byte[] record) throws InvalidStateException {
        StateMap map = new StateMap();
        map.apply(ID, 0, StateRecord.decode(record));
        return map;
    }

    private static StateMap copy(StateMap source) throws InvalidStateException {
        StateMap map = new StateMap();
        MapSync sync = new MapSync(map, 1, false);
        for (SyncMessage.Request next = sync.start(SyncMessage.ProgressMode.ALWAYS); next != null; ) {
            SyncMessage answer = SyncMessage.decode(MapSync.answer(next, source).encode());
            next = (SyncMessage.Request) sync.received((SyncMessage.Answer) answer, new ArrayList<>());
        }
        return map;
    }

    @Test
    void the_format_does_not_change() throws InvalidStateException {
        assertThat(HexFormat.of().formatHex(RECORD.encode())).isEqualTo(RECORD_BYTES);
    }

    @Test
    void attributes_and_system_keys_survive_a_restart_and_a_copy() throws InvalidStateException {
        StateMap map = copy(TestNode.restart(apply(RECORD.encode())));
        Attributes attributes = map.get("k").attributes();
        assertThat(attributes.author()).contains(AUTHOR);
        assertThat(attributes.message()).isEqualTo("why");
        assertThat(attributes.flags()).isEqualTo(-2);
        assertThat(map.listSystem("")).extracting(KeyEntry::attributes).containsExactly(OF_RECORD);
    }

    @Test
    void a_field_of_a_later_release_is_kept() throws InvalidStateException {
        String unknownField = "6402abcd";
        StateMap map = apply(HexFormat.of().parseHex("020501" + "016b0276000000" + "04" + unknownField + "00"));
        assertThat(HexFormat.of()
                        .formatHex(copy(TestNode.restart(map))
                                .get("k")
                                .attributes()
                                .bytes()))
                .isEqualTo(unknownField);
    }

    @Test
    void clients_do_not_see_system_keys() throws InvalidStateException {
        StateMap map = apply(RECORD.encode());
        assertThat(map.stream("").toList()).extracting(KeyEntry::key).containsExactly("k");
        assertThat(map.stream("")).extracting(KeyEntry::key).containsExactly("k");
        assertThat(map.snapshot().changesSince(new TreeMap<>(), ""))
                .extracting(KeyEntry::key)
                .containsExactly("k");
        assertThat(map.stream(SystemKeys.of("")).toList()).isEmpty();
        assertThat(map.get(SystemKeys.of("s"))).isNull();
    }

    @Test
    void only_new_content_needs_the_tagged_format() {
        LocalWrites writes = new LocalWrites(new StateMap(), TestNode.LIMITS);
        Draft plain = Draft.put("k", new byte[1]);
        List<Preparation> prepared = List.of(
                writes.prepare(List.of(plain), Attributes.NONE, 1),
                writes.prepare(List.of(plain), OF_RECORD, 1),
                writes.prepare(List.of(plain.with(Attributes.NONE.withFlags(1))), Attributes.NONE, 1),
                writes.prepare(List.of(Draft.delete(SystemKeys.of("s"))), Attributes.NONE, 1));
        assertThat(prepared)
                .extracting(each -> ((Preparation.Ready) each).record().encode()[0])
                .containsExactly((byte) 1, (byte) 2, (byte) 2, (byte) 2);
    }

    @Test
    void attributes_that_no_node_could_decode_are_rejected() {
        LocalWrites writes = new LocalWrites(new StateMap(), TestNode.LIMITS);
        assertThat(writes.prepare(List.of(Draft.delete("k")), Attributes.NONE.withMessage("x".repeat(4_094)), 1))
                .isEqualTo(new Preparation.Rejected(
                        Preparation.Rejected.Kind.TOO_LARGE,
                        "the author, the message and the other attributes have 4097 bytes, the limit is 4096"));
    }

    @Test
    void every_record_that_can_be_decoded_can_be_saved_and_loaded() throws InvalidStateException {
        Random random = new Random(1);
        int decoded = 0;
        for (int k = 0; k < 20_000; k++) {
            byte[] bytes = RECORD.encode();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            StateMap map;
            try {
                map = apply(bytes);
            } catch (InvalidStateException refused) {
                continue;
            }
            assertThat(TestNode.restart(map).entries().hash())
                    .isEqualTo(map.entries().hash());
            decoded++;
        }
        assertThat(decoded).isBetween(1_000, 19_000);
    }
}
