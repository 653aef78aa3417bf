package dev.rumor.client.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.HiddenValues;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A job whose files are in two directories.
class JobDirectoriesTest extends JobScenario {

    private void placeKeysIn(String directory) throws IOException {
        stop();
        settings = settings.replaceAll("match.*\n", "") + "match.'*.key' = {directory = '" + directory + "'}\n";
    }

    private Path key(String directory) throws IOException {
        return home.toRealPath().resolve(directory).resolve("a.key");
    }

    @Test
    void aRefusedChangeReturnsTheFilesOfBothDirectories() throws IOException {
        placeKeysIn("private");
        set("base/a.crt", "1");
        set("base/a.key.peb", "{{ 1 }}");
        assertThat(update()).isEmpty();
        stage("base/a.crt", "taken");
        stage("base/a.key.peb", "{{ 2 }}");

        assertThat(update()).startsWith("reload: ");
        assertThat(file("a.crt")).hasContent("1");
        assertThat(key("private")).hasContent("1");
        assertThat(file("a.key")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDryRunShowsThatAFileMoves(boolean hasSecrets) throws IOException, StepFailure {
        Files.writeString(home.resolve("identity"), "x");
        settings = hasSecrets ? "identity = 'identity'\nallow_unsigned = true\n" : "";
        placeKeysIn("private");
        set("base/a.crt", "1");
        set("base/a.key", "2");
        assertThat(update()).isEmpty();
        assertThat(dryRun()).isEmpty();

        placeKeysIn("other");

        assertThat(dryRun())
                .contains("+ " + key("other"), "- " + key("private"))
                .doesNotContain("a.crt");
        assertThat(home.resolve("other")).doesNotExist();
    }

    private String dryRun() throws IOException, StepFailure {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        JobSources.State state = new JobSources.State(state(), Optional.of(HOST), instances, false);
        new DryRun(new Layers(job(), HOST), state, Map.of(), log::add, HiddenValues.NONE)
                .print(Stdio.of(InputStream.nullInputStream(), out, OutputStream.nullOutputStream())
                        .out());
        return out.toString(UTF_8);
    }
}
