package dev.rumor.deploy;

import static dev.rumor.deploy.HelmChart.CHART;
import static dev.rumor.deploy.HelmChart.render;
import static dev.rumor.deploy.HelmChart.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.security.Token;
import dev.rumor.docs.DocumentationPage;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Installs the chart and the plain manifests in a real API server, and starts daemons with their settings.
@Tag("kubernetes")
class HelmIT {

    private final List<Integer> ports = DaemonProcess.freePorts(2);
    private final List<Integer> httpPorts = DaemonProcess.freePorts(2);

    @TempDir
    private Path directory;

    private String bearer = "none";

    @Test
    void theApiServerAcceptsBothFormsWithAndWithoutHelm() throws IOException {
        try (ApiServer server = new ApiServer(directory, "127.0.0.1")) {
            server.start();
            install(server, "nodes", "DaemonSet", "deploy/kubernetes/daemonset", "privileged");
            install(server, "fixed", "StatefulSet", "deploy/kubernetes", "restricted");
            assertThat(server.kubectl("get services -A --selector app.kubernetes.io/component=client"
                            + " -o jsonpath={..spec.internalTrafficPolicy}"))
                    .isEqualTo("Cluster Cluster Local Local");

            server.kubectl("create namespace web");
            server.kubectl("create serviceaccount default -n web");
            assertThat(server.kubectl("create --validate=strict --filename deploy/kubernetes/example/sidecar.yaml"
                            + " -o jsonpath={.spec.initContainers[1].restartPolicy}"))
                    .isEqualTo("Always");
        }
    }

    private void install(ApiServer server, String namespace, String kind, String manifests, String level)
            throws IOException {
        String plain = namespace + "-plain";
        for (String each : List.of(namespace, plain)) {
            server.kubectl("create namespace " + each);
            server.kubectl("label namespace " + each + " pod-security.kubernetes.io/warn=" + level);
        }
        String chart = CHART + " --set kind=" + kind + " -n " + namespace;
        server.helm("lint --strict " + chart);
        assertThat(server.helm("install rumor " + chart + " --set image.tag=old,priorityClassName=high"))
                .doesNotContain("PodSecurity", "unknown field");
        server.helm("upgrade rumor " + chart);
        server.kubectl("apply --validate=strict --kustomize " + manifests + " -n " + plain);
        assertSameContainer(server, kind, namespace, plain);
        String services = "get services -o jsonpath={..spec.ports}{..spec.sessionAffinityConfig} -n ";
        assertThat(server.kubectl(services + namespace)).isEqualTo(server.kubectl(services + plain));

        assertThat(server.helm("upgrade rumor " + chart + " --set discovery.enabled=true"))
                .contains("https://rumor-client." + namespace + ":8500")
                .doesNotContain("PodSecurity", "unknown field");
        server.kubectl("apply --validate=strict --kustomize " + withDiscovery(manifests, kind) + " -n " + plain);
        assertSameContainer(server, kind, namespace, plain);
        assertThat(server.kubectl(services + namespace))
                .contains("dns-udp", "dns-tcp", "consul", "86400")
                .isEqualTo(server.kubectl(services + plain));
    }

    /// Returns a copy of the manifests in which the component is enabled.
    private Path withDiscovery(String manifests, String name) throws IOException {
        Path copy = directory.resolve(name);
        ExternalTool.required("cp").run("", "-R", "deploy/kubernetes", copy.toString());
        Path file = Path.of(manifests.replace("deploy/kubernetes", copy.toString()), "kustomization.yaml");
        return Files.writeString(file, Files.readString(file).replace("#components", "components"))
                .getParent();
    }

    private static void assertSameContainer(ApiServer server, String kind, String namespace, String plain) {
        String get = "get " + kind + " rumor -o json -n ";
        Container ofChart = container(KubernetesManifests.parse(server.kubectl(get + namespace)));
        Container ofManifests = container(KubernetesManifests.parse(server.kubectl(get + plain)));
        assertThat(KubernetesManifests.settings(ofChart, "n0"))
                .isEqualTo(KubernetesManifests.settings(ofManifests, "n0"));
        assertThat(ofChart)
                .usingRecursiveComparison()
                .ignoringFields("image", "args", "env")
                .isEqualTo(ofManifests);
    }

