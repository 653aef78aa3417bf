package dev.rumor.containers;

import static dev.rumor.containers.ChartPods.address;
import static dev.rumor.containers.ChartPods.rumor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.HelmChart;
import dev.rumor.docs.DocumentationPage;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs a pod of the Helm chart, CoreDNS and an application as containers.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("kubernetes")
class ChartDiscoveryIT {

    private static final String PYTHON = System.getenv().getOrDefault("PYTHON_IMAGE", "python:3.13-slim");
    private static final String COREDNS = System.getenv().getOrDefault("COREDNS_IMAGE", "coredns/coredns:1.12.1");
    private static final String SERVICE = "rumor-client.rumor.svc";

    private static final String OVER_TCP = """
        import os, socket
        os.environ["RES_OPTIONS"] = "use-vc"
        print(socket.gethostbyname("web.service.rumor"))
        """;

    private static final String STATUS = """
        import ssl, sys, urllib.request as http
        request = http.Request(sys.argv[1] + "/v1/agent/services", headers={"Host": sys.argv[2]})
        try:
            print(http.urlopen(request, context=ssl._create_unverified_context()).status)
        except http.HTTPError as error:
            print(error.code, error.read().decode())
        """;

    private ChartPods pods;
    private String credentials;

    @TempDir
    private Path directory;

    @BeforeEach
    void createNetworkAndSecret(RumorImage image) {
        pods = new ChartPods(image);
        credentials = pods.volume("credentials", "/credentials");
        List<String> run = List.of("docker", "run", "--rm", "--network=none", credentials, image.name());
        Stream.of(
                        List.of(
                                "init",
                                "/credentials",
                                "--as=web",
                                "--allow=register web",
                                "--bearer-file=/credentials/token"),
                        List.of(
                                "authority",
                                "--secret-file=/credentials/cluster.secret",
                                "--output=/credentials/ca.crt"))
                .forEach(words -> Docker.execute(
                        Stream.concat(run.stream(), words.stream()).toList(), Map.of()));
    }

    @AfterEach
    void remove() {
        pods.close();
    }

    @ParameterizedTest
    @CsvSource({"StatefulSet, https", "DaemonSet, http"})
    void anUpgradeEnablesDiscoveryAndKeepsTheData(String kind, String scheme) throws IOException {
        String values = "kind: " + kind + "\ninsecure: " + scheme.equals("http");
        String before = startPod(HelmChart.render(values));
        rumor(before, "service add beside --port 7500");
        Docker.run("stop", "--time=60", before);

        List<HasMetadata> objects = HelmChart.render(values + "\ndiscovery: {enabled: true}");
        String daemon = startPod(objects);
        String url = scheme + "://" + SERVICE + ":8500";
        ExampleApplication web = startApplication(url, daemon, startCoreDns(objects, daemon));
        eventually(() -> assertThat(web.fetch("web.service.consul", "8080/")).containsExactly(web.greeting()));
        eventually(() -> assertThat(web.python(OVER_TCP)).isEqualTo(address(web.container())));
        // This instance has the address that its member advertises.
        eventually(
                () -> assertThat(web.fetch("beside.service.rumor", "7500/live")).hasSize(1));

        assertThat(web.python(STATUS, url, "rumor-client.example.org")).startsWith("421");
        if (scheme.equals("https")) {
            assertThat(web.python(STATUS, url, SERVICE)).contains("403", "requires a token");
            assertThat(web.python(STATUS, url.replace("https", "http"), SERVICE))
                    .contains("403", "must use https");
        }
        Docker.run("stop", "--time=60", web.container());
        assertThat(rumor(daemon, "service list")).contains("beside").doesNotContain("web");
    }

    private String startPod(List<HasMetadata> objects) {
        return pods.startDaemon(objects, "rumor-0", credentials, "data");
    }

    /// Uses the block of the documentation, with the target of the DNS service.
    private String startCoreDns(List<HasMetadata> objects, String daemon) throws IOException {
        int port = HelmChart.service(objects, "rumor-dns")
                .getPorts()
                .getFirst()
                .getTargetPort()
                .getIntVal();
        String block = DocumentationPage.read("docs/guides/kubernetes.md")
                .blocks("text")
                .findFirst()
                .orElseThrow()
                .text();
        assertThat(block).contains("ADDRESS");
        Path file = Files.writeString(
                directory.resolve("Corefile"), block.replace("ADDRESS", address(daemon) + ":" + port));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        return pods.start("--volume=" + file + ":/Corefile:ro", COREDNS, "-conf", "/Corefile");
    }

    /// Like a pod, the application asks CoreDNS directly. The resolver of Docker may forward no query from an internal
    /// network.
    private ExampleApplication startApplication(String url, String daemon, String nameServer) throws IOException {
        Path resolver = Files.writeString(directory.resolve("resolv.conf"), "nameserver " + address(nameServer) + "\n");
        return new ExampleApplication(pods.start(
                "--volume=" + resolver + ":/etc/resolv.conf:ro",
                "--add-host=" + SERVICE + ":" + address(daemon),
                "--env=CONSUL_HTTP_ADDR=" + url,
                "--env=CONSUL_HTTP_TOKEN_FILE=" + (url.startsWith("https") ? "/credentials/token" : ""),
                "--env=CONSUL_CACERT=/credentials/ca.crt",
                credentials,
                "--volume=" + Checkout.ROOT.resolve("deploy/example") + ":/example:ro",
                PYTHON,
                "python3",
                "/example/web.py",
                "--reachable-from=" + SERVICE));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().ignoreExceptionsInstanceOf(Docker.CommandFailedException.class).untilAsserted(assertion);
    }
}
