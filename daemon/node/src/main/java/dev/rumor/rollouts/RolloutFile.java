package dev.rumor.rollouts;

import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.text.TerminalText;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.security.PrivateFiles;
import dev.rumor.state.rollout.RolloutHost.Saved;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.slf4j.Logger;

/// Stores how far this member has come in each rollout. The file has a checksum and the data in hexadecimal digits.
///
/// An empty marker file states that no save is missing. It exists only between a clean stop and the next start.
final class RolloutFile {

    private static final String NAME = "rollouts";
    private static final String MARKER = "rollouts.complete";
    private static final int CHECKSUM_DIGITS = 8;

    /// The replica cannot decode these bytes, and then leaves the running rollouts.
    private static final byte[] DAMAGED = {-1};

    private final Optional<Path> file;
    private final RateLimitedLog warnings;
    private final ExecutorService writer;
    private final Saved saved;

    /// Whether the file has the newest state of this member. It belongs to the writer.
    private boolean isComplete;

    /// Reads the file, so do not call this on an event loop.
    ///
    /// @param directory empty if the node keeps nothing on disk. It is then a new member after a restart
    /// @param writer has one thread, and ends with this object
    RolloutFile(Optional<Path> directory, ExecutorService writer, Logger log) throws IOException {
        this.file = directory.map(path -> path.resolve(NAME));
        this.warnings = new RateLimitedLog(log::warn, System::nanoTime);
        this.writer = writer;
        this.isComplete = directory.isPresent() && removeMarker(directory.get());
        this.saved = new Saved(load(), isComplete);
    }

    /// Returns whether the marker existed. Deleting a file also works on a full disk.
    private static boolean removeMarker(Path directory) throws IOException {
        Path marker = directory.resolve(MARKER);
        try {
            if (!Files.deleteIfExists(marker)) {
                return false;
            }
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            }
            return true;
        } catch (IOException e) {
            throw new IOException("cannot delete " + marker + ": " + CredentialFiles.reason(e), e);
        }
    }

    Saved saved() {
        return saved;
    }

    private byte[] load() {
        if (file.isEmpty() || Files.notExists(file.get())) {
            return new byte[0];
        }
        try {
            String text = Files.readString(file.get()).strip();
            byte[] bytes = HexFormat.of().parseHex(text.substring(Math.min(text.length(), CHECKSUM_DIGITS)));
            if (bytes.length == 0 || !encode(bytes).equals(text)) {
                throw new IOException("checksum mismatch");
            }
            return bytes;
        } catch (IOException | IllegalArgumentException e) {
            warnings.log(file.get() + " is damaged, so this member leaves the running rollouts: "
                    + TerminalText.escape(String.valueOf(e.getMessage())));
            return DAMAGED.clone();
        }
    }

    /// @param done receives whether the bytes are durable, on any thread
    synchronized void save(byte[] bytes, Consumer<Boolean> done) {
        if (writer.isShutdown()) { // a stopped node releases its directory
            done.accept(false);
            return;
        }
        writer.execute(() -> {
            isComplete = false; // also if the write throws an error
            isComplete = write(NAME, encode(bytes) + "\n");
            done.accept(isComplete);
        });
    }

    private boolean write(String name, String text) {
        try {
            if (file.isPresent()) {
                PrivateFiles.write(file.get().resolveSibling(name), text);
            }
            return true;
        } catch (IOException e) {
            warnings.log("cannot save the state of the rollouts: " + e.getMessage());
            return false;
        }
    }

    /// Waits for the disk. If the time is over first, the next start treats this stop like a crash.
    void close(Duration timeout) {
        finishWrites();
        try {
            writer.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        writer.shutdownNow();
    }

    private synchronized void finishWrites() {
        writer.execute(() -> {
            if (isComplete) {
                write(MARKER, "");
            }
        });
        writer.shutdown();
    }

    private static String encode(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return HexFormat.of().toHexDigits((int) checksum.getValue())
                + HexFormat.of().formatHex(bytes);
    }
}
