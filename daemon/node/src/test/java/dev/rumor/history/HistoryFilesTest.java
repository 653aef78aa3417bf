package dev.rumor.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.apply.LocalWrites;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.WriterState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

/// Gives the history records and saved maps without a node. A restart replays nothing, so only the files count.
class HistoryFilesTest {

    private static final Origin ORIGIN = new Origin("n1", 1);
    private static final int MAX_BYTES = 256 << 10;

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final StateMap map = new StateMap();
    private final LocalWrites writes = new LocalWrites(map, new Limits(1 << 20, 1 << 30, 1 << 20));
    private long millis = System.currentTimeMillis() - 20_000_000;
    private long number;
    private KeyHistory history;

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        history = new KeyHistory(options(), map, false, loop, () -> {});
    }

    private HistoryOptions options() {
        return new HistoryOptions(Optional.of(directory), 10, MAX_BYTES, false, NOPLogger.NOP_LOGGER);
    }

    @AfterEach
    void stop() {
        onLoop(history::close);
        history.awaitEnd();
        loop.shutdown();
    }

    private void onLoop(Runnable task) {
        CompletableFuture.runAsync(task, loop).join();
    }

    private void save() {
        onLoop(() -> history.mapIsSaved(map.snapshot()));
        page("wait for the files");
    }

    private void write(List<Draft> drafts) {
        onLoop(() -> drafts.forEach(draft -> {
            millis += 1_000;
            StateRecord record = ((Preparation.Ready) writes.prepare(List.of(draft), millis)).record();
            StateRecordId id = new StateRecordId(ORIGIN, ++number);
            LoggedRecord logged = new LoggedRecord(number, millis << Run.CLOCK_COUNTER_BITS, new byte[0], "", "+ci");
            history.applying(id, logged, record);
            history.changed(map.apply(id, logged.clock(), record));
            writes.finish(record);
        }));
    }

    private void set(String key, String... values) {
        write(Stream.of(values)
                .map(each -> Draft.put(key, each.getBytes(UTF_8)))
                .toList());
    }

    private void forgetDeletions() {
        set("later", "write");
        map.setPresence(ORIGIN, WriterState.REACHABLE);
        map.removeTombstones();
        assertThat(map.removedTimestamp()).isPositive();
    }

    private <T> T query(String key, boolean isPrefix, KeyHistory.Query<T> query) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        onLoop(() -> history.query(key, isPrefix, query, answer));
        return answer.join();
    }

    private HistoryPage page(String key) {
        return query(key, false, view -> new HistoryPager(HistoryQuery.ofKey(key)).read(view, any -> true));
    }

    private List<KeyChange> changes(Revert revert) {
        var planned = query(revert.key(), revert.isPrefix(), view -> new RevertPlanner(revert, 1 << 20).plan(view));
        return planned.parts().stream().flatMap(part -> part.changes().stream()).toList();
    }

    private Revert toNow(String prefix) {
        return Revert.ofPrefix(prefix, Instant.ofEpochMilli(millis));
    }

    @Test
    void aValueFromBeforeTheHistoryCanBeRestored() {
        set("a", "1");
        Revert tooEarly = toNow("");
        set("a", "2");
        Revert revert = toNow("");
        start();
        set("a", "oops");

        RecordId current = page("a").entries().getFirst().value().id();
        assertThat(changes(revert))
                .containsExactly(KeyChange.set("a", "2".getBytes(UTF_8)).ifMatch(current));
        assertThat(page("a").begins()).isEqualTo(revert.time());
        assertThatThrownBy(() -> changes(tooEarly)).hasMessageContaining("'a' does not reach back");
    }

    @Test
    void aCrashBeforeTheCheckpointIsAGap() {
        set("a", "1", "2");
        save();
        start();
        assertThat(page("a").isComplete()).isTrue();
        set("a", "3", "4");
        set("gone", "1");
        Revert revert = toNow("g");
        write(List.of(Draft.delete("gone")));
        forgetDeletions();
        start();

        assertThat(page("a").entries()).map(HistoryEntry::followsGap).containsExactly(true, false);
        assertThat(page("gone").isComplete()).isFalse();
        assertThatThrownBy(() -> changes(revert)).hasMessageContaining("deleted keys with the prefix 'g'");
    }

    @Test
    void aDamagedFileNeverGivesAWrongValueOrASilentGap() throws IOException {
        set("a", "1", "2".repeat(600), "3");
        write(List.of(Draft.delete("a")));
        forgetDeletions();
        save();
        List<KeyValue> all =
                page("a").entries().stream().map(HistoryEntry::value).toList();
        assertThat(all).hasSize(4);
        for (Path file : List.of(directory.resolve("history"), directory.resolve("history-1"))) {
            byte[] intact = Files.readAllBytes(file);
            for (int k = 0; k < intact.length; k += 7) {
                byte[] damaged = intact.clone();
                damaged[k] ^= 0x40;
                Files.write(file, k % 2 == 0 ? damaged : Arrays.copyOf(intact, k));
                onLoop(history::close);
                start();
                HistoryPage page = page("a");
                assertThat(page.entries()).map(HistoryEntry::value).isSubsetOf(all);
                assertThat(page.isComplete() && page.entries().size() < 4).isFalse();
            }
            Files.write(file, intact);
        }
    }

    @Test
    void aFailedWriteIsRepeatedWithTheNextBatch() throws IOException {
        Files.createDirectories(directory.resolve("history-1/obstacle"));
        set("a", "1", "2");
        save();
        set("a", "3");
        save();

        assertThat(page("a").entries()).map(HistoryEntry::followsGap).containsExactly(false, false, false);
    }

    @Test
    void aFullDiskDoesNotPreventAPurge() throws IOException {
        set("a", "1", "2");
        save();
        Draft purge = Purges.draft("a", map);
        onLoop(history::close);
        write(List.of(purge));
        Purges purges = new Purges();
        purges.add(map.find(purge.key()));
        HistoryMedium full = new DiskMedium(directory) {
            @Override
            public void append(String name, ByteBuffer bytes) throws IOException {
                throw new IOException("No space left on device");
            }
        };
        HistoryStore store = new HistoryStore(full, options(), purges);
        store.open();
        store.scrub("a");

        assertThat(full.sizes()).containsOnlyKeys("history");
        assertThat(store.horizon()).isPositive();
    }

    @Test
    void onlyManyReplacedValuesPushOutTheOldOnes() throws IOException {
        set("p/deleted", "1");
        Revert revert = toNow("p/");
        write(List.of(Draft.delete("p/deleted")));
        forgetDeletions();
        write(IntStream.range(0, 40)
                .mapToObj(k -> Draft.put("busy", new byte[30_000]))
                .toList());
        write(IntStream.range(0, 5_000)
                .mapToObj(k -> Draft.put("new/" + k, new byte[100]))
                .toList());
        assertThat(changes(revert)).hasSize(1);
        assertThat(page("busy").entries()).hasSizeGreaterThan(1);

        write(IntStream.range(0, 3_000)
                .mapToObj(k -> Draft.put("new/" + k, new byte[1]))
                .toList());
        assertThatThrownBy(() -> changes(revert)).hasMessageContaining("'p/deleted' does not reach back");
        assertThat(changes(Revert.ofKey("new/2800")).getFirst().value()).hasSize(100);

        write(IntStream.range(0, 5_000).mapToObj(k -> Draft.delete("new/" + k)).toList());
        assertThatThrownBy(() -> changes(revert)).hasMessageContaining("deleted keys with the prefix 'p/'");
        Collection<Long> sizes = new DiskMedium(directory).sizes().values();
        assertThat(sizes.stream().reduce(0L, Long::sum)).isLessThan(MAX_BYTES + 1_000);
    }

    @Test
    void manyFilesInMemoryKeepTheLatestValuesOfEachKey() {
        history = new KeyHistory(HistoryOptions.inMemory(), map, false, loop, () -> {});
        byte[] filler = new byte[270_000];
        for (int k = 0; k < 110; k++) {
            set("key/" + k % 5, ("value " + k).repeat(k));
            write(List.of(Draft.put("filler/" + k, filler)));
        }
        assertThat(page("key/4").entries())
                .map(each -> each.value().text().orElseThrow())
                .hasSize(10)
                .startsWith("value 109".repeat(109))
                .endsWith("value 64".repeat(64));
    }

    @Test
    void aLogLineKeepsTextInItsField() {
        ChangeLines lines = new ChangeLines();
        StateRecordId id = new StateRecordId(ORIGIN, 1);
        Change change = new Change("k", "secret".getBytes(UTF_8), Lifetime.PERMANENT, new Writes(0, List.of()));
        lines.add(id, change, new Authorship("?a\\\" b", "1\n2"));

        assertThat(lines.take().getFirst().get())
                .isEqualTo("change: set key=\"k\" id=%s author=\"a\\\\\\\" b\" verified=false message=\"1\\n2\"", id);
    }
}
