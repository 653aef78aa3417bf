package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.Writes;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.log.Store;
import dev.rumor.storage.log.TestStore;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/// Creates the data directory of a node `n1` whose cluster has had many members. Each has set one key, broadcast
/// one record, and left. Real members would need a quadratic time, because each of them fetches all earlier logs.
final class ShortLivedWriters {

    private ShortLivedWriters() {}

    /// @param args a new directory, and the number of writers
    public static void main(String[] args) throws IOException {
        create(Path.of(args[0]), Integer.parseInt(args[1]));
    }

    static void create(Path path, int writers) throws IOException {
        create(path, writers, (store, origin, millis) -> {
            append(store, origin, millis, List.of());
            store.saveEntry(new Removal(origin, Removal.Reason.LEFT, millis, 0));
        });
    }

    /// Adds the records and the entry of one origin.
    interface Writer {
        void add(Store store, Origin origin, long millis);
    }

    static void create(Path path, int writers, Writer writer) throws IOException {
        Rumor.start(Config.of(Map.of("name", "n1", "listen", "127.0.0.1:0", "data-dir", path.toString())))
                .ready()
                .join()
                .close();
        try (ExecutorService loop = Executors.newSingleThreadExecutor()) {
            try (Store store = TestStore.create(DataDirectory.open(path, "n1"), 1 << 28, event -> {}, loop)) {
                long start = System.currentTimeMillis() - writers;
                store.open(start);
                for (int k = 0; k < writers; k++) {
                    Origin origin = new Origin("job-" + k, k);
                    long millis = start + k;
                    loop.execute(() -> writer.add(store, origin, millis));
                }
                await().until(() -> loop.submit(store::backlogBytes).get() == 0);
            }
        }
    }

    /// Appends a key and a record, each with the name of the origin.
    static void append(Store store, Origin origin, long millis, List<Change> more) {
        byte[] name = origin.name().getBytes(UTF_8);
        long clock = millis << Run.CLOCK_COUNTER_BITS;
        Change change = new Change(origin.name(), name, Lifetime.PERMANENT, new Writes(0, List.of()));
        List<Run.Draft> drafts = List.of(
                RecordCodec.draft(
                        new StateRecord(
                                clock,
                                Stream.concat(more.stream(), Stream.of(change)).toList()),
                        ""),
                new Run.Draft(List.of(RecordCodec.encode("", name))));
        store.append(RunCodec.withChecksum(RunCodec.encode(
                new Effect.AppendOwn(origin, Position.START, millis << Position.CLOCK_SHIFT, clock + 1, drafts))));
    }
}
