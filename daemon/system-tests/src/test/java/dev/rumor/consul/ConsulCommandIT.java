package dev.rumor.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.consul.query.Unsupported;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The `consul` command changes something at one node, and reads it at another.
@Tag("discovery")
class ConsulCommandIT {

    private static final int WRITER = 0;
    private static final int READER = 2;

    @TempDir
    private static Path directory;

    @AutoClose
    private static AgentCluster cluster;

    @BeforeAll
    static void startCluster() throws IOException {
        ExternalTool.required("consul");
        cluster = new AgentCluster(directory);
    }

    private static ClientProcess consul(int node, String arguments) {
        String command = "CONSUL_HTTP_ADDR=" + cluster.address(node) + " consul " + arguments;
        return ClientProcess.start(directory, command.split(" "));
    }

    private static String write(String arguments) {
        return consul(WRITER, arguments).result();
    }

    private static String read(String arguments) {
        return consul(READER, arguments).result();
    }

    private static void awaitLines(String arguments, String... lines) {
        await().untilAsserted(() -> assertThat(read(arguments).lines()).containsExactly(lines));
    }

    private static String base64(String text) {
        return '"' + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)) + '"';
    }

    @Test
    void keysAreWrittenListedExportedAndDeleted() throws IOException {
        write("kv put -flags=18446744073709551615 app/a+b%c one");
        write("kv put app/db/host two");
        awaitLines("kv get -recurse app/", "app/a+b%c:one", "app/db/host:two");
        assertThat(read("kv get -keys app/").lines()).containsExactly("app/a+b%c", "app/db/");
        assertThat(read("kv get -detailed app/a+b%c")).containsPattern("Flags +18446744073709551615");
        assertThat(cluster.rumor(READER).get("app/db/host").orElseThrow().value())
                .asString(UTF_8)
                .isEqualTo("two");

        String exported = read("kv export app/");
        write("kv delete -recurse app/");
        awaitLines("kv get -recurse app/");
        assertThat(consul(READER, "kv get app/db/host").failure()).contains("No key exists");

        Files.writeString(directory.resolve("keys.json"), exported);
        write("kv import @keys.json");
        await().untilAsserted(() -> assertThat(read("kv export app/")).isEqualTo(exported));
    }

    @Test
    void aWatcherOfAPrefixSeesWritesAndDeletions() {
        write("kv put flags/a first");
        awaitLines("kv get -recurse flags/", "flags/a:first");
        try (ClientProcess watcher = consul(READER, "watch -type=keyprefix -prefix=flags/ cat")) {
            watcher.awaitOutput(base64("first"));
            write("kv put flags/b second");
            watcher.awaitOutput(base64("second"));
            write("kv delete flags/a");
            watcher.awaitOutput("[{\"Key\":\"flags/b\"");
        }
    }

    @Test
    void watchersMissNoChangeWhenTheirDaemonRestarts() throws IOException {
        write("kv put mode before");
        write("services register -name=queue -tag=before");
        try (ClientProcess key = consul(READER, "watch -type=key -key=mode cat");
                ClientProcess service = consul(READER, "watch -type=service -service=queue cat")) {
            key.awaitOutput(base64("before"));
            service.awaitOutput("[\"before\"]");
            cluster.node(READER).close();
            write("kv put mode during");
            write("services register -name=queue -tag=during");
            cluster.start(READER);
            key.awaitOutput(base64("during"));
            service.awaitOutput("[\"during\"]");
            write("kv put mode after");
            key.awaitOutput(base64("after"));
        }
    }

    @Test
    void aServiceIsRegisteredMaintainedAndDeregistered() {
        write("services register -name=web -id=web1 -port=8080 -tag=blue -meta=env=test");
        await().untilAsserted(() -> assertThat(read("catalog services -tags")).containsPattern("web +blue"));
        assertThat(read("catalog nodes -service=web"))
                .containsPattern("(?m)^n0 ")
                .hasLineCount(2);
        assertThat(read("catalog services -node=n0").lines()).contains("web");
        try (ClientProcess watcher = consul(READER, "watch -type=checks -service=web cat")) {
            watcher.awaitOutput("[]");
            write("maint -enable -service=web1 -reason=upgrade");
            watcher.awaitOutput("_service_maintenance:web1");
        }
        assertThat(write("maint")).contains("web1", "upgrade");
        assertThat(read("watch -type=service -service=web -passingonly=true")).isEqualTo("[]");
        write("services deregister -id=web1");
        await().untilAsserted(() -> assertThat(read("catalog services")).doesNotContain("web"));
    }

    @Test
    void aServiceIsRegisteredFromAFile() throws IOException {
        Files.writeString(directory.resolve("db.hcl"), """
            service {
              name = "db"
              port = 5432
              check {
                ttl = "24h"
                status = "warning"
              }
            }
            """);
        write("services register db.hcl");
        await().untilAsserted(() ->
                assertThat(read("watch -type=checks -state=warning")).contains("service:db"));
    }

    @Test
    void theMembersAreListed() {
        await().untilAsserted(() -> assertThat(read("members").lines().skip(1))
                .hasSize(AgentCluster.SIZE)
                .allMatch(line -> line.matches("n\\d +127.0.0.1:\\d+ +alive .* dc1 .*")));
        await().untilAsserted(() -> assertThat(read("catalog nodes -filter=Meta.zone==z1"))
                .containsPattern("(?m)^n1 ")
                .hasLineCount(2));
        assertThat(read("catalog datacenters")).isEqualTo("dc1");
    }

    @Test
    void aWatcherReceivesEachEventOnce() {
        try (ClientProcess watcher = consul(READER, "watch -type=event -name=deploy cat")) {
            watcher.awaitOutput("[]");
            for (String payload : List.of("first", "second", "third")) {
                String id = write("event -name=deploy " + payload).replace("Event ID: ", "");
                watcher.awaitOutput(id);
            }
            assertThat(watcher.log()).containsOnlyOnce(base64("first")).containsOnlyOnce(base64("second"));
        }
    }

    @Test
    void locksAndConditionsFailWithAnExplanation() {
        assertThat(consul(WRITER, "lock job touch locked").failure()).contains("501", Unsupported.LOCKS);
        assertThat(directory.resolve("locked")).doesNotExist();
        assertThat(consul(WRITER, "kv put -cas -modify-index=7 job x").failure())
                .contains("501", Unsupported.CAS);
    }
}
