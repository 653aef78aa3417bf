package dev.rumor.containers;

import static dev.rumor.containers.ChartPods.address;
import static dev.rumor.containers.ChartPods.rumor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.acceptance.Program;
import dev.rumor.deploy.ApiServer;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.deploy.HelmChart;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.node.TestTimeout;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Connects an application by the steps of docs/guides/kubernetes.md. A real `kube-proxy` in the network namespace of
/// its
/// container routes the service of the chart. The test replaces the kubelet and the controller of the endpoints.
///
/// `HelmIT` shows that the plain manifests have the same services and settings.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("kubernetes")
class ChartConsumerIT {

    private static final DocumentationPage GUIDE = DocumentationPage.read("docs/guides/kubernetes.md");
    private static final String PYTHON = System.getenv().getOrDefault("PYTHON_IMAGE", "python:3.13-slim");

    private static final String CONSUMER = """
        import signal, rumor
        rumor.Rumor().consume("cache.*", lambda record: None, on_gap=lambda: None, name="purge")
        signal.pause()
        """;

    /// Uses only the standard library and the authority, and opens a new connection for each request.
    private static final String DAEMONS = """
        import json, os, re, ssl, sys, urllib.request as http
        tls = ssl.create_default_context(cadata=sys.argv[1])
        bearer = re.search("^bearer (.*)", open(os.environ["RUMOR_TOKEN_FILE"]).read(), re.M)[1]
        for url in [f"https://{host}:7500" for host in (os.environ["RUMOR_NODE"], "rumor-client")] * 15:
            request = http.Request(url + "/v1/status", headers={"Authorization": "Bearer " + bearer})
            print(json.load(http.urlopen(request, context=tls, timeout=10))["name"])
        """;

    private static final String ENDPOINTS = """
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata: {name: rumor-client, labels: {kubernetes.io/service-name: rumor-client}}
        addressType: IPv4
        ports: [{name: gossip, port: 7400}, {name: http, port: 7500}]
        endpoints: [%s]
        """;

    /// The containers by the name of the pod, which is also that of its node.
    private final Map<String, String> daemons = new TreeMap<>();

    private final List<Program> proxies = new ArrayList<>();

    @TempDir
    private Path directory;

    private ChartPods pods;
    private ApiServer server;
    private List<HasMetadata> chart;

    @BeforeEach
    void startApiServer(RumorImage image) throws IOException {
        Stream.of("kube-proxy", "nft", "ip").forEach(ExternalTool::required);
        PacketFilter.require();
        pods = new ChartPods(image);
        server = new ApiServer(directory, pods.gateway());
        server.start();
    }

