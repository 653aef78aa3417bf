package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Member;
import dev.rumor.node.Rumor;
import dev.rumor.storage.log.SampleData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// After a full stop, two members start with this release. The third one stays absent, and its entry still states an
/// old release or an old hold.
@Tag("promises")
class FullStopUpgradeTest extends SampleCluster {

    @ParameterizedTest
    @ValueSource(strings = {"format-1", "format-2", "format-3", "format-4", "format-5", "format-6", "held-0.7"})
    void theMemberBlocksNoFeatureOfRelease07AndGetsTheChangesAtItsReturn(String archive) throws Exception {
        Rumor node = startTwoMembers(archive);

        useKeys(node);
        useServicesAndDeployments(node);
        node.consume(ConsumerOptions.of("worker").temporary()).close();
        if (!credentials.isEmpty()) {
            succeed(node, "access", "grant", "monitor", "--allow=metrics");
        }
        assertThat(node.members()).extracting(Member::name).isEqualTo(NAMES);
        assertThat(node.versions().cluster()).isEqualTo("0.7");
        assertThat(node.versions().heldBackBy()).containsExactly("n3");

        Rumor returned = start("n3");
        await().until(() ->
                nodes.all().stream().allMatch(each -> each.versions().cluster().equals("0.8")));
        await().untilAsserted(() -> assertThat(print(returned, "export")).isEqualTo(print(node, "export")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-1", "format-2", "format-4", "held-0.7"})
    void theVersionRisesWhenTheMemberIsEvicted(String archive) throws Exception {
        Rumor node = startTwoMembers(archive);
        await().until(() -> nodes.all().stream()
                .allMatch(each -> each.status().health().absentFor().containsKey("n3")));

        succeed(node, "evict", "n3", "--yes");

        await().until(() ->
                nodes.all().stream().allMatch(each -> each.versions().cluster().equals("0.8")));
    }

    private Rumor startTwoMembers(String archive) throws Exception {
        sample = SampleData.unpack(archive, temporary);
        // With this key, a health check of the sample would connect to a fixed port.
        Files.deleteIfExists(sample.resolve("n1/checks.key"));
        if (Files.exists(sample.resolve("cluster.secret"))) {
            useCredentials(sample);
        }
        settings.putAll(Map.of("forget-after", "3650d", "max-payload", "8MiB"));
        Rumor node = start("n1");
        start("n2");
        await().until(() -> node.status().connected() == 1);
        return node;
    }

    private void useKeys(Rumor node) {
        succeed(node, "schema", "set", "new/limit", "--format=number");
        succeed(node, "set", "new/limit", "1", "--message=a reason");
        succeed(node, "set", "new/limit", "2");
        succeed(node, "revert", "new/limit");
        succeed(node, "history", "new/limit", "--purge", "--yes", "--delete-broadcasts", "--wait=2");
        node.set("large", new byte[8 << 20]).join();
        succeed(node, "delete", "large");
    }

    private void useServicesAndDeployments(Rumor node) throws IOException {
        succeed(node, "service", "add", "new", "--port=80", "--tag=" + "t".repeat(3_000));
        Path config = Files.createDirectory(temporary.resolve("config"));
        Files.writeString(config.resolve("limit"), "3");
        succeed(node, "deploy", config.toString(), "--prefix=new/", "--service=new", "--soak=1s", "--allow-untested");
        assertThat(run(node, "get", "new/limit").output()).isEqualTo("3");
    }

    private void succeed(Rumor node, String... command) {
        Result result = run(node, command);
        assertThat(result.code()).as("%s: %s", command[0], result.errors()).isZero();
    }
}
