package dev.rumor.consul;

import static dev.rumor.TestCommands.cli;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.consul.AgentClient.Answer;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The behaviour that a comparison with one Consul agent cannot show: several daemons, outages and rights.
@Tag("discovery")
class ConsulCatalogIT {

    private static final String REGISTER = "agent/service/register";
    private static final String HEALTH = "health/service/web?passing";

    private final Map<String, DaemonNode> nodes = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.values().forEach(DaemonNode::close);
    }

    private AgentClient start(String name, String... settings) throws IOException {
        Stream<String> own = Stream.of("name=" + name, "tag=zone=" + name, "data-dir=" + directory.resolve(name));
        nodes.put(
                name,
                AgentClient.startDaemon(Stream.concat(own, Stream.of(settings)).toArray(String[]::new)));
        return AgentClient.whenReady(nodes.get(name));
    }

    private AgentClient join(String name, AgentClient seed) throws IOException {
        return start(name, "seeds=" + seed.get("status/leader").json().asString());
    }

    /// Repeats a blocking query like a client. A missed change ends in the timeout of the request.
    private static Answer follow(AgentClient daemon, Answer last, String... ports) {
        Answer next = daemon.get(HEALTH + "&index=" + last.index());
        assertThat(Long.parseLong(next.index())).isGreaterThan(Long.parseLong(last.index()));
        return next.each("/Service/Port").equals(List.of(ports)) ? next : follow(daemon, next, ports);
    }

    @Test
    void aBlockedQueryMissesNoChangeOnAlternatingDaemonsOrAcrossARestart() throws IOException {
        AgentClient first = start("n1");
        List<AgentClient> both = List.of(first, join("n2", first));
        Answer last = first.get(HEALTH);
        for (int port = 1; port <= 10; port++) {
            AgentClient daemon = both.get(port % 2);
            CompletableFuture<Answer> blocked = first.send("GET", HEALTH + "&index=" + last.index(), "");
            first.put(REGISTER, "{'Name':'web','Port':" + port + ",'Check':{'TTL':'1h','Status':'passing'}}");
            assertThat(blocked.join().index()).isNotEqualTo(last.index());
            last = follow(daemon, last, "" + port);
        }
        String unchanged = HEALTH + "&wait=10ms&index=";
        await().untilAsserted(() -> {
            Answer current = both.getLast().get(unchanged + first.get(HEALTH).index());
            assertThat(both.getLast().get(unchanged + current.index())).isEqualTo(current);
        });

        nodes.remove("n2").close();
        first.put("agent/check/fail/service:web", "");
        AgentClient restarted = join("n2", first);
        last = follow(restarted, last);
        first.put("agent/check/pass/service:web", "");
        last = follow(restarted, last, "10");

        String index = restarted.get("catalog/services").index();
        CompletableFuture<Answer> names = restarted.send("GET", "catalog/services?index=" + index, "");
        first.put(REGISTER, "{'Name':'web','ID':'web2','Port':11}");
        assertThat(names.join().index()).isNotEqualTo(index);
        first.put("agent/service/deregister/web", "");
        follow(restarted, last, "11");
    }

    @Test
    void anAbsentMemberIsCriticalUntilTheNodeIsIsolated() throws IOException {
        AgentClient first = start("n1");
        join("n2", first).put(REGISTER, "{'Name':'web','Port':2}");
        join("n3", first).put(REGISTER, "{'Name':'web','Port':3}");
        await().until(() -> first.get(HEALTH).each("/Node/Meta/zone").equals(List.of("n2", "n3")));
        assertThat(first.get(HEALTH + "&near=n3").each("/Node/Node")).containsExactly("n3", "n2");
        assertThat(first.get(HEALTH + "&node-meta=zone:n3").each("/Node/Node")).containsExactly("n3");
        Answer last = first.get(HEALTH);

        nodes.remove("n3").close();
        follow(first, last, "2");
        assertThat(first.get("health/service/web").each("/Checks/0/Status")).containsExactly("passing", "critical");
        Rumor node = nodes.get("n1").rumor();
        assertThat(cli(node, "status")).doesNotContain("isolated");
        assertThat(cli(node, "status", "--json")).contains("\"isolated\":false");

        nodes.remove("n2").close();
        await().until(() -> first.get("agent/members").each("/Status").equals(List.of("1", "4", "4")));
        assertThat(first.get(HEALTH).each("/Service/Port")).contains("2");
        assertThat(first.get(HEALTH).each("/Checks/0/Status")).containsOnly("passing");
        assertThat(first.get("health/state/critical").each("/Node")).containsExactly("n2", "n3");
        assertThat(cli(node, "status")).containsPattern("isolated +at least half of the members are absent");
        assertThat(cli(node, "status", "--json")).contains("\"isolated\":true");
    }

    @Test
    void aClientSeesAndChangesOnlyItsServicesAlsoIfAResultIsCached() throws IOException {
        Token token = Token.generate("ops", Token.Trust.ofKeys(List.of()));
        Path access = Files.writeString(directory.resolve("access"), "ops token " + token.id() + "\nops admin");
        AgentClient agent = start(
                "n1",
                "secret-file=" + Files.writeString(directory.resolve("secret"), ClusterSecrets.generate()),
                "access-file=" + access,
                "consul-loopback-rights=discover web register web");
        String asAdmin = "?token=" + URLEncoder.encode(token.bearer(), UTF_8);
        agent.put(REGISTER + asAdmin, "{'Name':'hidden','Check':{'TTL':'1h'}}");
        agent.put(REGISTER, "{'Name':'web'}");

        String reads = "health/service/hidden health/checks/hidden health/node/n1 health/state/any catalog/services"
                + " catalog/service/hidden catalog/node/n1 agent/services agent/checks agent/service/hidden"
                + " agent/health/service/id/hidden";
        for (String path : reads.split(" ")) {
            assertThat(agent.get(path + asAdmin).body()).as(path).contains("hidden");
            assertThat(agent.get(path).body()).as(path).doesNotContain("hidden");
        }
        assertThat(agent.get(HEALTH).each("/Service/ID")).containsExactly("web");
        assertThat(agent.get("agent/health/service/name/hidden").status()).isEqualTo(403);
        String writes = "service/register service/deregister/hidden service/maintenance/hidden?enable=1"
                + " maintenance?enable=1 check/pass/service:hidden check/deregister/service:hidden";
        for (String path : writes.split(" ")) {
            assertThat(agent.tryPut("agent/" + path, "{'Name':'web','ID':'hidden'}")
                            .status())
                    .as(path)
                    .isEqualTo(403);
        }
        assertThat(agent.get("health/service/none?filter=Nothing==1").status()).isEqualTo(400);
    }
}
