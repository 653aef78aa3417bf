package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rumor.OneAtATime;
import dev.rumor.acceptance.ExampleOutput;
import dev.rumor.deploy.Checkout;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.docs.DocumentationPage.Example;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Types the commands of the last two pages of the path on fresh hosts with systemd and SSH. `DocumentationIT` runs the
/// first four pages, which need only one machine.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("guides")
public class ProductionIT {

    public static final List<String> PAGES = List.of("docs/guides/production.md", "docs/guides/monitoring.md");

    private static final String IMAGE = System.getenv("HOST_IMAGE");
    private static final String PROMETHEUS_IMAGE = System.getenv("PROMETHEUS_IMAGE");
    private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

    /// The program of the package takes the place of the launcher, which would build it.
    private static final String PREPARE_OPS = """
        set -e
        cp -r /host/checkout /checkout
        dpkg-deb --extract /packages/rumor_*_amd64.deb /program
        ln -s /program/usr/lib/rumor/rumor /checkout/rumor
        mkdir -p /checkout/deploy/target
        ln -s /packages /checkout/deploy/target/release
        ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
        printf 'StrictHostKeyChecking accept-new\\nLogLevel ERROR\\n' >~/.ssh/config
        cat ~/.ssh/id_ed25519.pub
        """;

    private final String network = "rumor-it-" + UUID.randomUUID();
    private final String prometheus = network + "-prometheus";
    private final Map<String, SystemdHost> hosts = new LinkedHashMap<>();
    private final ExampleOutput output = new ExampleOutput();

    /// The commands that have prepared the terminal on `ops`.
    private String terminal = "exec 2>&1; cd /checkout\n";

    @TempDir
    private Path directory;

    @BeforeEach
    void createHosts(RumorImage built) throws IOException {
        Docker.run("network", "create", "--internal", network);
        assumeTrue(IMAGE != null && PROMETHEUS_IMAGE != null, "HOST_IMAGE and PROMETHEUS_IMAGE must name images");
        Path checkout = Files.createDirectories(directory.resolve("ops/checkout/client"))
                .getParent();
        Docker.execute(List.of("cp", "-rL", "client/python", checkout + "/client"), Map.of());
        DocumentationPage.read("docs/guides/keys.md").saveFiles(checkout);
        for (String page : PAGES) {
            DocumentationPage.read(page).saveFiles(checkout);
        }

        String publicKey = boot("ops").sh(PREPARE_OPS);
        for (String name : MEMBERS) {
            boot(name)
                    .sh("mkdir -p /run/sshd ~/.ssh && echo '" + publicKey
                            + "' >~/.ssh/authorized_keys && /usr/sbin/sshd");
        }
    }

    private SystemdHost boot(String name) throws IOException {
        SystemdHost host = SystemdHost.named(name, network, IMAGE, Files.createDirectories(directory.resolve(name)));
        hosts.put(name, host);
        host.awaitSystemd();
        return host;
    }

    @AfterEach
    void removeHosts() {
        Docker.run("rm", "--force", "--volumes", prometheus);
        hosts.values().forEach(SystemdHost::close);
        Docker.run("network", "rm", network);
    }

    @Test
    void thePathEndsWithASecuredClusterWhoseApplicationsConfirmTheirPurges() throws IOException {
        PAGES.stream()
                .flatMap(page -> DocumentationPage.read(page).blocks("console"))
                .flatMap(block -> block.examples().stream())
                .forEach(this::type);

        for (String name : MEMBERS) {
            SystemdHost host = hosts.get(name);
            await().untilAsserted(() ->
                    assertThat(host.sh("tail -n 1 ~/output")).isEqualTo("tea 3 checkout: True caching: True"));
            assertThat(host.sh("! rumor access grant self --allow 'set *' 2>&1"))
                    .contains("cannot sign");
        }
        assertThat(onOps("unset RUMOR_TOKEN_FILE; ./rumor read")).contains("token");
        prometheusScrapesAllDaemons();
    }

    private void type(Example example) {
        String command = example.command();
        if (!example.host().equals("ops")) {
            SystemdHost host = hosts.get(example.host());
            host.start("cd; " + command + " >output 2>&1");
            await().untilAsserted(() ->
                    assertThat(host.sh("cat ~/output || true").lines()).containsSubsequence(example.output()));
        } else if (command.matches("(export|umask) .*")) {
            terminal += command + "\n";
        } else if (command.matches("\\./rumor doctor|curl .*")
                || example.output().contains("handled on 2 of 3 hosts")) {
            // These show a state that takes some time. All other commands must work at their first attempt.
            await().untilAsserted(() -> compare(example));
        } else if (example.output().isEmpty() || example.output().equals(List.of("..."))) {
            hosts.get("ops").sh(terminal + "set -e\n" + command);
        } else {
            compare(example);
        }
    }

    private void compare(Example example) {
        String command = output.withActualIds(example.command());
        // A wait that the page shows as successful must not depend on the speed of the machine.
        if (example.output().contains("handled on 3 of 3 hosts")) {
            command = command.replaceAll(" --within \\w+", "") + " --within " + TestTimeout.OPTION;
        }
        output.check(example, onOps(command).lines().toList());
    }

    private String onOps(String command) {
        return hosts.get("ops").sh(terminal + command + "\ntrue");
    }

    private void prometheusScrapesAllDaemons() throws IOException {
        Path files = Files.createDirectory(directory.resolve("prometheus"));
        Files.writeString(files.resolve("alerts.yaml"), Checkout.read("deploy/prometheus/alerts.yaml"));
        for (String name : List.of("metrics.token", "ca.crt")) {
            Files.writeString(files.resolve(name), onOps("cat " + name));
        }
        // The default interval is a minute.
        Files.writeString(
                files.resolve("prometheus.yml"), "global: {scrape_interval: 2s}\n" + onOps("cat prometheus.yml"));
        Docker.run(
                "run",
                "--detach",
                "--name=" + prometheus,
                "--network=" + network,
                "--network-alias=prometheus",
                "--volume=" + files + ":/files:ro",
                PROMETHEUS_IMAGE,
                "--config.file=/files/prometheus.yml",
                "--storage.tsdb.path=/prometheus");
        await().untilAsserted(() -> assertThat(
                        onOps("curl -s prometheus:9090/api/v1/query --data-urlencode 'query=count(rumor_node_info)'"))
                .contains(",\"3\"]"));
    }
}
