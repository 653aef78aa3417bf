package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/// Consumers, jobs, watches, waits and deployments give the right results when two releases take part.
@Tag("upgrades")
class ProgramsAcrossReleasesIT extends WithLastRelease {

    private static final String WITHIN = "--within=" + TestTimeout.OPTION;

    /// In the two mixed clusters, each host uses the commands of its own release.
    enum Setup {
        OLD_COMMANDS_AT_CURRENT_DAEMONS,
        OLD_SENDER,
        CURRENT_SENDER
    }

    private Setup setup;
    private Host n1;
    private Host n2;

    /// The host `n1` sends, and both hosts run programs.
    @ParameterizedTest
    @EnumSource
    void eachResultIsRight(Setup chosen) throws IOException {
        setup = chosen;
        n1 = cluster.addHost("n1").start(setup == Setup.OLD_SENDER ? old : CURRENT);
        n2 = cluster.addHost("n2").start(setup == Setup.CURRENT_SENDER ? old : CURRENT, "--seeds", n1.address());
        cluster.awaitMembers(List.of(n1.awaitReady(), n2.awaitReady()));
        String version = n1.release().equals(n2.release()) ? Release.CURRENT_CLUSTER_VERSION : old.version();
        await("the cluster version")
                .until(() -> cluster.getJson(n1, "/v1/status")
                        .get("cluster_version")
                        .asString()
                        .equals(version));
        Program tail = start(n2, "tail", "--topic=cache.pages", "--from=start");
        Program watch = start(n2, "watch", "app/", "--json");

        waitForProcesses();
        waitForAFailingConsumer();
        waitForJobs();
        deploy();

        await().untilAsserted(() -> assertThat(tail.outputLines()).containsExactly("/prices", "/news"));
        await().untilAsserted(() -> assertThat(SecuredCluster.events(watch))
                .filteredOn(event -> event.has("key"))
                .map(event -> event.get("value").asString())
                .containsSubsequence("100", "200")
                .endsWith("100"));
    }

    /// Three processes share a name on one host, and a fourth runs on the other.
    private void waitForProcesses() {
        List<Host> hosts = List.of(n1, n2, n2, n2);
        for (int k = 0; k < hosts.size(); k++) {
            start(
                    hosts.get(k),
                    "tail",
                    "--consumer=purge",
                    "--temporary",
                    "--topic=cache.*",
                    "--exec=cat >>${RUMOR_TOPIC}" + k);
        }
        await("four processes").until(() -> {
            Program probe = start(n1, "broadcast", "probe", "--topic=cache.probe", "--wait=handled", "--json");
            return probe.exitCode() == 0
                    && json(probe.outputLines().getFirst()).get("processes").asInt() == 4;
        });

        JsonNode result =
                json(run(n1, 0, "broadcast", "/prices", "--topic=cache.pages", "--wait=handled", WITHIN, "--json"));

        assertThat(result.get("handled_hosts").asInt()).isEqualTo(2);
        assertThat(result.get("processes").asInt()).isEqualTo(4);
        for (int k = 0; k < hosts.size(); k++) {
            assertThat(cluster.file("cache.pages" + k)).hasContent("/prices");
        }
        assertThat(run(n1, 0, "broadcast", "/news", "--topic=cache.pages", "--wait=handled", WITHIN))
                .contains("handled on 2 of 2 hosts (4 processes)");
    }

    private void waitForAFailingConsumer() {
        start(n2, "tail", "--consumer=index", "--topic=search", "--reply", "--attempts=1", "--exec=grep good");
        await("the consumer").until(() -> cluster.get(n1, "/v1/consumers").contains("\"index\""));

        assertThat(run(n1, 0, "broadcast", "good news", "--topic=search", "--wait=handled", WITHIN))
                .contains("handled on 1 of 1 hosts", "n2  index  good news");
        assertThat(run(n1, 4, "broadcast", "bad", "--topic=search", "--wait=handled", WITHIN))
                .contains("handled on 0 of 1 hosts", "n2  index  failed", "exit code 1");
    }

    private void waitForJobs() throws IOException {
        run(n1, 0, "set", "app/rate", "1", "--wait=all", WITHIN);
        for (Host host : List.of(n1, n2)) {
            Path job = Files.createDirectory(cluster.file("job-" + host)).resolve("app.toml");
            Files.writeString(job, """
                    sources = ["app/"]
                    directory = "%1$s"
                    check = 'grep -qxE "[0-9]+" %1$s/rate'
                    """.formatted(rate(host).getParent()));
            start(host, "apply", job.toString());
        }
        await("two jobs").untilAsserted(() -> {
            assertThat(cluster.getJson(n1, "/v1/jobs").findValuesAsString("host"))
                    .contains("n1", "n2");
            assertRate("1");
        });

        assertThat(run(n1, 0, "set", "app/rate", "100", "--wait=handled", WITHIN))
                .contains("handled on 2 of 2 hosts");

        assertRate("100");
    }

    private void deploy() throws IOException {
        String[] deploy = {"deploy", "app.env", "--prefix=app/", "--soak=100ms", "--wait=handled", WITHIN, "--json"};
        Files.writeString(cluster.file("app.env"), "rate=200\n");
        List<String> lines = run(n1, 0, deploy).lines().toList();
        assertThat(json(lines.getLast()).get("handled_hosts").asInt()).isEqualTo(2);
        assertRate("200");

        String id = json(lines.getFirst()).at("/rollout/id").asString();
        assertThat(run(n2, 0, "rollout", "status", id)).contains("completed");
        run(n2, 0, "rollout", "undo", id, "--wait=handled", WITHIN);
        assertRate("100");

        Files.writeString(cluster.file("app.env"), "rate=oops\n");
        assertThat(run(n1, 1, deploy)).contains("the job 'app' failed");
        assertThat(cluster.getJson(n1, "/v1/rollouts").toString())
                .contains("the job 'app' failed: check: the command ended with exit code 1");
        await().untilAsserted(() -> assertRate("100"));
        assertThat(run(n2, 0, "get", "app/rate")).isEqualTo("100");
    }

    private Path rate(Host host) {
        return cluster.file("live-" + host).resolve("rate");
    }

    private void assertRate(String value) {
        assertThat(List.of(n1, n2)).allSatisfy(host -> assertThat(rate(host)).hasContent(value));
    }

    private Program start(Host host, String... arguments) {
        Release commands = setup == Setup.OLD_COMMANDS_AT_CURRENT_DAEMONS ? old : host.release();
        return cluster.startCommand(commands, List.of(host), arguments);
    }

    /// Returns the output, followed by the errors of a command that fails.
    private String run(Host host, int exitCode, String... arguments) {
        Program command = start(host, arguments);
        assertThat(command.exitCode())
                .as(() -> List.of(arguments) + ": " + command.outputLines() + command.errorLines())
                .isEqualTo(exitCode);
        List<String> lines = new ArrayList<>(command.outputLines());
        if (exitCode != 0) {
            lines.addAll(command.errorLines());
        }
        return String.join("\n", lines);
    }

    private static JsonNode json(String line) {
        return OutputNames.parse(line);
    }
}