    @Test
    void valuesBecomeSettings() {
        List<HasMetadata> objects = render("""
            clusterDomain: example.org.
            serviceMonitor: {enabled: true, labels: {release: prometheus}}
            podAnnotations: {team: web}
            extraVolumes: [{name: tls, secret: {secretName: tls}}]
            extraVolumeMounts: [{name: tls, mountPath: /tls}]
            settings:
              max-keys: 2000000
              transient: false
              seeds: [a, b]
              http-hosts: [keys.example.org]
              tls-cert: /tls/$(NODE_NAME).crt
            """);
        assertThat(objects)
                .hasSize(4)
                .flatMap(KubernetesManifests::unknownFields)
                .isEmpty();
        Map<String, String> settings = settings(objects, "n0");
        assertThat(settings)
                .containsAllEntriesOf(Map.of("max-keys", "2000000", "seeds", "a,b", "tls-cert", "/tls/n0.crt"))
                .doesNotContainKeys("transient", "secret-file");
        assertThat(settings.get("http-hosts").split(", "))
                .contains("keys.example.org", "rumor-client.rumor.svc.example.org");
    }

    /// A release of an older chart has none of these values.
    @Test
    void securityIsOnAndDiscoveryIsOffByDefault() {
        for (String values : List.of("{}", "{discovery: null, insecure: null}")) {
            List<HasMetadata> objects = render(values);
            assertThat(objects).hasSize(3);
            assertThat(settings(objects, "n0"))
                    .containsOnlyKeys(
                            "access-file",
                            "secret-file",
                            "http-hosts",
                            "https-authority",
                            "name",
                            "seeds",
                            "transient");
            assertThat(HelmChart.service(objects, "rumor-client").getPorts())
                    .extracting(ServicePort::getPort)
                    .containsExactly(7400, 7500);
        }
    }

    @Test
    void invalidValuesAreRefused() {
        assertThatThrownBy(() -> render("{discovery: {enabled: true}, settings: {dns: 53}}"))
                .hasMessageContaining("settings.dns cannot be changed");
        assertThatThrownBy(() -> render("kind: Deployment")).hasMessageContaining("StatefulSet");
        assertThatThrownBy(() -> render("statefulSet: {replica: 3}")).hasMessageContaining("replica");
        assertThatThrownBy(() -> render("settings: {data-dir: /x}")).hasMessageContaining("cannot be changed");
    }

    @Test
    void aNodeOfTheDaemonSetIsReplacedWithoutAnEvictionAndFollowsTheGrants() throws IOException {
        try (DaemonProcess first = start("DaemonSet", 0);
                DaemonProcess second = start("DaemonSet", 1)) {
            awaitReady(first, 0);
            awaitReady(second, 1);
            grant();
            shell("rumor access change web --allow 'get * set *' --token-file ~/ops.token");
            assertThat(curl(1, "rumor-client.rumor", "/v1/keys/a", "-XPUT", "-dblue"))
                    .endsWith(" 201");
            second.signal("TERM");
            assertThat(second.exitCode()).isZero();

            Files.move(second.dataDirectory(), directory.resolve("destroyed"));
            awaitReady(second.start(), 1);
            assertThat(curl(1, "rumor-client.rumor.svc.cluster.local", "/v1/keys/a"))
                    .isEqualTo("blue 200");

            shell("rumor access revoke web --token-file ~/ops.token");
            assertThat(curl(1, "rumor-client.rumor", "/v1/keys/a")).endsWith(" 401");
        }
    }

    @Test
    void theStatefulSetAnswersUnderTheNamesThatOtherNamespacesUse() throws IOException {
        try (DaemonProcess daemon = start("StatefulSet", 0)) {
            awaitReady(daemon, 0);
            grant();
            for (String service : List.of("rumor-client", "rumor", "n0.rumor")) {
                for (String suffix : List.of(".rumor", ".rumor.svc", ".rumor.svc.cluster.local.")) {
                    assertThat(curl(0, service + suffix + ":7500", "/v1/keys")).endsWith("200");
                }
            }
            assertThat(curl(0, "rumor-client.example.org", "/v1/keys")).endsWith(" 421");
        }
    }

