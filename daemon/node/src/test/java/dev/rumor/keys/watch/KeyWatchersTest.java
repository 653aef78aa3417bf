package dev.rumor.keys.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.KeyBatch;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.CursorCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The thread of the test has the role of the event loop.
class KeyWatchersTest {

    private static final Origin ORIGIN = new Origin("n1", 1);

    private final StateMap map = new StateMap();
    private final KeyWatchers watchers = new KeyWatchers(map.snapshot(), new CursorCodec("default"));
    private long last;

    /// @param value null to delete the key
    private void write(String key, String value) {
        last++;
        Change change = new Change(
                key, value == null ? null : value.getBytes(UTF_8), Lifetime.PERMANENT, new Writes(last, List.of()));
        var events = map.apply(new StateRecordId(ORIGIN, last), 0, new StateRecord(last, List.of(change)));
        watchers.publish(map.snapshot(), watchers.shown().staged(), events);
    }

    /// Applies the batches of a watcher to a copy of its keys.
    private final class Client {
        private final Map<String, String> values = new TreeMap<>();
        private final KeyWatcher watcher;
        private final String prefix;

        Client(String prefix) {
            this.prefix = prefix;
            watcher = watchers.create(List.of(prefix), null, true, false);
            watcher.start(() -> {});
        }

        KeyBatch receive() {
            CompletableFuture<KeyBatch> next = new CompletableFuture<>();
            watcher.next(next::complete);
            for (KeyEvent event : next.join().events()) {
                if (event instanceof KeyEvent.Changed(var value)) {
                    values.compute(
                            value.key(),
                            (key, old) ->
                                    value.isDeleted() ? null : value.text().orElseThrow());
                } else if (event instanceof KeyEvent.Reset) {
                    values.clear();
                }
            }
            return next.join();
        }

        void assertCatchesUp() {
            write(prefix + "end", "" + last);
            String end = "" + (last - 1);
            KeyBatch batch;
            do {
                batch = receive();
            } while (!end.equals(values.get(prefix + "end")) || !(batch.events().getLast() instanceof KeyEvent.Live));
            Map<String, String> expected = new TreeMap<>();
            map.stream(prefix).toList().forEach(entry -> expected.put(entry.key(), new String(entry.value(), UTF_8)));
            assertThat(values).isEqualTo(expected);
        }
    }

    @Test
    void aCursorWithItsSuffixesIsTheCursorOfTheMap() throws MalformedException {
        CursorCodec codec = new CursorCodec("default");
        Random random = new Random(1);
        IntStream.range(0, 500).forEach(k -> map.skip(new Origin("m" + k, k), ++last));
        write("a", "first");
        Client client = new Client("a");
        client.watcher.useSuffixes();
        CursorTracker tracker = new CursorTracker("");
        String appended = "";
        int suffixes = 0;
        for (int round = 0; round < 200; round++) {
            String text = ((KeyEvent.Live) client.receive().events().getLast()).cursor();
            tracker.update(text);
            appended = CursorTracker.isSuffix(text) ? appended + text : text;
            suffixes += CursorTracker.isSuffix(text) ? 1 : 0;
            assertThat(codec.decode(appended)).isEqualTo(map.snapshot().cursor());
            assertThat(codec.decode(tracker.cursor())).isEqualTo(map.snapshot().cursor());
            assertThat(appended).hasSizeLessThanOrEqualTo(2 * tracker.cursor().length());

            random.ints(random.nextInt(12), 0, 550).forEach(k -> map.skip(new Origin("m" + k, k), ++last));
            write("a", "" + round);
        }
        assertThat(suffixes).isGreaterThan(180);
    }

    @Test
    void aSuspendedWatcherNeverSeesThePartialMap() {
        write("a", "1");
        Client client = new Client("");
        client.assertCatchesUp();
        watchers.setSuspended(true, new StateMap().snapshot());
        CompletableFuture<KeyBatch> next = new CompletableFuture<>();
        client.watcher.next(next::complete);
        awaitExecutor();
        assertThat(next).isNotDone();

        watchers.setSuspended(false, map.snapshot());
        assertThat(next.join().events())
                .hasExactlyElementsOfTypes(
                        KeyEvent.Reset.class, KeyEvent.Changed.class, KeyEvent.Changed.class, KeyEvent.Live.class);
    }

    /// A task can add further ones.
    private void awaitExecutor() {
        for (int k = 0; k < 4; k++) {
            CompletableFuture<Void> reached = new CompletableFuture<>();
            watchers.execute(() -> reached.complete(null));
            reached.join();
        }
    }

