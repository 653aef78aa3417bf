package dev.rumor.simulation.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.state.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DiskCopyTest {

    private final SimulatedDisk disk = new SimulatedDisk(true);
    private final SimulatedKeyStore store = disk.keyStore();

    @ParameterizedTest
    @EnumSource
    void aCopyHasTheRowsOfItsMoment(Table table) {
        for (byte k = 1; k <= 4; k++) {
            disk.prepare(new Effect.OpenOrigin(new Origin("a", k)));
            store.clear(table);
            store.put(table, "k" + k, new byte[] {k});
            store.commit();
        }
        SimulatedDisk half = disk.copy(0.5, false);

        assertThat(half.origin()).isEqualTo(new Origin("a", 2));
        assertThat(rows(half, table)).containsExactly("k2=2");
        assertThat(rows(half.copy(0.5, false), table)).containsExactly("k1=1");
        assertThat(rows(disk.copy(1, true), table)).containsExactly("k4=4");
        assertThat(disk.copy(0, false).keyStore().isEmpty()).isTrue();
    }

    @Test
    void aCopyHasOnlyCommittedRows() {
        store.put(Table.ENTRIES, "refused", new byte[] {1});
        store.refuseCommitsWhile(() -> true);
        assertThatThrownBy(store::commit).isInstanceOf(StoreException.class);
        store.rollback();
        store.refuseCommitsWhile(() -> false);
        store.put(Table.ENTRIES, "committed", new byte[] {2});
        store.commit();
        store.put(Table.ENTRIES, "later", new byte[] {3});
        SimulatedDisk copy = disk.copy(1, false);
        store.commit();

        assertThat(rows(copy, Table.ENTRIES)).containsExactly("committed=2");
    }

    private static List<String> rows(SimulatedDisk of, Table table) {
        List<String> rows = new ArrayList<>();
        of.keyStore().scan(table, "", (key, value) -> rows.add(key + "=" + value[0]));
        return rows;
    }
}
