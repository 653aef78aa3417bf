package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.Writes;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ManyWritersTest {

    private static final List<Origin> MEMBERS =
            IntStream.range(0, 5_000).mapToObj(k -> new Origin("m" + k, k)).toList();

    private final StateMap map = new StateMap();
    private long last;

    private void writeWhileUp(Origin writer, String key) {
        Change change = new Change(key, new byte[1], Lifetime.WHILE_UP, new Writes(++last, List.of()));
        map.apply(new StateRecordId(writer, last), 0, new StateRecord(last, List.of(change)));
    }

    @Test
    void aChangedServiceOrKeyChangesOnlyAFewPartsOfACursor() {
        MEMBERS.forEach(each -> writeWhileUp(each, SystemKeys.ownedBy(each.name(), "web")));
        Origin writer = MEMBERS.get(7);
        writeWhileUp(writer, "key");
        WatchPosition before = map.snapshot().position(Set.of());
        writeWhileUp(MEMBERS.get(8), SystemKeys.ownedBy("m8", "web"));
        writeWhileUp(writer, "key");

        assertThat(before.cursor()).as("the origins and three marks").hasSize(MEMBERS.size() + 3);
        assertThat(map.snapshot().position(Set.of()).differenceFrom(before)).hasValueSatisfying(difference -> {
            assertThat(difference.removed()).hasSize(2);
            assertThat(difference.changed()).hasSize(4).containsKeys(writer, MEMBERS.get(8));
        });
    }
}
