package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.rumor.docs.DocumentationPage;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.NodeSettings;
import dev.rumor.program.ProgramSettings;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks `deploy/kubernetes`: all fields exist in the Kubernetes schema, and all references are valid.
class KubernetesTest {

    private final StatefulSet daemons = KubernetesManifests.one(StatefulSet.class);
    private final PodSpec pod = daemons.getSpec().getTemplate().getSpec();
    private final Container daemon = pod.getContainers().getFirst();

    @Test
    void allFieldsExist() {
        assertThat(KubernetesManifests.all())
                .hasSize(5)
                .allSatisfy(each ->
                        assertThat(KubernetesManifests.unknownFields(each)).isEmpty());
    }

    @Test
    void theObjectsInTheDocumentationAreValid() {
        Stream<DocumentationPage.Block> examples =
                DocumentationPage.read("docs/guides/kubernetes.md").blocks("yaml");
        assertThat(examples.map(each -> KubernetesManifests.parse(each.text())))
                .allSatisfy(each ->
                        assertThat(KubernetesManifests.unknownFields(each)).isEmpty())
                .extracting(HasMetadata::getKind)
                .containsExactly("Pod", "NetworkPolicy");
    }

    /// Kubernetes stops ordinary containers at the same time, and an init container that restarts after them.
    @Test
    void theSidecarFindsTheFirstFilesAndEndsAfterItsProgram() {
        Pod example = (Pod) KubernetesManifests.parse(Checkout.read("deploy/kubernetes/example/sidecar.yaml"));
        assertThat(KubernetesManifests.unknownFields(example)).isEmpty();
        assertThat(example.getSpec().getInitContainers())
                .extracting(each -> String.join(" ", each.getCommand()), Container::getRestartPolicy)
                .containsExactly(
                        tuple("rumor apply --before-start /etc/rumor/jobs", null),
                        tuple("rumor apply --temporary --stops-after-program /etc/rumor/jobs", "Always"));
        assertThat(example.getSpec().getTerminationGracePeriodSeconds()).isGreaterThan(60);
    }

    /// With `RUMOR_TLS_CA`, a client would need a second file, and with `RUMOR_URL`, the pod would name two ports.
    @Test
    void anApplicationGetsOnlyOneAddressAndAToken() {
        String text = DocumentationPage.read("docs/guides/kubernetes.md")
                .blocks("yaml")
                .findFirst()
                .orElseThrow()
                .text();
        assertThat(((Pod) KubernetesManifests.parse(text))
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getEnv())
                .extracting(EnvVar::getName)
                .containsExactly("RUMOR_NODE", "RUMOR_TOKEN_FILE");
    }

    @Test
    void misspeltFieldsAreDetected() {
        HasMetadata misspelt = KubernetesManifests.parse(Checkout.read("deploy/kubernetes/statefulset.yaml")
                .replace("replicas:", "replicaz:")
                .replace("imagePullPolicy:", "imagePulPolicy:"));
        assertThat(KubernetesManifests.unknownFields(misspelt))
                .containsExactlyInAnyOrder(
                        "StatefulSet.spec.replicaz", "StatefulSet.spec.template.spec.containers[0].imagePulPolicy");
        assertThatThrownBy(() -> KubernetesManifests.parse(
                        Checkout.read("deploy/kubernetes/statefulset.yaml").replace("replicas: 5", "replicas: five")))
                .hasMessageContaining("five");
    }

    @Test
    void theKustomizationContainsAllFilesExceptTheServiceMonitor() {
        List<String> files = KubernetesManifests.files();
        String kustomization = Checkout.read("deploy/kubernetes/kustomization.yaml");
        assertThat(files)
                .allSatisfy(file -> assertThat(kustomization.contains("\n  - " + file + "\n"))
                        .as(file)
                        .isEqualTo(!file.equals("servicemonitor.yaml")));
    }

    @Test
    void allSelectorsMatchThePods() {
        Map<String, String> labels =
                daemons.getSpec().getTemplate().getMetadata().getLabels();
        assertThat(labels.entrySet())
                .containsAll(daemons.getSpec().getSelector().getMatchLabels().entrySet())
                .containsAll(KubernetesManifests.one(PodDisruptionBudget.class)
                        .getSpec()
                        .getSelector()
                        .getMatchLabels()
                        .entrySet());
        assertThat(KubernetesManifests.all(Service.class)).hasSize(2).allSatisfy(service -> {
            assertThat(labels.entrySet())
                    .containsAll(service.getSpec().getSelector().entrySet());
            assertThat(service.getSpec().getPorts())
                    .allSatisfy(port -> assertThat(daemon.getPorts())
                            .filteredOn(each ->
                                    each.getName().equals(port.getTargetPort().getStrVal()))
                            .extracting(ContainerPort::getContainerPort)
                            .containsExactly(port.getPort()));
        });
    }

