package dev.rumor.commands;

import static dev.rumor.commands.RunningCommand.run;
import static dev.rumor.commands.RunningCommand.start;
import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stops and starts real nodes while `tail` and `members --follow` run.
class FollowingCommandsTest {

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Rumor startNode(String name, String... setting) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of("ephemeral", "false", "data-dir", home + "/" + name));
        if (setting.length > 0) {
            settings.put(setting[0], setting[1]);
        }
        return nodes.start(name, settings).ready().join();
    }

    private Rumor join(Rumor seed) throws IOException {
        Rumor node = startNode("n2", "seeds", TestNodes.address(seed));
        await().until(() -> TestNodes.seesCompleteCluster(seed, 2) && TestNodes.seesCompleteCluster(node, 2));
        return node;
    }

    @Test
    void membersPrintsEachChangeAlsoAfterARestartOfItsNode() throws IOException {
        Rumor n1 = startNode("n1");
        try (RunningCommand text = start(n1, "members --follow");
                RunningCommand lines = start(n1, "members --follow --json")) {
            text.awaitOut("NAME");
            lines.awaitOut("member");
            Rumor n2 = join(n1);
            lines.awaitOut("\"event\":\"active\"");
            n2.close();
            lines.awaitOut("\"event\":\"absent\"");
            n1.close();
            lines.awaitErr("trying again");
            n2 = join(startNode("n1", "listen", TestNodes.address(n1)));
            lines.awaitOut("\"event\":\"back\"");
            assertThat(run(n2, "leave").code()).isZero();
            lines.awaitOut("\"event\":\"left\"");
            text.awaitOut("Z  n2  left\n");
            assertThat(lines.out().lines())
                    .map(line -> json(line).get("name").asString() + " "
                            + json(line).get("event").asString())
                    .startsWith("n1 member", "n2 joined", "n2 active", "n2 absent", "n2 back")
                    .endsWith("n2 left");
        }
    }

    @Test
    void tailReportsTheContactOfItsNode() throws IOException {
        Rumor n1 = startNode("n1");
        Rumor n2 = join(n1);
        RunningCommand text = start(n1, "tail --from start --limit 1 --contact");
        RunningCommand lines = start(n1, "tail --from start --limit 1 --contact --json --consumer c");
        n2.close();
        text.awaitErr("rumor: the node has been out of contact for ");
        lines.awaitOut("{\"contact\":false,\"out_of_contact_ms\":");
        join(n1);
        text.awaitErr("rumor: the node is in contact again\n");
        lines.awaitOut("{\"contact\":true}\n");
        n1.broadcast("", "end".getBytes(UTF_8));
        assertThat(text.result().out()).isEqualTo("end\n");
        assertThat(lines.result().code()).isZero();
    }

    @Test
    void theLagOfAConsumerOnAnAbsentHostIsUnknown() throws IOException {
        Rumor n1 = startNode("n1");
        Rumor n2 = join(n1);
        run(n2, "broadcast x");
        run(n2, "tail --from start --limit 1 --consumer c");
        run(n2, "broadcast --wait all --within 2m y");
        n2.close();
        assertThat(run(n1, "consumers").out()).containsPattern("\nn2 +c +\\* .*  unknown\n");
    }

    /// Returns the id of a record that the consumer `c` has yet to handle.
    private static String broadcastToConsumer(Rumor node) {
        // The status of a record leaves out consumers that began later.
        run(node, "broadcast first");
        run(node, "tail --from start --limit 1 --consumer c");
        return run(node, "broadcast x").out().strip();
    }

    @Test
    void aRepeatingHandlerContinuesAfterARestartOfItsDaemon() throws IOException {
        Rumor n1 = startNode("n1");
        String id = broadcastToConsumer(n1);
        RunningCommand tail = start(n1, "tail --limit 1 --consumer c --exec", "test -e '" + home + "/go'");
        tail.awaitErr("next attempt");
        n1.close();
        tail.awaitErr("trying again");
        Files.createFile(home.resolve("go"));
        Rumor restarted = startNode("n1", "listen", TestNodes.address(n1));
        assertThat(tail.result().code()).isZero();
        assertThat(run(restarted, "status " + id).out()).endsWith("handled on 1 of 1 hosts\n");
    }

    @Test
    void aHandlerSaysThatItsResultWaitsForTheDaemon() throws IOException {
        Rumor n1 = startNode("n1");
        String id = broadcastToConsumer(n1);
        String command = "cd '" + home + "'; echo run >>runs; until [ -e go ]; do sleep 0.1; done";
        RunningCommand tail = start(n1, "tail --limit 1 --consumer c --exec", command);
        await().until(() -> Files.exists(home.resolve("runs")));
        n1.close();
        Files.createFile(home.resolve("go"));
        tail.awaitErr("record " + id + ": cannot give the result to the daemon; trying again");
        Rumor restarted = startNode("n1", "listen", TestNodes.address(n1));
        assertThat(tail.result().code()).isZero();
        assertThat(tail.result().err()).containsOnlyOnce("cannot give the result");
        assertThat(home.resolve("runs")).hasContent("run");
        assertThat(run(restarted, "status " + id).out()).endsWith("handled on 1 of 1 hosts\n");
    }
}