    /// Like Prometheus, curl connects to the address of the pod, and verifies the name in the service monitor.
    @ParameterizedTest
    @ValueSource(strings = {"DaemonSet", "StatefulSet"})
    void bothServiceMonitorsVerifyTheDaemon(String kind) throws IOException {
        try (DaemonProcess daemon = start(kind, 0)) {
            awaitReady(daemon, 0);
            shell("rumor access grant prometheus --allow metrics --token-file ~/ops.token > ~/metrics.token");
            bearer = Token.read(directory.resolve("metrics.token")).bearer();
            runDocumented("rumor authority");
            List<ServiceMonitor> monitors = Stream.concat(
                            KubernetesManifests.all().stream(),
                            render("{serviceMonitor: {enabled: true}, kind: " + kind + "}").stream())
                    .filter(ServiceMonitor.class::isInstance)
                    .map(ServiceMonitor.class::cast)
                    .toList();
            assertThat(monitors).hasSize(2).allSatisfy(monitor -> {
                var tls = monitor.getSpec().getEndpoints().getFirst().getTlsConfig();
                assertThat(tls.getInsecureSkipVerify()).isNull();
                assertThat(tls.getCa().getSecret().getName()).isEqualTo("rumor-metrics");
                shell("curl -sSf --noproxy '*' --oauth2-bearer " + bearer + " --connect-to ::127.0.0.1:"
                        + httpPorts.getFirst() + " --cacert "
                        + tls.getCa().getSecret().getKey() + " https://" + tls.getServerName() + "/metrics");
            });
        }
    }

    /// Replaces only the addresses and the paths, which exist only in a pod.
    private DaemonProcess start(String kind, int index) throws IOException {
        Path credentials = directory.resolve("rumor-credentials");
        if (index == 0) {
            runDocumented("rumor init");
            assertThat(credentials.toFile().list()).containsExactlyInAnyOrder("cluster.secret", "access");
        }
        Map<String, String> settings = settings(render("kind: " + kind), "n" + index);
        assertThat(settings.remove("seeds")).isEqualTo("rumor:7400");
        assertThat(settings.remove(kind.equals("DaemonSet") ? "name" : "advertise"))
                .startsWith("n" + index);
        settings.put("http", "127.0.0.1:" + httpPorts.get(index));
        String[] options = settings.entrySet().stream()
                .map(each -> "--" + each.getKey() + "=" + each.getValue().replace("/credentials", "" + credentials))
                .toArray(String[]::new);
        return new DaemonProcess(directory, "n" + index, ports.get(index), ports.subList(0, index + 1), options)
                .start();
    }

    private void grant() throws IOException {
        runDocumented("rumor access grant");
        bearer = Token.read(directory.resolve("web.token")).bearer();
    }

    /// Runs a block of the guide, without the lines that need Kubernetes.
    private void runDocumented(String content) {
        DocumentationPage.read("docs/guides/kubernetes.md")
                .blocks("sh")
                .filter(block -> block.text().contains(content))
                .forEach(block -> shell(block.text().replaceAll("(?m)^(kubectl|helm) .*", "")));
    }

    /// The first daemon replaces the forwarded port.
    private void shell(String script) {
        ExternalTool.required("env")
                .run(
                        "cd\n" + script,
                        "HOME=" + directory,
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "PATH=" + Checkout.ROOT + ":" + System.getenv("PATH"),
                        "RUMOR_NODE=127.0.0.1:" + ports.getFirst(),
                        "bash",
                        "-e");
    }

    private void awaitReady(DaemonProcess daemon, int index) {
        daemon.awaitReady();
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(
                        () -> assertThat(curl(index, "127.0.0.1", "/ready")).endsWith("200"));
    }

    /// Returns the body and the status.
    private String curl(int index, String host, String path, String... more) {
        List<String> arguments = new ArrayList<>(List.of(more));
        arguments.addAll(List.of("-sS", "--noproxy", "*", "-w", " %{http_code}", "-H", "Host: " + host));
        arguments.addAll(List.of("--oauth2-bearer", bearer, "http://127.0.0.1:" + httpPorts.get(index) + path));
        return ExternalTool.required("curl").run("", arguments.toArray(String[]::new));
    }

    private static Container container(HasMetadata daemons) {
        return HelmChart.pod(List.of(daemons)).getContainers().getFirst();
    }
}
