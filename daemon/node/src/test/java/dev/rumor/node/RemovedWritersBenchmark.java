package dev.rumor.node;

import dev.rumor.protocol.cluster.Removal;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.store.RowStore;
import dev.rumor.storage.keys.SqliteRowStore;
import dev.rumor.wire.records.CursorCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// Measures the cursor, the saved keys and the start of a node after [ShortLivedWriters] whose records have expired.
/// Start it like [KeysBenchmark], with a new directory and the number of writers.
final class RemovedWritersBenchmark {

    private RemovedWritersBenchmark() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path path = Path.of(arguments[0]);
        int writers = Integer.parseInt(arguments[1]);
        ShortLivedWriters.create(path, writers);
        // All removals arrive at once, and a log that has outlived its removal remains for ten minutes.
        run(path, Duration.ofMinutes(writers > Removal.MAX_KEPT ? 15 : 3));
        for (int k = 0; k < 7; k++) {
            long begin = System.nanoTime();
            try (Rumor node = start(path)) {
                System.out.printf(
                        "started in %d ms with %d keys%n",
                        (System.nanoTime() - begin) / 1_000_000, node.list("").size());
            }
        }
        try (RowStore rows = new SqliteRowStore(path)) {
            Snapshot saved = new StoredMap(rows).load(_ -> Long.MAX_VALUE).map();
            System.out.printf(
                    "%d origins, a cursor of %d characters, a store of %d bytes%n",
                    saved.progress().origins().size(),
                    new CursorCodec("default").encode(saved.cursor()).length(),
                    Files.size(path.resolve(SqliteRowStore.NAME)));
        }
    }

    private static void run(Path path, Duration time) throws IOException, InterruptedException {
        try (Rumor _ = start(path)) {
            Thread.sleep(time);
        }
    }

    private static Rumor start(Path path) throws IOException {
        return Rumor.start(Config.of(
                        Map.of("name", "n1", "listen", "127.0.0.1:0", "data-dir", path.toString(), "retain-for", "1s")))
                .ready()
                .join();
    }
}
