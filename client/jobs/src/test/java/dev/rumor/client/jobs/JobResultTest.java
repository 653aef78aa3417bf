package dev.rumor.client.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.SigningKey;
import dev.rumor.client.security.Token;
import dev.rumor.client.shared.Manifest;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// The results with which a job passes or fails a rollout.
class JobResultTest extends JobScenario {

    private static final String OUTER = "web/.rumor-manifest";

    private SigningKey key;

    /// The job has the files `a` and `b` of the signed set `web/proxy/`.
    private void startSigned() throws IOException {
        key = Token.read(Files.writeString(home.resolve("token"), "name ci\nkey " + "A".repeat(43)))
                .key();
        set("web/proxy/a", "1");
        set("web/proxy/b", "1");
        set("web/proxy/.rumor-manifest", manifest("web/proxy/", "a", "b"));
        assertThat(update()).isEmpty();
    }

    @Override
    Job job() throws IOException {
        if (key == null) {
            return super.job();
        }
        String text = "sources = ['web/proxy/']\ndirectory = 'files'\nsigners = ['%s']";
        return new JobFile(
                        Files.writeString(home.resolve("job.toml"), text.formatted(Encoding.text(key.publicKey()))),
                        true)
                .parse("job", Map.of());
    }

    private String manifest(String prefix, String... names) {
        SortedMap<String, String> hashes = new TreeMap<>();
        for (String name : names) {
            hashes.put(prefix + name, Sha256.hex("1".getBytes(UTF_8)));
        }
        return new String(Manifest.sign(prefix, hashes, key), UTF_8);
    }

    @Test
    void aManifestAloneCannotRemoveAllFiles() throws IOException {
        startSigned();
        set(OUTER, manifest("web/", "banner"));
        assertThat(update()).contains("no longer lists 'web/proxy/a'");
        assertThat(outcome.isInstalled()).isFalse();
        assertThat(file("a")).exists();

        set("web/proxy/a", null);
        set("web/proxy/b", null);
        assertThat(update()).isEmpty();
        assertThat(file("a")).doesNotExist();
    }

    @Test
    void onlyAStableManifestCanDropOneOfTheFiles() throws IOException {
        startSigned();
        stage(OUTER, manifest("web/", "proxy/a"));
        assertThat(update()).contains("no longer lists 'web/proxy/b'");
        assertThat(file("b")).exists();

        set(OUTER, manifest("web/", "proxy/a"));
        assertThat(update()).isEmpty();
        assertThat(outcome.isInstalled()).isTrue();
        assertThat(outcome.ignored()).contains("'web/proxy/b'");
        assertThat(file("b")).doesNotExist();
    }

    @Test
    void aJobFailsWhileItLeavesOutEveryInstanceAndNewKeysTryThemAgain() throws IOException {
        set("base/f.peb", "{% for i in service('web') %}{{ i.id }} {% else %}down{% endfor %}");
        add("a");
        update();
        instances.clear();
        add("invalid1", "invalid2");
        assertThat(update()).startsWith("left out every healthy instance of 'web'");

        stage("base/f.peb", "{% for i in service('web') %}{{ i.id }};{% else %}down{% endfor %}");
        assertThat(update()).startsWith("left out every healthy instance of 'web'");

        stage("base/f.peb", "{% for i in service('web') %}{{ i.port }};{% else %}down{% endfor %}");
        assertThat(update()).isEmpty();
        assertThat(file("f")).hasContent("80;80;");
    }

    @Test
    void aServiceWithoutHealthyInstancesIsNoFailure() throws IOException {
        startWithTemplate();
        instances.clear();
        assertThat(update()).isEmpty();
        assertThat(outcome.isInstalled()).isTrue();
    }
}
