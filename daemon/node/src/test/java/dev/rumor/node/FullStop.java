package dev.rumor.node;

import static org.awaitility.Awaitility.await;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.log.Store;
import dev.rumor.storage.log.TestStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Gives the stopped node `n1` the member list that remains after all members of an old release were stopped.
public final class FullStop {

    /// This member does not return.
    public static final String ABSENT = "old";

    private FullStop() {}

    public static void ofRelease(String software, Path directory) throws IOException {
        try (ExecutorService loop = Executors.newSingleThreadExecutor();
                Store store = TestStore.create(DataDirectory.open(directory, "n1"), 1 << 28, _ -> {}, loop)) {
            long now = System.currentTimeMillis();
            Event.Started started = store.open(now);
            for (Origin origin : List.of(started.origin().orElseThrow(), new Origin(ABSENT, 1))) {
                Member entry = new Member(origin, now + 1_000, true, now, false, List.of(), software);
                loop.execute(() -> store.saveEntry(entry));
            }
            await().until(() -> loop.submit(store::backlogBytes).get() == 0);
        }
    }
}
