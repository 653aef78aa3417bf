package dev.rumor.keys.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.NodeException;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class OldSnapshotsTest {

    private static final int VALUE_BYTES = 10_000;

    private final StateMap map = new StateMap();
    private final OldSnapshots snapshots = new OldSnapshots();
    private long last;

    /// Writes the first keys.
    private void write(int count) {
        for (int k = 0; k < count; k++) {
            last++;
            Change change = new Change("k" + k, new byte[VALUE_BYTES], Lifetime.PERMANENT, new Writes(last, List.of()));
            StateRecordId id = new StateRecordId(new Origin("n1", 1), last);
            snapshots.changed(
                    map.apply(id, 0, new StateRecord(last, List.of(change))),
                    map.entries().cost());
        }
    }

    private Iterator<?> read() {
        return snapshots.limit(map.stream("").iterator());
    }

    @Test
    void oneSlowReaderKeepsAMapOfHalfTheLimit() {
        snapshots.start(0, 22 * VALUE_BYTES);
        write(10);
        Iterator<?> reader = read();
        for (int round = 0; round < 5; round++) {
            write(10);
        }
        assertThat(reader).toIterable().hasSize(10);
    }

    @Test
    void theOldestReaderLosesItsSnapshotAtTheLimit() {
        snapshots.start(0, 22 * VALUE_BYTES);
        write(10);
        Iterator<?> oldest = read();
        write(10);
        Iterator<?> newest = read();
        write(10);
        assertThatThrownBy(oldest::hasNext).isInstanceOf(NodeException.class).hasMessageContaining("try again");
        assertThat(newest).toIterable().hasSize(10);
    }
}
