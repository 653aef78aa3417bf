package dev.rumor.servicefiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.ServiceMemory;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.consul.syntax.JsonFields.TooLargeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The reader of a service file stops before the definitions fill the heap. Other files have used most of each limit.
class ServiceFileLimitsTest {

    /// Causes another error if the reader continues after a limit.
    private static final String INVALID = "7";

    @TempDir
    private Path directory;

    @Test
    void allFilesShareTheLimitOfInstances() throws IOException {
        ServiceFile other =
                new ServiceFile(Collections.nCopies(16_383, ServiceDefinition.of("s", 80)), List.of(), List.of(), 0);

        assertThat(read("{'services':[{'name':'a'}]}", other).services()).hasSize(1);
        assertTooLarge("{'services':[{'name':'a'},{'name':'b'}," + INVALID + "]}", "limit of 16384 instances", other);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"services | {'name':'a','checks':[{'ttl':'1h'}]},", "checks | {'name':'a','ttl':'1h'},"})
    void allFilesShareTheMemoryForChecks(String field, String definition) throws IOException {
        String start = "{'" + field + "':[" + definition;
        long memory = read(start + "]}").memory();
        ServiceFile other = new ServiceFile(List.of(), List.of(), List.of(), ServiceMemory.MAX_FROM_FILES - memory);

        assertThat(read(start + "]}", other).memory()).isEqualTo(memory);
        assertTooLarge(start + definition + INVALID + "]}", "the limit for its heap", other);
    }

    @Test
    void theLimitOfValuesAppliesToEachDefinition() throws IOException {
        String tagged = "{'name':'s','tags':[" + "'t',".repeat(128) + "]},";

        assertThat(read("{'services':[" + tagged.repeat(700) + "]}").services()).hasSize(700);
        assertTooLarge("{'services':[{'checks':[" + "{},".repeat(80_000) + "]}]}", "more than 80000 values");
    }

    private ServiceFile read(String json, ServiceFile... others) throws IOException {
        Path file = Files.writeString(directory.resolve("all.json"), json.replace('\'', '"'));
        return ServiceFile.read(file, List.of(others));
    }

    /// With this cause, the daemon still starts.
    private void assertTooLarge(String json, String text, ServiceFile... others) {
        assertThatThrownBy(() -> read(json, others))
                .hasMessageContaining(text)
                .hasCauseInstanceOf(TooLargeException.class);
    }
}
