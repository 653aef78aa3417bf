package dev.rumor.broadcasts.consumers;

import dev.rumor.api.BackgroundWriter;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.SavedConsumer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// The files of the consumers and the jobs. One thread writes them in the order of the requests, so a disk that hangs
/// blocks nothing
/// else.
public final class ConsumerFiles {

    static final String DIRECTORY = "consumers";

    private static final Duration LAST_WAIT = Duration.ofSeconds(2);

    private interface Change {
        void apply(Path directory) throws IOException;
    }

    public interface Decoder<T> {
        T decode(byte[] content) throws IOException;
    }

    private final Optional<Path> directory;
    private final Logger log;
    private final ExecutorService writer = BackgroundWriter.newThread("rumor-consumers");

    /// Belongs to the writing thread.
    private boolean hasFailed;

    /// @param dataDir empty for an ephemeral node, for which each change succeeds at once
    public ConsumerFiles(Optional<Path> dataDir, Logger log) {
        this.directory = dataDir.map(path -> path.resolve(DIRECTORY));
        this.log = log;
    }

    /// Leaves out damaged files. Do not call it on the event loop.
    List<SavedConsumer> load() {
        List<SavedConsumer> all = new ArrayList<>();
        Path path = directory.filter(Files::exists).orElse(null);
        try {
            for (String name : path == null ? List.<String>of() : Disk.of(path).fileNames()) {
                if (name.matches("[0-9a-f]{16}")) {
                    read(name, SavedConsumer::decode).ifPresent(all::add);
                }
            }
        } catch (IOException failed) {
            log.warn("cannot read the directory {}: {}", path, DataDirectory.reason(failed));
        }
        return all;
    }

    /// Empty if the file is missing or damaged. Do not call it on the event loop.
    public <T> Optional<T> read(String name, Decoder<T> decoder) {
        Path file =
                directory.map(path -> path.resolve(name)).filter(Files::exists).orElse(null);
        try {
            return file == null ? Optional.empty() : Optional.of(decoder.decode(Files.readAllBytes(file)));
        } catch (IOException failed) {
            log.warn("cannot read the file {}: {}", file, DataDirectory.reason(failed));
            return Optional.empty();
        }
    }

    /// The future completes on any thread, with a problem or with an empty string.
    CompletableFuture<String> save(SavedConsumer consumer) {
        return write(fileName(consumer), consumer::encode);
    }

    /// Like [#save(SavedConsumer)]. An empty list has no file.
    public <T> CompletableFuture<String> save(String name, List<T> items, Function<List<T>, byte[]> encoder) {
        return items.isEmpty() ? delete(name) : write(name, () -> encoder.apply(items));
    }

    private CompletableFuture<String> write(String name, Supplier<byte[]> content) {
        return change(path -> {
            if (Files.notExists(path)) {
                Files.createDirectory(
                        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                Disk.of(path.resolve("..")).sync();
            }
            Disk.of(path).replace(name, content.get());
        });
    }

    /// See [#save(SavedConsumer)].
    CompletableFuture<String> delete(SavedConsumer consumer) {
        return delete(fileName(consumer));
    }

    private CompletableFuture<String> delete(String name) {
        return change(path -> {
            if (Files.isDirectory(path)) {
                Disk.of(path).delete(name);
                Disk.of(path).sync();
            }
        });
    }

    private static String fileName(SavedConsumer consumer) {
        ConsumerEntry entry = consumer.entry();
        return HexFormat.of()
                .toHexDigits(entry.id()
                        ^ (entry.lifespan().isTemporary() ? consumer.process().id() : 0));
    }

    private CompletableFuture<String> change(Change change) {
        try {
            return directory
                    .map(path -> CompletableFuture.supplyAsync(() -> apply(change, path), writer))
                    .orElseGet(() -> CompletableFuture.completedFuture(""));
        } catch (RejectedExecutionException closed) {
            return CompletableFuture.completedFuture("the node has stopped");
        }
    }

    private String apply(Change change, Path path) {
        try {
            change.apply(path);
            hasFailed = false;
            return "";
        } catch (IOException failed) {
            String reason = DataDirectory.reason(failed);
            if (!hasFailed) {
                log.warn("cannot save the consumers in {}: {}; after a restart, they can repeat records", path, reason);
            }
            hasFailed = true;
            return reason;
        }
    }

    /// Waits for the last writes, but not for a disk that hangs. Do not call it on the event loop.
    void close() {
        CompletableFuture<String> afterAllWrites = change(_ -> {});
        writer.shutdown();
        BackgroundWriter.await(afterAllWrites, LAST_WAIT);
        writer.shutdownNow(); // another process can get the directory
    }
}
