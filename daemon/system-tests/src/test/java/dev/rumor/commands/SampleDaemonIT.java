package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.deploy.Checkout;
import dev.rumor.node.Rumor;
import dev.rumor.releases.Host;
import dev.rumor.releases.Release;
import dev.rumor.storage.log.SampleData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Runs daemons of this release and of the last one on the directories that this release migrates or creates.
@Tag("upgrades")
class SampleDaemonIT extends SampleCluster {

    /// Each kill comes at some time after its condition. `KilledMigrationIT` stops at exact steps.
    @ParameterizedTest
    @ValueSource(strings = {"stopped", "killed"})
    void bothReleasesOpenALoneNodeThatWasKilledDuringItsFirstStarts(String kind) throws Exception {
        sample = SampleData.unpack("lone-0.7", temporary).resolve(kind);
        Path data = sample.resolve("n1");
        Files.delete(data.resolve("lock"));

        killWhen(() -> Files.exists(data.resolve("lock")));
        killWhen(() -> Files.readString(data.resolve("node")).contains("format=7"));

        assertLastReleaseHasKeysAndHistory("n1");
        assertSameData(start("n1"));
    }

    private void killWhen(Callable<Boolean> condition) {
        String[] command = {
            "JAVA_HOME=" + System.getProperty("java.home"),
            Checkout.ROOT.resolve("rumor").toString(),
            "daemon",
            "--data-dir=n1",
            "--listen=127.0.0.1:0"
        };
        try (Program daemon = Program.start(sample, "env", command)) {
            await().pollInterval(Duration.ofMillis(1)).until(() -> condition.call() || !daemon.isAlive());
            assertThat(daemon.isAlive())
                    .as(() -> daemon.errorLines().toString())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-3", "format-4", "format-6"})
    void theLastReleaseOpensAMigratedMember(String archive) throws Exception {
        sample = SampleData.unpack(archive, temporary);
        // With this key, a health check of the sample would connect to a fixed port.
        Files.deleteIfExists(sample.resolve("n1/checks.key"));
        useCredentials(sample);
        settings.put("forget-after", "3650d");
        start("n1").close();

        assertLastReleaseHasKeysAndHistory("n1", "--secret-file=cluster.secret", "--access-file=access");
    }

    @Test
    void theLastReleaseOpensAMigratedLogOfFormat1() throws Exception {
        sample = SampleData.unpack("format-1", temporary);
        List<JsonNode> records;
        try (Rumor node = start("n1")) {
            records = print(node, "read", "--json");
        }

        try (Host host = host("n1")) {
            host.start(Release.last()).awaitReady();
            assertThat(printWithLastRelease(host, "read", "--json"))
                    .hasSize(300)
                    .isEqualTo(records);
        }
    }

    @Test
    void theLastReleaseOpensARestoredDirectory() throws Exception {
        sample = SampleData.unpack("format-7", temporary);
        String backup = sample.resolve("keys.backup").toString();
        Result restored = run(List.of("restore", backup, "--name=new", "--data-dir=" + sample.resolve("new")));
        assertThat(restored.code()).as(restored.errors()).isZero();

        assertLastReleaseHasKeysAndHistory("new");
    }

    @Test
    void theLastReleaseOpensANewDirectory() throws IOException {
        sample = temporary;
        List<JsonNode> history;
        try (Rumor node = nodes.startDurable("n1", sample)) {
            node.set("key", "first".getBytes(StandardCharsets.UTF_8)).join();
            print(node, "set", "key", "second", "--message=why", "--json");
            history = print(node, "history", "--json", "key");
        }

        try (Host host = host("n1")) {
            host.start(Release.last()).awaitReady();
            assertSameFields(history, printWithLastRelease(host, "history", "--json", "key"));
            assertThat(history).hasSize(2);
        }
    }

    private Host host(String name) {
        return new Host(sample, name, "--data-dir=" + name, "--forget-after=3650d");
    }

    /// The keys that need a running member are not compared.
    private void assertLastReleaseHasKeysAndHistory(String name, String... options) throws IOException {
        assertThat(sample.resolve(name + "/node")).content().contains("format=7\n");
        try (Host host = host(name)) {
            host.start(Release.last(), options).awaitReady();
            assertSameFields(
                    permanent(printWithLastRelease(host, "export")), permanent(notExpired(expected("export.jsonl"))));
            assertSameFields(
                    printWithLastRelease(host, "history", "--json", "--prefix=early/"),
                    expected("history-early.jsonl"));
        }
    }

    private static List<JsonNode> permanent(List<JsonNode> keys) {
        return keys.stream().filter(key -> !key.has("while_up")).toList();
    }

    private List<JsonNode> printWithLastRelease(Host host, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--node=" + host.address());
        arguments.addAll(credentials);
        return lines(String.join("\n", Release.last().run(sample, arguments.toArray(String[]::new))));
    }
}
