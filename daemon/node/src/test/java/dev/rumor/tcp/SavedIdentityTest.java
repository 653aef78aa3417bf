package dev.rumor.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.storage.IdentityFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

@NullMarked
class SavedIdentityTest {

    private final BlockingQueue<SubstituteLoggingEvent> logged = new LinkedBlockingQueue<>();
    private final Logger log = new SubstituteLogger("test", logged, false);

    @Test
    void aRefusalIsSavedWhenTheDiskWorksAgain(@TempDir Path home) throws Exception {
        Path directory = home.resolve("data");
        SavedIdentity identity = new SavedIdentity(Optional.of(directory), log);
        identity.refused("other:7400");
        assertThat(logged.take().getMessage()).startsWith("cannot save");
        Files.createDirectory(directory);
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(directory.resolve("duplicate")).hasContent("refused other:7400"));
        identity.awaitEnd();
    }

    @Test
    void aRefusalEndsATakeoverEvenIfNoNewFileCanBeWritten(@TempDir Path directory) throws IOException {
        IdentityFile file = new IdentityFile(directory);
        file.allowTakeover(7);
        Files.createDirectories(directory.resolve("duplicate.new/obstacle"));
        SavedIdentity identity = new SavedIdentity(Optional.of(directory), log);
        identity.accepted();
        identity.refused("other:7400");
        identity.awaitEnd();
        assertThat(file.read().orElseThrow().holder()).isNotEmpty();
    }

    @Test
    void theTimeOfATakeoverRemainsAndNeverFalls(@TempDir Path directory) throws IOException {
        IdentityFile file = new IdentityFile(directory);
        file.allowTakeover(7);
        SavedIdentity identity = new SavedIdentity(Optional.of(directory), log);
        identity.accepted();
        identity.awaitEnd();
        assertThat(file.read().orElseThrow().takeoverMillis()).isEqualTo(7);
        file.allowTakeover(3);
        assertThat(file.read().orElseThrow().takeoverMillis()).isEqualTo(8);
    }
}
