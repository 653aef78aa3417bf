package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.deletions.Horizon;
import dev.rumor.state.deletions.StoredDeletions;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.store.RowStore;
import dev.rumor.storage.keys.SqliteRowStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// A host brings writes that are older than the deletions of its cluster.
class DeletedKeysTest {

    private final TestNodes nodes = new TestNodes();
    private final Logger logger = (Logger) LoggerFactory.getLogger("rumor.deleter");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @TempDir
    private Path directory;

    /// The host writes more keys than the log accepts ordinary warnings in a minute.
    @BeforeEach
    void writeWithoutContact() throws IOException {
        try (Rumor away = start("away")) {
            away.write(
                            IntStream.range(0, 150)
                                    .mapToObj(k -> KeyChange.set("key/" + k, "stale".getBytes(UTF_8)))
                                    .toList(),
                            Wait.local())
                    .join();
        }
        start("deleter").close();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
        logger.setAdditive(false);
    }

    @AfterEach
    void stop() {
        nodes.close();
        logger.detachAppender(log);
    }

    private Rumor start(String name, Rumor... seed) throws IOException {
        Map<String, String> settings = new HashMap<>(
                Map.of("ephemeral", "false", "data-dir", directory.resolve(name).toString()));
        Stream.of(seed).forEach(each -> settings.put("seeds", TestNodes.address(each)));
        return nodes.start(name, settings).ready().join();
    }

    private String run(Object... words) {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        String[] arguments = Stream.of(words).map(String::valueOf).toArray(String[]::new);
        int code = RumorCommand.commandLine(
                        Stdio.of(InputStream.nullInputStream(), terminal, terminal), Map.of(), arguments)
                .execute(arguments);
        assertThat(code).as(terminal.toString(UTF_8)).isZero();
        return terminal.toString(UTF_8);
    }

    private void restoreCopyOf(Rumor node) {
        Path file = directory.resolve("backup");
        run("backup", file, "--timeout=2m", "--node", node.address());
        run("restore", file, "--name=restored", "--data-dir", directory.resolve("restored"));
    }

    private static long now() {
        return System.currentTimeMillis() << Run.CLOCK_COUNTER_BITS;
    }

    private static Deletions deletionsOf(int keys) {
        WriteVersion version = new WriteVersion(now(), new StateRecordId(new Origin("former", 1), 1));
        return Deletions.NONE.withTombstones(IntStream.range(0, keys)
                .mapToObj(k -> new KeyEntry(
                        "key/" + k, version, 0, null, Lifetime.PERMANENT, false, Writes.NONE, Attributes.NONE))
                .toList());
    }

    private void store(Deletions deletions) {
        try (RowStore rows = new SqliteRowStore(directory.resolve("deleter"))) {
            new StoredDeletions(rows).write(deletions, deletions.buckets().keySet(), 0);
            rows.commit();
        }
    }

    private Deletions stored(String name) {
        try (RowStore rows = new SqliteRowStore(directory.resolve(name))) {
            StoredMap.Loaded loaded = new StoredMap(rows).load(_ -> Long.MAX_VALUE);
            assertThat(loaded.isComplete()).isTrue();
            return loaded.map().deletions();
        }
    }

    private static List<String> findings(Rumor node) {
        return node.doctor().findings().stream()
                .filter(each -> each.kind().equals("late_write"))
                .map(each -> each.member() + ": " + each.message())
                .toList();
    }

