package dev.rumor.services.checks;

import dev.rumor.api.BackgroundWriter;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.wire.entries.CheckEvidence;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.LoggerFactory;

/// Keeps the [CheckEvidence] in the file `checks.state`. No caller waits for a write, and a failed one only makes the
/// evidence too old for the next process.
///
/// The file has spare room and is overwritten in place, which also works on most full disks.
public final class EvidenceStore {

    static final String FILE = "checks.state";

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final int SPARE_BYTES = 16 << 10;
    private static final Duration LAST_WAIT = Duration.ofSeconds(5);

    private final Optional<Path> file;
    private final String bootId = new String(read(BOOT_ID), StandardCharsets.US_ASCII).strip();
    private final BackgroundWriter writer = new BackgroundWriter(
            BackgroundWriter.newThread("rumor-checks"),
            this::write,
            failed -> LoggerFactory.getLogger("rumor").debug("cannot write {}: {}", FILE, failed.getMessage()));
    private volatile CheckEvidence newest = CheckEvidence.NONE;

    /// Only the writes use it.
    private HealthNotice synced = HealthNotice.NONE;

    /// @param directory empty if the node keeps nothing on disk
    public EvidenceStore(Optional<Path> directory) {
        file = directory.map(path -> path.resolve(FILE));
    }

    private static byte[] read(Path path) {
        try {
            return Files.readAllBytes(path);
        } catch (IOException unavailable) {
            return new byte[0];
        }
    }

    /// Returns the evidence with the notice that applies now: after a reboot or a long stop, it is unchecked.
    ///
    /// @param grace the longest stop after which checks keep their status
    /// @param olderReleaseStopped when a release without this file has stopped on this directory
    public CheckEvidence load(Duration grace, OptionalLong olderReleaseStopped, long nowMillis) {
        CheckEvidence saved = olderReleaseStopped.isPresent()
                ? new CheckEvidence(bootId, olderReleaseStopped.getAsLong(), HealthNotice.NONE, Map.of())
                : file.map(EvidenceStore::read).map(CheckEvidence::decode).orElse(CheckEvidence.NONE);
        boolean isFresh =
                saved.bootId().equals(bootId) && Math.abs(nowMillis - saved.runningMillis()) <= grace.toMillis();
        return saved.with(
                isFresh ? withExpired(saved, nowMillis) : saved.notice().withoutEvidence());
    }

    private static HealthNotice withExpired(CheckEvidence saved, long nowMillis) {
        Map<Long, HealthNotice.Item> items = new HashMap<>();
        saved.notice().items().forEach(item -> items.put(item.key(), item));
        saved.deadlines().forEach((key, deadline) -> {
            if (deadline <= nowMillis) {
                items.put(key, new HealthNotice.Item(key, HealthNotice.State.CRITICAL, CheckRunner.EXPIRED));
            }
        });
        return HealthNotice.limited(saved.notice().isUnchecked(), items.values());
    }

    void save(HealthNotice notice, Map<Long, Long> deadlines, long nowMillis) {
        if (file.isPresent() && !writer.isClosed()) {
            newest = new CheckEvidence(bootId, nowMillis, notice, Map.copyOf(deadlines));
            writer.save();
        }
    }

    /// Only the notice must survive a power failure, because it can contain a maintenance.
    private void write() throws IOException {
        CheckEvidence evidence = newest;
        byte[] bytes = evidence.encode();
        try (RandomAccessFile out = new RandomAccessFile(file.orElseThrow().toFile(), "rw")) {
            out.write(bytes);
            if (!evidence.notice().equals(synced)) {
                out.getFD().sync();
                synced = evidence.notice();
            }
            if (out.length() < bytes.length + SPARE_BYTES / 2) {
                out.write(new byte[SPARE_BYTES]);
            }
        }
    }

    /// Accepts no further writes.
    void close() {
        writer.close(false);
    }

    /// Waits for [#close] and the last write, unless the disk hangs.
    public void awaitEnd() {
        BackgroundWriter.await(writer.ended(), LAST_WAIT);
    }
}
