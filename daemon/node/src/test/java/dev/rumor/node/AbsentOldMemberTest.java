package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.WriteNote;
import dev.rumor.client.Finding;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AbsentOldMemberTest {

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.3.0 (held at 0.2)"})
    void itsStoredEntryBlocksNoFeature(String software, @TempDir Path directory) throws IOException {
        Map<String, String> settings = Map.of("ephemeral", "false", "data-dir", "" + directory, "max-payload", "8MiB");
        try (TestNodes nodes = new TestNodes()) {
            nodes.start("n1", settings).ready().join().close();
            FullStop.ofRelease(software, directory);
            Rumor node = nodes.start("n1", settings).ready().join();
            await().until(() -> node.status().health().absentFor().containsKey(FullStop.ABSENT));

            node.write(List.of(KeyChange.set("k", new byte[1])), "a message", Wait.local())
                    .join();
            node.set("k", new byte[2]).join();
            node.set("large", new byte[8 << 20]).join();
            node.register(ServiceDefinition.of("web", 80).withTags(List.of("t".repeat(3_000))))
                    .join();

            assertThat(node.instances("web")).hasSize(1);
            assertThat(node.host()
                            .api()
                            .openEmbedded()
                            .history()
                            .purge("k", true, WriteNote.NONE, Wait.members(1, TestTimeout.LIMIT))
                            .join()
                            .remainsIn())
                    .containsExactly("member " + FullStop.ABSENT);
            assertThat(node.usage("k", false).join().hosts())
                    .extracting(KeyUsage.Host::name, KeyUsage.Host::state)
                    .containsExactly(
                            tuple("n1", KeyUsage.HostState.INCOMPLETE),
                            tuple(FullStop.ABSENT, KeyUsage.HostState.ABSENT));
            assertThat(node.doctor().findings())
                    .extracting(Finding::kind, Finding::member)
                    .contains(tuple("absent", FullStop.ABSENT));
        }
    }
}