    @Test
    void aWatcherThatHasLostItsSnapshotStartsAgain() {
        write("a", "1");
        watchers.oldSnapshots().start(1_000, 1_000);
        Client client = new Client("");
        awaitExecutor();
        watchers.oldSnapshots().changed(List.of(new StateEvent.Changed(map.get("a"), map.get("a"))), 1_000);
        assertThat(client.receive().events()).first().isEqualTo(new KeyEvent.Reset());
        client.assertCatchesUp();
    }

    @Test
    void watchersThatStartDuringWritesEndWithTheValuesOfTheirPrefix() {
        Random random = new Random(1);
        List<String> prefixes = List.of("", "a", "a/", "a/1", "b/");
        List<Client> clients = new ArrayList<>();
        for (int k = 0; k < 5_000; k++) {
            write("abc".charAt(random.nextInt(3)) + "/" + random.nextInt(30), random.nextInt(4) == 0 ? null : "v" + k);
            if (k % 100 == 0) {
                clients.add(new Client(prefixes.get(random.nextInt(prefixes.size()))));
            }
        }
        clients.forEach(Client::assertCatchesUp);
    }

    @Test
    void aSlowWatcherCatchesUpAfterMoreChangesThanItRemembers() {
        write("deleted", "v");
        Client client = new Client("");
        client.receive();
        write("deleted", null);
        for (int k = 0; k < 25_000; k++) {
            write("k" + k, "v");
        }
        client.assertCatchesUp();
    }

    @Test
    void aResetOfTheMapReplacesTheValuesOfAWatcher() {
        write("kept", "v");
        Client client = new Client("");
        client.receive();
        client.values.put("stale", "v");
        watchers.publish(map.snapshot(), watchers.shown().staged(), List.of(new StateEvent.Reset()));
        assertThat(client.receive().events()).hasSize(3).first().isEqualTo(new KeyEvent.Reset());
        assertThat(client.values).containsOnlyKeys("kept");
        client.assertCatchesUp();
    }

    @Test
    void aWatcherGetsNoSystemKeys() {
        write(SystemKeys.of("before"), "v");
        Client client = new Client("");
        client.receive();
        write(SystemKeys.of("after"), "v");
        client.assertCatchesUp();
        assertThat(client.values).containsOnlyKeys("end");
    }

    @Test
    void watchersEndWhenTheNodeStops() {
        Client before = new Client("");
        before.receive();
        watchers.close();
        assertThat(List.of(before.receive(), new Client("").receive())).containsOnly(new KeyBatch(List.of(), true));
    }

    /// Runs on the executor, after the tasks that are waiting.
    private <T> T onExecutor(Supplier<T> query) {
        return CompletableFuture.supplyAsync(query, watchers::execute).join();
    }

    @Test
    void manySlowWatchersShareAMemoryLimitAndStillCatchUp() {
        int keys = 5_000;
        List<Client> clients = Stream.generate(() -> new Client(""))
                .limit(2 * KeyWatchers.MAX_REMEMBERED / keys)
                .toList();
        clients.forEach(Client::receive);
        for (int k = 0; k < keys; k++) {
            write("k" + k, "v");
        }
        assertThat(onExecutor(watchers::remembersTooMuch)).isFalse();
        clients.forEach(Client::assertCatchesUp);
    }

    @Test
    void manyWatchersGetSmallerBatches() {
        for (int k = 0; k < 1_000; k++) {
            write("k" + k, "v".repeat(200));
        }
        List<Client> clients =
                Stream.generate(() -> new Client("")).limit(1_000).toList();
        assertThat(clients.getFirst().receive().events().size() * 200L * clients.size())
                .isBetween(1L, (long) KeyWatchers.MAX_TOTAL_BATCH_BYTES);
        clients.forEach(each -> each.watcher.close());
        assertThat(new Client("").receive().events()).hasSizeGreaterThan(900);
    }

    @Test
    void anErrorEndsOnlyTheWatcherThatHadIt() {
        Client failing = new Client("");
        Client other = new Client("");
        CompletableFuture<Void> failed = new CompletableFuture<>();
        failing.watcher.next(batch -> {
            failed.complete(null);
            throw new OutOfMemoryError("a failure of this test");
        });
        failed.join();
        assertThat(failing.receive().isLast()).isTrue();
        other.assertCatchesUp();
    }

    @Test
    void aWaitingWatcherGetsTheLastChangeBeforeTheNodeStops() {
        Client client = new Client("");
        client.receive();
        CompletableFuture<Void> resume = new CompletableFuture<>();
        CompletableFuture<KeyBatch> next = new CompletableFuture<>();
        watchers.execute(resume::join);
        client.watcher.next(next::complete);
        write("last", "v");
        watchers.close();
        resume.complete(null);
        assertThat(next.join().events()).hasSize(2).first().isInstanceOf(KeyEvent.Changed.class);
    }
}
