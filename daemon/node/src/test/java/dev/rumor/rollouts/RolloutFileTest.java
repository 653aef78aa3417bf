package dev.rumor.rollouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

/// A file that a test opens without closing the previous one has seen a crash.
class RolloutFileTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private ExecutorService writer;

    private RolloutFile open() throws IOException {
        writer = Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
        return new RolloutFile(Optional.of(directory), writer, NOPLogger.NOP_LOGGER);
    }

    private static CompletableFuture<Boolean> save(RolloutFile file, int content) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        file.save(new byte[] {(byte) content}, result::complete);
        return result;
    }

    private RolloutFile assertOpens(int content, boolean isComplete) throws IOException {
        RolloutFile file = open();
        assertThat(file.saved().bytes()).containsExactly(content);
        assertThat(file.saved().isComplete()).isEqualTo(isComplete);
        return file;
    }

    @Test
    void aMemberWithoutRolloutsWritesNothing() throws IOException {
        open().close(TIMEOUT);
        assertThat(directory).isEmptyDirectory();
        assertThat(open().saved().bytes()).isEmpty();
    }

    @Test
    void aCrashCountsUntilTheNextSave() throws IOException {
        RolloutFile file = open();
        save(file, 1);
        save(file, 2);
        file.close(TIMEOUT);
        assertThat(save(file, 3)).isCompletedWithValue(false);
        assertOpens(2, true).close(TIMEOUT);
        assertOpens(2, true);
        assertOpens(2, false).close(TIMEOUT);
        assertOpens(2, false);
    }

    @Test
    void aHangingDiskBlocksNeitherTheCallerNorTheStop() throws IOException {
        RolloutFile file = open();
        assertThat(save(file, 1).join()).isTrue();
        writer.submit(() -> new CompletableFuture<>().get());
        CompletableFuture<Boolean> lost = save(file, 2);
        file.close(Duration.ZERO);
        writer.close();
        assertThat(lost).isNotDone();
        assertOpens(1, false);
    }

    @Test
    void aFailedSaveLeavesAnIncompleteFile() throws IOException {
        RolloutFile file = open();
        assertThat(save(file, 1).join()).isTrue();
        Files.createDirectories(directory.resolve("rollouts.new/obstacle"));
        assertThat(save(file, 2).join()).isFalse();
        file.close(TIMEOUT);
        assertOpens(1, false);
    }

    @Test
    void aMarkerThatCannotBeDeletedPreventsTheStart() throws IOException {
        Files.createDirectories(directory.resolve("rollouts.complete/obstacle"));
        assertThatThrownBy(this::open).hasMessageContainingAll("cannot delete", "rollouts.complete");
    }

    @Test
    void aCutFileNeverReadsAsAnEarlierState() throws IOException {
        assertThat(save(open(), 1).join()).isTrue();
        String text = Files.readString(directory.resolve("rollouts")).strip();
        for (int length = 0; length <= text.length(); length++) {
            Files.writeString(directory.resolve("rollouts"), text.substring(0, length));
            assertOpens(length < text.length() ? -1 : 1, false);
        }
    }
}
