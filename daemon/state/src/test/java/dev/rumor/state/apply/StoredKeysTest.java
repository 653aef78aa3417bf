package dev.rumor.state.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.history.HistoryRecorder;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.KeyTimeline;
import dev.rumor.state.history.Revision;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.state.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoredKeysTest {

    private static final Origin WRITER = new Origin("writer", 1);

    private final List<String> written = new ArrayList<>();
    private boolean isFull;

    private final RowStore store = new MemoryRowStore() {
        @Override
        public void put(Table table, String key, byte[] value) {
            written.add((table + " " + key).strip());
            super.put(table, key, value);
        }

        @Override
        public void commit() {
            if (isFull) {
                throw new StoreException("the disk is full", false);
            }
            super.commit();
        }
    };

    private StoredKeys keys;
    private StateMap map;
    private HistoryRecorder history;
    private long clock;

    @BeforeEach
    void create() {
        StoredKeys.create(store, new byte[0], 0);
        store.commit();
        start();
    }

    private StoredKeys.Saved start() {
        keys = new StoredKeys(store, true, TestReplicaHost.HISTORY, any -> {});
        StoredKeys.Saved saved = keys.load(_ -> Long.MAX_VALUE);
        map = new StateMap(saved.map().map());
        history = new HistoryRecorder(map, 10, () -> 1);
        return saved;
    }

    private void write(Origin origin, String key, String value) {
        Writes seen =
                map.find(key) == null ? new Writes(0, List.of()) : map.find(key).writes();
        StateRecord record =
                new StateRecord(++clock, List.of(new Change(key, value.getBytes(UTF_8), Lifetime.PERMANENT, seen)));
        StateRecordId id = new StateRecordId(origin, map.applied(origin) + 1);
        history.applying(id, new LoggedRecord(id.number(), clock, new byte[0]), record);
        history.changed(map.apply(id, clock, record), true);
    }

    private boolean commit(int rollouts, boolean isFinal) {
        Commit.Notes notes = new Commit.Notes(new byte[0], new byte[rollouts], isFinal);
        return keys.commit(new Commit(history.take(), map.takeUnsavedKeys(), notes))
                .isDurable();
    }

    private void commit() {
        assertThat(commit(0, false)).isTrue();
    }

    @Test
    void a_commit_writes_only_the_changed_rows_and_the_summaries() {
        IntStream.range(0, 1_000).forEach(k -> write(new Origin("n", k % 20), "k" + k, "1"));
        commit();
        start();
        written.clear();
        write(WRITER, "k7", "2");
        write(WRITER, "k7", "3");
        commit();

        assertThat(written)
                .containsExactlyInAnyOrder("ENTRIES k7", "HISTORY k7", "ORIGINS " + WRITER, "ENTRIES", "HISTORY");
    }

    @Test
    void a_missing_row_or_one_of_an_earlier_commit_makes_the_map_incomplete() {
        for (Table table : List.of(Table.ENTRIES, Table.ORIGINS)) {
            for (boolean isMissing : List.of(false, true)) {
                String key = table == Table.ENTRIES ? "k" : WRITER.toString();
                write(WRITER, "k", "1");
                commit();
                byte[] earlier = store.get(table, key);
                write(WRITER, "k", "2");
                commit();
                assertThat(start().map().isComplete()).isTrue();
                store.put(table, key, isMissing ? null : earlier);
                store.commit();

                assertThat(start().map().isComplete()).isFalse();
                assertThat(map.versionVector()).isEmpty();
            }
        }
    }

    // --- the steps in rollouts

    @Test
    void notes_are_final_only_at_the_first_start_after_a_stop() {
        commit(1, false);
        assertThat(start().notes().areFinal()).isFalse();
        commit(2, true);

        assertThat(start().notes()).matches(notes -> notes.areFinal() && notes.rollouts().length == 2);
        assertThat(start().notes()).matches(notes -> !notes.areFinal() && notes.rollouts().length == 2);
    }

    @Test
    void a_failed_last_commit_leaves_notes_that_are_not_final() {
        commit(1, false);
        isFull = true;
        assertThat(commit(2, true)).isFalse();

        assertThat(start().notes()).matches(notes -> !notes.areFinal() && notes.rollouts().length == 1);
    }

    @Test
    void a_final_mark_that_cannot_be_removed_prevents_the_start() {
        commit(1, true);
        isFull = true;

        assertThatThrownBy(this::start).hasMessage("the disk is full");
    }

    // --- queries

    private static List<String> read(HistoryView view) {
        List<String> all = new ArrayList<>();
        for (KeyTimeline key = view.next(); key != null; key = view.next()) {
            all.add(describe(key));
        }
        return all;
    }

    private static String describe(KeyTimeline key) {
        return key.key() + " "
                + String.join(
                        "",
                        key.all().stream()
                                .map(each -> new String(each.value().read(), UTF_8))
                                .toList());
    }

    @Test
    void a_query_sees_each_key_once_and_whole_although_commits_run_between_its_pages() {
        IntStream.range(1_000, 4_000).forEach(k -> write(WRITER, "k" + k, "0"));
        commit();
        int[] rounds = {0};
        Runnable pause = () -> {
            rounds[0]++;
            IntStream.range(100, 400).forEach(k -> write(WRITER, "k" + k * 10, "" + rounds[0]));
            isFull = rounds[0] == 2;
            commit(0, false);
        };
        List<String> seen = keys.query(history.select("k", true), "k", true, pause, StoredKeysTest::read);

        assertThat(rounds[0]).isGreaterThan(2);
        assertThat(seen)
                .map(each -> each.substring(0, 5))
                .hasSize(3_000)
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(seen).allMatch(each -> each.matches("k...[1-9] 0|k...0 0(1(2(34?)?)?)?"));
        assertThat(seen).contains("k1000 0").anyMatch(each -> each.endsWith(" 012"));
    }

    @Test
    void a_query_begins_again_if_a_commit_has_dropped_a_value_that_it_reads() {
        write(WRITER, "a", "x".repeat(1_000));
        write(WRITER, "a", "y");
        IntStream.range(0, 1_500).forEach(k -> write(WRITER, "k" + k, "0"));
        commit();
        Runnable pause = () -> {
            IntStream.range(0, 10).forEach(k -> write(WRITER, "a", "" + k));
            commit();
        };
        String seen = keys.query(history.select("", true), "", true, pause, view -> {
            KeyTimeline first = view.next();
            read(view);
            return describe(first);
        });

        assertThat(seen).isEqualTo("a 0123456789");
    }

    @Test
    void a_large_history_shrinks_over_several_commits_and_keeps_their_revisions() {
        Commit.Notes notes = new Commit.Notes(new byte[0], new byte[0], false);
        history = new HistoryRecorder(map, 10, () -> 1_000_000);
        IntStream.range(0, 40_000).forEach(k -> write(WRITER, "k" + k, "1"));
        assertThat(keys.commit(new Commit(history.take(), map.takeUnsavedKeys(), notes))
                        .isShrinking())
                .isTrue();

        clock = 1_000_000L << Run.CLOCK_COUNTER_BITS;
        write(WRITER, "z", "earlier");
        write(WRITER, "z", "current");
        assertThat(keys.commit(new Commit(history.take(), map.takeUnsavedKeys(), notes))
                        .isShrinking())
                .isFalse();
        assertThat(store.get(RowStore.Table.HISTORY, "k9999")).isNull();
        Optional<Revision> previous = keys.query(
                history.select("z", false),
                "z",
                false,
                () -> {},
                view -> view.next().previous());
        assertThat(previous)
                .hasValueSatisfying(write ->
                        assertThat(write.value().read()).asString(UTF_8).isEqualTo("earlier"));
    }
}
