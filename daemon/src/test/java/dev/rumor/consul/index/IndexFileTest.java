package dev.rumor.consul.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

class IndexFileTest {

    @TempDir
    private Path directory;

    private static Indexes open(Path path) {
        return new Indexes(Optional.of(path), false, NOPLogger.NOP_LOGGER);
    }

    private static ContentVersion read(Indexes indexes, long hash) {
        return indexes.numbering(IndexKind.COUNTED, Indexes.Source.KEYS, hash).key("ü", hash, Instant.EPOCH);
    }

    private Optional<IndexTable.Content> saved() {
        return new IndexFile(directory, NOPLogger.NOP_LOGGER).load();
    }

    @Test
    void afterACrashAnEarlierValueGetsAHigherIndexAndKeepsItsCreation(@TempDir Path crashed) throws IOException {
        ContentVersion first;
        ContentVersion last;
        try (Indexes indexes = open(directory)) {
            first = read(indexes, 7);
            await().until(() ->
                    saved().filter(each -> !each.versions().isEmpty()).isPresent());
            for (int hash = 10; hash < 100_000; hash++) {
                read(indexes, hash);
            }
            last = read(indexes, 8);
            await().until(() -> ByteBuffer.wrap(Files.readAllBytes(directory.resolve(IndexFile.NAME)))
                            .getLong()
                    >= last.modified());
            Files.copy(directory.resolve(IndexFile.NAME), crashed.resolve(IndexFile.NAME));
        }
        try (Indexes indexes = open(crashed)) {
            assertThat(read(indexes, 7).modified()).isGreaterThan(last.modified());
            assertThat(read(indexes, 7).created()).isEqualTo(first.created());
        }
    }

    @Test
    void damageLosesOnlyItsPartOfTheFile() throws IOException {
        ContentVersion version;
        try (Indexes indexes = open(directory)) {
            version = read(indexes, 7);
        }
        await().untilAsserted(() ->
                assertThat(saved().map(IndexTable.Content::versions)).contains(List.of(Map.entry("ü", version))));
        Path file = directory.resolve(IndexFile.NAME);
        byte[] whole = Files.readAllBytes(file);
        for (int position = 0; position < whole.length; position++) {
            byte[] flipped = whole.clone();
            flipped[position] ^= 1;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, position))) {
                Files.write(file, damaged);
                assertThat(saved().isPresent()).isEqualTo(position >= 2 * Long.BYTES);
                saved().ifPresent(content -> {
                    assertThat(content.counter()).isGreaterThanOrEqualTo(version.modified());
                    assertThat(content.versions()).isEmpty();
                });
            }
        }
    }

    @Test
    void readsWorkIfTheFileCannotBeWritten() throws IOException {
        Files.createDirectory(directory.resolve(IndexFile.NAME));
        try (Indexes indexes = open(directory)) {
            assertThat(read(indexes, 7).modified()).isLessThan(read(indexes, 8).modified());
        }
    }
}
