package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.TestCommands;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchAfterRestoreTest {
    @ParameterizedTest
    @ValueSource(strings = {"default", "second"})
    void aWatchContinuesInTheRestoredClusterButNotInAnUnrelatedOne(String cluster, @TempDir Path directory)
            throws IOException {
        try (TestNodes nodes = new TestNodes()) {
            Rumor old = nodes.start("n1").ready().join();
            old.set("saved", new byte[1]).join();
            TestCommands.cli(old, "backup", directory + "/backup");
            old.set("later", new byte[1]).join();
            String[] restore = {"restore", directory + "/backup", "--data-dir", directory + "/data", "--name", "n1"};
            Stdio stdio = Stdio.of(
                    InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
            assertThat(RumorCommand.commandLine(stdio, Map.of(), restore).execute(restore))
                    .isZero();
            Rumor restored = nodes.start(
                    "n1", Map.of("cluster", cluster, "ephemeral", "false", "data-dir", directory + "/data"));
            Rumor unrelated = nodes.start("n1", Map.of("cluster", "staging"));

            List<Address> all = List.of(old.address(), restored.address(), unrelated.address());
            ConnectOptions options = ConnectOptions.of(Duration.ofMinutes(2));
            try (KeyWatch watch = KeyWatch.openGate("", "reload", all, options, null)) {
                assertThat(events(watch)).containsExactly("later", "saved");
                old.close();
                assertThat(events(watch)).containsExactly("reset", "saved");
                restored.close();
                assertThatThrownBy(() -> events(watch))
                        .hasMessage("the cursor belongs to the cluster '" + cluster + "', not to 'staging'");
                assertThat(AssembledNode.of(unrelated).api().doctor().failingWatchers())
                        .isOne();
            }
        }
    }

    private static List<String> events(KeyWatch watch) {
        return Stream.generate(watch::next)
                .takeWhile(event -> !(event instanceof KeyEvent.Live))
                .map(event -> event instanceof KeyEvent.Changed(var value) ? value.key() : "reset")
                .toList();
    }
}
