package dev.rumor.client.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.HiddenValues;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs jobs and dry runs with the real `age`.
@Tag("jobs")
class SecretTemplatesIT extends JobScenario {

    @BeforeEach
    void createIdentity() throws Exception {
        assumeThat(run("command -v age || true")).as("age is on the PATH").isNotEmpty();
        run("age-keygen -o identity");
        settings = "identity = 'identity'\nallow_unsigned = true\n";
    }

    private String run(String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-c", script)
                .directory(home.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(script).isZero();
        return output;
    }

    private String encrypt(String text) throws Exception {
        Files.writeString(home.resolve("plain"), text);
        return run("age --armor -r $(age-keygen -y identity) plain");
    }

    @Test
    void anEncryptedTemplateIsRendered() throws Exception {
        set("base/a.conf.peb.age", encrypt("{{ host.name }} {{ revision() | length }}"));
        set("base/b.conf.peb", encrypt("{{ 1 + 1 }}"));
        set("base/c.age", encrypt("{{ kept }}"));
        assertThat(update()).isEmpty();
        assertThat(file("a.conf")).hasContent("n1 16");
        assertThat(file("b.conf")).hasContent("2");
        assertThat(file("c")).hasContent("{{ kept }}");
        assertThat(file("a.conf.peb")).doesNotExist();

        set("base/a.conf.peb.age", encrypt("{{ hunter2 }}"));
        assertThat(update()).contains("a.conf.peb.age, line 1").doesNotContain("hunter2");
        set("base/a.conf.peb", "other");
        assertThat(update()).contains("would be the same file");
    }

    /// The first line of each template fails with a placeholder, and its other lines would reveal the secret.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ 1 / (pin - 1) }}",
                "{% if pin == 1 %}{{ absent }}{% endif %}\n{{ absent }}",
                "{% if pin == 1 %}changed{% endif %}"
            })
    void secretsHaveNoEffectOnTheDryRunOfACheckout(String test) throws Exception {
        settings += "files = ['*.peb']\n";
        set("base/f.peb", "");
        String template = "{% set pin = key('pin.age') | int %}\n" + test;
        String one = encrypt("1");
        String two = encrypt("2");
        assertThat(dryRun(template, one))
                .isEqualTo(dryRun(template, two))
                .contains("f.peb, line 1", "each secret is a placeholder");
    }

    @Test
    void aDryRunShowsTheChangedLinesWithPlaceholders() throws Exception {
        settings += "files = ['*.peb']\n";
        set("base/f.peb", "old");
        assertThat(dryRun("pin {{ key('pin.age') }}", encrypt("hunter2")))
                .contains("old", "pin SECRET", "would change 1 file")
                .doesNotContain("hunter2");
    }

    /// Returns all output. A placeholder depends only on the ciphertext, and becomes `SECRET`.
    private String dryRun(String template, String secret) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Stdio stdio = Stdio.of(InputStream.nullInputStream(), output, output);
        Map<String, byte[]> checkout =
                Map.of("base/f.peb", template.getBytes(UTF_8), "base/pin.age", secret.getBytes(UTF_8));
        JobSources.State state = new JobSources.State(state(), Optional.empty(), instances, false);
        try {
            new DryRun(new Layers(job(), HOST), state, Map.of("base/", checkout), stdio::printError, HiddenValues.NONE)
                    .print(stdio.out());
        } catch (StepFailure e) {
            stdio.printError(e.reason());
        }
        return output.toString(UTF_8).replaceAll("secret-[0-9a-f]{6}", "SECRET");
    }
}
