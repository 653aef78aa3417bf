package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.storage.log.SampleData;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Opens the directories of lone nodes of release 0.7, which have the formats 1, 3 and 4.
class LoneNodeDataTest extends SampleCluster {

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "killed", "service", "restored"})
    void theNodeHasTheSameDataAfterItsFirstAndItsSecondStart(String kind) throws Exception {
        sample = SampleData.unpack("lone-0.7", temporary).resolve(kind);
        for (int start = 0; start < 2; start++) {
            try (Rumor node = nodes.startDurable("n1", sample)) {
                assertSameData(node);
                assertThat(node.versions().cluster()).isEqualTo("0.7");
            }
            assertThat(sample.resolve("n1/node")).content().contains("format=7\n");
            assertThat(sample.resolve("n1").toFile().list()).doesNotContain("state", "notes", "rollouts", "history");
        }
    }

    /// The node refuses a revert to a time before a gap in its history.
    @Test
    void theHistoryHasNoGap() throws Exception {
        sample = SampleData.unpack("lone-0.7", temporary).resolve("stopped");
        Rumor node = start("n1");
        JsonNode oldest = expected("history-early.jsonl").getLast();

        print(
                node,
                "revert",
                "--json",
                "--prefix=early/",
                "--to=" + oldest.get("time").asString());

        assertThat(run(node, "get", "early/k0").output()).isEqualTo("early 0.1");
    }

    @Test
    void aNewMemberGetsTheKeysThatAreNoLongerInTheLog() throws Exception {
        sample = SampleData.unpack("lone-0.7", temporary).resolve("stopped");
        Rumor node = start("n1");
        Rumor joined = nodes.start("n2", node).ready().join();

        await().until(() -> List.of(node, joined).stream()
                .allMatch(each -> TestNodes.seesCompleteCluster(each, 2)
                        && each.versions().cluster().equals("0.8")));
        assertSameFields(print(joined, "export"), expected("export.jsonl"));
    }
}