    @AfterEach
    void remove() {
        proxies.forEach(Program::stop);
        if (server != null) {
            server.close();
        }
        if (pods != null) {
            pods.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DaemonSet", "StatefulSet"})
    void aConsumerVerifiesItsDaemonAndStaysWithIt(String kind, RumorImage image) throws IOException {
        install(kind);
        Stream.of("rumor-0", "rumor-1", "rumor-2").forEach(name -> startDaemon(name, name));
        Members.awaitConnected(3, command -> rumor(daemons.get("rumor-0"), command));
        publishEndpoints();
        server.kubectl("create namespace web");
        runDocumented("rumor access grant");
        shell("rumor authority --secret-file ~/rumor-credentials/cluster.secret > ~/ca.crt");
        ExampleApplication web = startApplication();

        String first = awaitDaemon(web);
        String ofCommands = daemonOfCommands(web, image);
        // kube-proxy keeps a pod at one daemon for each port. Only the DaemonSet gives all ports the same one.
        if (kind.equals("DaemonSet")) {
            assertThat(List.of(first, ofCommands)).containsOnly("rumor-1");
        }
        Docker.run("exec", "--detach", web.container(), "python3", "-c", CONSUMER);
        assertHandledAt(first);

        // The daemon loses its data, and with it its own certificate.
        String lost = daemons.remove(first);
        publishEndpoints();
        Docker.run("stop", "--time=60", lost);
        if (kind.equals("StatefulSet")) {
            shell("rumor evict --yes --token-file ~/ops.token " + first);
        }
        startDaemon(first, "new");
        Members.awaitConnected(3, command -> rumor(daemons.get(first), command));
        publishEndpoints();
        assertHandledAt(awaitDaemon(web));
    }

    private void install(String kind) {
        chart = HelmChart.render("kind: " + kind);
        runDocumented("rumor init", "--set kind=" + kind);
    }

    private void startDaemon(String name, String data) {
        String credentials = "--volume=" + mount("rumor", "rumor") + ":/credentials";
        daemons.put(name, pods.startDaemon(chart, name, credentials, data));
    }

    private void publishEndpoints() throws IOException {
        String endpoints = daemons.entrySet().stream()
                .map(each -> "{addresses: [%s], nodeName: %s}".formatted(address(each.getValue()), each.getKey()))
                .collect(Collectors.joining(", "));
        Path file = Files.writeString(directory.resolve("endpoints.yaml"), ENDPOINTS.formatted(endpoints));
        server.kubectl("apply --filename " + file);
    }

    /// Starts the pod of the guide on the node `rumor-1`.
    private ExampleApplication startApplication() {
        Pod pod = new KubernetesSerialization()
                .unmarshal(GUIDE.blocks("yaml").findFirst().orElseThrow().text());
        Container web = pod.getSpec().getContainers().getFirst();
        String secret = pod.getSpec().getVolumes().getFirst().getSecret().getSecretName();
        String service = server.kubectl("get service rumor-client -o jsonpath={.spec.clusterIP}");
        List<String> words = new ArrayList<>();
        web.getEnv().forEach(each -> words.add("--env=" + each.getName() + "=" + each.getValue()));
        words.addAll(List.of(
                "--volume=" + mount(pod.getMetadata().getNamespace(), secret) + ":"
                        + web.getVolumeMounts().getFirst().getMountPath() + ":ro",
                "--volume=" + Checkout.ROOT.resolve("client/python") + ":/client:ro",
                "--env=PYTHONPATH=/client",
                "--add-host=rumor-client.rumor.svc:" + service,
                "--add-host=rumor-client:" + service));
        words.addAll(List.of(PYTHON, "python3", "-c", "import signal; signal.pause()"));
        String container = pods.start(words.toArray(String[]::new));
        startProxy(container, service);
        return new ExampleApplication(container);
    }

    /// The options for conntrack keep the limits of this machine.
    private void startProxy(String container, String service) {
        String script = """
            ip route add %s dev eth0
            exec kube-proxy --kubeconfig=kubeconfig --proxy-mode=nftables --hostname-override=rumor-1 \
              --conntrack-max-per-core=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0 \
              --oom-score-adj=0 --bind-address=%s
            """.formatted(service, address(container));
        shell("""
            kubectl create --filename - <<END
            apiVersion: v1
            kind: Node
            metadata: {name: rumor-1}
            status: {addresses: [{type: InternalIP, address: %s}]}
            END
            """.formatted(address(container)));
        long pid = Long.parseLong(Docker.run("inspect", "--format={{.State.Pid}}", container));
        List<String> command =
                PacketFilter.inNetworkOf(pid, "env", "PATH=" + System.getenv("PATH"), "sh", "-ec", script);
        proxies.add(Program.start(
                directory, command.getFirst(), command.stream().skip(1).toArray(String[]::new)));
    }

    /// Returns the daemon that all HTTPS connections of the application reach.
    private String awaitDaemon(ExampleApplication web) throws IOException {
        String authority = Files.readString(directory.resolve("ca.crt"));
        List<String> names = await("a verified daemon")
                .failFast(() -> assertThat(proxies)
                        .allSatisfy(each -> assertThat(each.isAlive())
                                .as("%s", each.errorLines())
                                .isTrue()))
                .ignoreExceptionsInstanceOf(Docker.CommandFailedException.class)
                .until(() -> web.python(DAEMONS, authority).lines().toList(), lines -> lines.size() == 30);
        assertThat(names).containsOnly(names.getFirst());
        return names.getFirst();
    }

    /// Returns the daemon that all commands in the pod of the application reach.
    private String daemonOfCommands(ExampleApplication web, RumorImage image) {
        String service = server.kubectl("get service rumor-client -o jsonpath={.spec.clusterIP}");
        String status = "run --rm --user=0 --network=container:%1$s --volumes-from=%1$s %2$s status --node=%3$s"
                        .formatted(web.container(), image.name(), service)
                + " --token-file=/run/secrets/rumor/web.token --timeout=" + TestTimeout.OPTION;
        List<String> names = Stream.generate(() -> Docker.run(status.split(" ")).split("\\s+")[1])
                .limit(5)
                .toList();
        assertThat(names).containsOnly(names.getFirst());
        return names.getFirst();
    }

    private void assertHandledAt(String name) {
        String daemon = daemons.get(name);
        await("the consumer")
                .ignoreExceptionsInstanceOf(Docker.CommandFailedException.class)
                .until(() -> rumor(daemon, "consumers")
                        .lines()
                        .anyMatch(line -> line.contains("purge") && line.contains(name)));
        for (String sender : daemons.values()) {
            assertThat(rumor(sender, "broadcast --topic cache.pages /prices --wait handled --within 5m"))
                    .contains("handled on 1 of 1 hosts");
        }
    }

    /// Writes the files of a secret to a new directory.
    private Path mount(String namespace, String name) {
        Secret secret = new KubernetesSerialization()
                .unmarshal(server.kubectl("get secret " + name + " -o json -n " + namespace));
        try {
            Path files = Files.createTempDirectory(directory, name);
            for (var each : secret.getData().entrySet()) {
                Files.write(files.resolve(each.getKey()), Base64.getDecoder().decode(each.getValue()));
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Runs the first block with this text, without the lines that wait for a kubelet.
    private void runDocumented(String content, String... helmOptions) {
        String block = GUIDE.blocks("sh")
                .map(DocumentationPage.Block::text)
                .filter(text -> text.contains(content))
                .findFirst()
                .orElseThrow();
        shell(block.replaceAll("(?m)^kubectl (rollout|exec) .*", "")
                .replaceAll("(?m)^helm .*", "$0 " + String.join(" ", helmOptions)));
    }

    /// The address of a daemon replaces the forwarded port. Without the variables of the developer, `kubectl` and
    /// `helm`
    /// know only the server of this test.
    private void shell(String script) {
        String node =
                daemons.values().stream().map(ChartPods::address).findFirst().orElse("");
        ExternalTool.required("env")
                .run(
                        script,
                        "-i",
                        "HOME=" + directory,
                        "KUBECONFIG=" + directory.resolve("kubeconfig"),
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "PATH=" + Checkout.ROOT + ":" + System.getenv("PATH"),
                        "RUMOR_NODE=" + node,
                        "bash",
                        "-e");
    }
}