    private List<String> lateLines() {
        return log.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.contains("late write"))
                .toList();
    }

    private static boolean isMarked(Rumor node) {
        return node.readHistory(HistoryQuery.ofKey("key/7"))
                .join()
                .entries()
                .getFirst()
                .value()
                .attributes()
                .isLate();
    }

    @Test
    void theLogTheHistoryAndTheDoctorShowWritesBeforeTheHorizon() throws IOException {
        store(Deletions.NONE.with(Horizon.at(now())));
        List<String> expected = List.of("deleter: 150 late writes may have restored deleted keys");
        try (Rumor deleter = start("deleter");
                Rumor away = start("away", deleter)) {
            await().until(() -> lateLines().size() == 150);
            assertThat(lateLines().getFirst()).contains("key=\"key/0\" id=away~");
            await().untilAsserted(() -> assertThat(findings(away)).isEqualTo(expected));
            assertThat(isMarked(start("new", deleter))).isFalse();
        }

        Rumor restarted = start("deleter");
        await().untilAsserted(() -> assertThat(findings(restarted)).isEqualTo(expected));
        String node = "--node=" + restarted.address();
        assertThat(run("history", "key/7", "--timeout=2m", node)).contains("(may have restored a deleted key)");
        assertThat(run("history", "key/7", "--timeout=2m", node, "--diff")).contains("may have restored");
        assertThat(run("history", "key/7", "--timeout=2m", node, "--json")).contains("\"late\":true");
        restoreCopyOf(restarted);
        assertThat(isMarked(start("restored"))).isTrue();
        assertThat(lateLines()).hasSize(150);
    }

    @Test
    void aNodeThatCopiesItsLostKeysMarksNone() throws IOException {
        Rumor away = start("away");
        try (Rumor deleter = start("deleter", away)) {
            await().until(() -> deleter.list("").size() == 150 && TestNodes.seesCompleteCluster(deleter, 2));
        }
        store(Deletions.NONE.with(Horizon.at(now())));
        loseRow(RowStore.Table.ENTRIES, "key/7");

        Rumor deleter = start("deleter", away);
        assertThat(deleter.get("key/7")).isPresent();
        assertThat(isMarked(deleter)).isFalse();
        assertThat(findings(deleter)).isEmpty();
    }

    private void loseRow(RowStore.Table table, String key) {
        try (RowStore rows = new SqliteRowStore(directory.resolve("deleter"))) {
            rows.put(table, key, null);
            rows.commit();
        }
    }

    @Test
    void aRestoredNodeHasTheDeletionsAndTheHorizon() throws IOException {
        Deletions deletions = deletionsOf(40_000).with(new Horizon(5, 9)); // more than one part of a backup
        store(deletions);
        restoreCopyOf(start("deleter"));
        start("restored").close();

        assertThat(stored("restored").differencesFrom(deletions)).isEmpty();
        assertThat(stored("restored").horizon()).isEqualTo(deletions.horizon());
    }

    @Test
    void aWatcherGetsAConflictWithARememberedDeletion() throws IOException {
        store(deletionsOf(1));
        Rumor deleter = start("deleter");
        try (RumorClient client = RumorClient.connect(deleter.address(), Duration.ofMinutes(2))) {
            KeyWatch watch = client.watch("key/", "");
            watch.next();
            start("away", deleter);
            KeyEvent event = watch.next();
            while (!(event instanceof KeyEvent.Conflict conflict)) {
                event = watch.next();
            }
            assertThat(conflict.lost().key()).isEqualTo("key/0");
            assertThat(conflict.winner().isDeleted()).isTrue();
            assertThat(RecordId.parse(conflict.winner().id().toString()).node()).isEqualTo("unknown");
        }
        assertThat(deleter.get("key/0")).isEmpty();
        assertThat(lateLines()).isEmpty();
    }

    @Test
    void aRestartAndAnAcceptedLossKeepTheIntactDeletions() throws IOException {
        Deletions deletions = deletionsOf(100);
        store(deletions);
        start("deleter").close();
        start("deleter").close();
        assertThat(stored("deleter").differencesFrom(deletions)).isEmpty();
        assertThat(stored("deleter").horizon()).isEqualTo(Horizon.NONE);

        int lost = deletions.buckets().firstKey();
        loseRow(RowStore.Table.NOTES, "deletions/" + lost);
        run("data", "accept-loss", "--yes", "--data-dir", directory.resolve("deleter"));
        start("deleter").close();
        assertThat(stored("deleter").differencesFrom(deletions)).containsExactly(lost);
    }
}