    /// A daemon becomes ready only after it has found another one, so the service must also list daemons that
    /// are not ready.
    @Test
    void daemonsFindEachOtherBeforeTheyAreReady() {
        assertThat(daemons.getSpec().getPodManagementPolicy()).isEqualTo("Parallel");
        Service headless = KubernetesManifests.all(Service.class).stream()
                .filter(each ->
                        each.getMetadata().getName().equals(daemons.getSpec().getServiceName()))
                .findFirst()
                .orElseThrow();
        assertThat(headless.getSpec().getClusterIP()).isEqualTo("None");
        assertThat(headless.getSpec().getPublishNotReadyAddresses()).isTrue();
        assertThat(config().get(NodeSettings.SEEDS))
                .hasToString("[" + headless.getMetadata().getName() + ":7400]");
        assertThat(config().get(NodeSettings.ADVERTISE))
                .hasToString("rumor-0." + headless.getMetadata().getName() + ":7400");
    }

    /// Only the daemon that has sent a record accepts its acknowledgement.
    @Test
    void aClientStaysWithItsDaemon() {
        assertThat(KubernetesManifests.all(Service.class))
                .filteredOn(each -> each.getMetadata().getName().equals("rumor-client"))
                .extracting(each -> each.getSpec().getSessionAffinity())
                .containsExactly("ClientIP");
    }

    /// The configuration that results from the arguments of the container.
    private NodeConfig config() {
        assertThat(daemon.getArgs()).startsWith("daemon");
        Map<String, String> settings = KubernetesManifests.settings(daemon, "rumor-0");
        settings.putAll(Map.of("name", "rumor-0", "data-dir", "/data"));
        return ProgramSettings.config(settings);
    }

    /// After a partition, a log can have three times its limit. A save needs a second copy of the keys.
    @Test
    void theVolumeHoldsTheLargestLogAndAllKeys() {
        long needed = 3 * config().get(NodeSettings.RETAIN_HARD) + 2 * config().get(NodeSettings.MAX_KEYS_BYTES);
        var claim = daemons.getSpec().getVolumeClaimTemplates().getFirst().getSpec();
        var size = claim.getResources().getRequests().get("storage");
        assertThat(size.getNumericalAmount().longValue()).isGreaterThan(needed);
    }

    @Test
    void theChartHasTheVersionOfTheProgram() {
        String version = Checkout.read("pom.xml").replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");
        assertThat(Checkout.read("deploy/helm/rumor/Chart.yaml").lines())
                .contains("version: " + version, "appVersion: " + version);
    }

    @Test
    void theProbesUseExistingPaths() {
        assertThat(Stream.of(daemon.getStartupProbe(), daemon.getLivenessProbe(), daemon.getReadinessProbe()))
                .extracting(Probe::getHttpGet)
                .allSatisfy(get -> assertThat(get.getPort().getStrVal()).isEqualTo("http"))
                .extracting(get -> get.getPath())
                .containsExactly("/live", "/live", "/ready");
    }

    @Test
    void onlyMountedDirectoriesAreWritable() {
        assertThat(daemon.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
        assertThat(daemon.getVolumeMounts())
                .filteredOn(each -> !Boolean.TRUE.equals(each.getReadOnly()))
                .extracting(VolumeMount::getMountPath)
                .containsExactlyInAnyOrder("/data", "/tmp");
        Stream<String> volumes = Stream.concat(
                daemons.getSpec().getVolumeClaimTemplates().stream()
                        .map(each -> each.getMetadata().getName()),
                pod.getVolumes().stream().map(each -> each.getName()));
        assertThat(volumes)
                .containsExactlyInAnyOrderElementsOf(daemon.getVolumeMounts().stream()
                        .map(VolumeMount::getName)
                        .toList());
    }

    /// Another user could not write to the volume.
    @Test
    void thePodRunsAsTheUserOfTheImage() {
        String user = Checkout.read("Dockerfile").replaceAll("(?s).*\nUSER (\\d+):\\d+\n.*", "$1");
        assertThat(pod.getSecurityContext().getRunAsUser()).hasToString(user);
        assertThat(pod.getSecurityContext().getFsGroup()).hasToString(user);
    }

    /// `HelmIT` connects with these settings.
    @Test
    void theServiceMonitorVerifiesTheDaemons() {
        var tls = KubernetesManifests.one(ServiceMonitor.class)
                .getSpec()
                .getEndpoints()
                .getFirst()
                .getTlsConfig();
        assertThat(tls.getInsecureSkipVerify()).isNull();
        assertThat(tls.getCa().getSecret().getKey()).isEqualTo("ca.crt");
        assertThat(KubernetesManifests.settings(daemon, "rumor-0")
                        .get("http-hosts")
                        .split(", "))
                .contains(tls.getServerName());
    }

    @Test
    void theServiceMonitorFindsEveryDaemonOnce() {
        ServiceMonitor monitor = KubernetesManifests.one(ServiceMonitor.class);
        assertThat(KubernetesManifests.all(Service.class).stream()
                        .filter(service -> service.getMetadata()
                                .getLabels()
                                .entrySet()
                                .containsAll(monitor.getSpec()
                                        .getSelector()
                                        .getMatchLabels()
                                        .entrySet())))
                .hasSize(1)
                .allSatisfy(service -> assertThat(service.getSpec().getPorts())
                        .anyMatch(port -> port.getName()
                                .equals(monitor.getSpec()
                                        .getEndpoints()
                                        .getFirst()
                                        .getPort())));
    }
}
