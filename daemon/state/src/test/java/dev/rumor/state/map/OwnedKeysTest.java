package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.Writes;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnedKeysTest {

    private static final Origin OWNER = new Origin("web", 1);
    private static final String KEY = SystemKeys.ownedBy("web", "x");

    private final StateMap map = new StateMap();

    private void write(Origin writer, long timestamp, byte[] value) {
        Change change = new Change(KEY, value, Lifetime.WHILE_UP, new Writes(0, List.of()));
        map.apply(new StateRecordId(writer, timestamp), 0, new StateRecord(timestamp, List.of(change)));
    }

    @Test
    void other_members_can_neither_replace_nor_delete_the_value() {
        write(OWNER, 1, new byte[] {1});
        KeyEntry entry = map.find(KEY);

        write(new Origin("we", 1), 2, new byte[] {2});
        write(new Origin("web2", 1), 3, null);
        KeyEntry copied = entry.rename(id -> new StateRecordId(new Origin("x", 1), 9));
        map.write(List.of(copied));

        assertThat(map.find(KEY)).isSameAs(entry);
        assertThat(new StateMap().write(List.of(copied))).isEmpty();
    }

    @Test
    void the_value_stays_during_an_absence_and_ends_with_the_membership() {
        write(OWNER, 1, new byte[] {1});

        map.setPresence(OWNER, WriterState.UNREACHABLE);
        assertThat(map.listSystem(SystemKeys.OWNED)).hasSize(1);
        map.setPresence(OWNER, WriterState.REMOVED);
        assertThat(map.listSystem(SystemKeys.OWNED)).isEmpty();
    }
}
