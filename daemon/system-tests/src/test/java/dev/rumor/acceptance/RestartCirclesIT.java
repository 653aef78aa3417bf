package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each service lists the next one, and the last one lists the first. The programs register themselves, and a single
/// instance restarts without draining.
@Tag("jobs")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RestartCirclesIT {

    private static final String JOB = """
            sources = ["app/", "service:%2$s"]
            files = ["./%1$s.peb"]
            directory = "../%1$s"
            reload = "restart %1$s %3$d"
            restarts = "%1$s"
            drain = "1s"
            """;

    private static final String RESTART = """
            echo "$(cat "$1/$1")" >>"$1.starts"
            rumor() { '%1$s' "$@" --node=%2$s; }
            rumor service remove "$1"
            sleep 2
            rumor service add "$1" --port="$2" %3$s --interval=1s
            """;

    @RegisterExtension
    private final TestResources resources = new TestResources();

    private final List<DaemonProcess> daemons = new ArrayList<>();
    private final List<JobHost> hosts = new ArrayList<>();

    @TempDir
    private Path root;

    /// The option for a check that always passes.
    private String check;

    @BeforeEach
    void startServer() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.start();
        resources.add(() -> server.stop(0));
        check = "--check-tcp=127.0.0.1:" + server.getAddress().getPort();
    }

    private void addHost(String name, List<String> services) throws IOException {
        Path home = Files.createDirectory(root.resolve(name));
        String[] seeds =
                daemons.stream().map(each -> "--seeds=" + each.address()).toArray(String[]::new);
        DaemonProcess daemon =
                new DaemonProcess(home, name, DaemonProcess.freePorts(1).getFirst(), List.of(), seeds);
        daemons.add(resources.add(daemon.start()));
        daemon.awaitReady();
        JobHost host = resources.add(new JobHost(home, daemon));
        hosts.add(host);
        host.install("restart", RESTART.formatted(Program.LAUNCHER, daemon.address(), check));
        for (int k = 0; k < services.size(); k++) {
            String service = services.get(k);
            String next = services.get((k + 1) % services.size());
            host.write("jobs/" + service + ".toml", JOB.formatted(service, next, 8000 + k));
            host.write(
                    "jobs/" + service + ".peb",
                    "{{ key('v') }}{% for each in service('" + next + "') %} {{ each.member }}{% endfor %}");
            host.write(service + ".starts", "");
            host.rumor("service", "add", service, "--port=" + (8000 + k), check, "--interval=1s");
        }
    }

    private List<List<String>> starts(List<String> services) {
        return hosts.stream()
                .flatMap(host -> services.stream()
                        .map(each -> host.read(each + ".starts").lines().toList()))
                .toList();
    }

    private void awaitRest(List<String> services, String content) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    assertThat(starts(services))
                            .allSatisfy(each -> assertThat(each).endsWith(content));
                    assertThat(hosts.getFirst().rumor("consumers"))
                            .doesNotContain("turn", "draining", "starting", "applying", "failing");
                });
    }

    @ParameterizedTest
    @CsvSource({"shop, n1 n2", "shop stock, n1 n2", "shop stock pay, n1"})
    void aChangeRestartsEachProgramOnceAndANewInstanceStillArrives(String circle, String members) throws IOException {
        List<String> services = List.of(circle.split(" "));
        for (String name : members.split(" ")) {
            addHost(name, services);
        }
        JobHost first = hosts.getFirst();
        first.rumor("set", "app/v", "old");
        hosts.forEach(JobHost::start);
        awaitRest(services, "old " + members);

        first.rumor("set", "app/v", "new", "--wait=handled");

        awaitRest(services, "new " + members);
        assertThat(starts(services))
                .allSatisfy(each -> assertThat(each)
                        .filteredOn(line -> line.startsWith("new"))
                        .hasSize(1));

        first.rumor("service", "add", "shop", "--id=other", "--port=9000");
        awaitRest(List.of(services.getLast()), "new n1 " + members);
        first.rumor("service", "remove", "other");
        awaitRest(services, "new " + members);
    }
}
