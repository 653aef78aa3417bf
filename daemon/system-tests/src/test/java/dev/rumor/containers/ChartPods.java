package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.HelmChart;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/// Runs the pods of the Helm chart as containers in a network without a route out. The aliases of Docker replace the
/// names that Kubernetes gives to pods and to the service of the seeds.
final class ChartPods implements AutoCloseable {

    /// The name of the network, and the prefix of the volumes.
    private final String id = "rumor-chart-" + UUID.randomUUID();

    private final List<String> containers = new ArrayList<>();
    private final Set<String> volumes = new LinkedHashSet<>();
    private final RumorImage image;

    ChartPods(RumorImage image) {
        this.image = image;
        Docker.run("network", "create", "--internal", id);
    }

    /// The address of this host in the network.
    String gateway() {
        String subnet = Docker.run("network", "inspect", "--format={{(index .IPAM.Config 0).Subnet}}", id);
        return subnet.replaceFirst("0/\\d+$", "1");
    }

    /// Returns the option that mounts a volume.
    String volume(String name, String path) {
        volumes.add(id + "-" + name);
        return "--volume=" + id + "-" + name + ":" + path;
    }

    /// @param credentials the option that mounts the secret at `/credentials`
    /// @param data the name of the volume, which can be new
    String startDaemon(List<HasMetadata> objects, String name, String credentials, String data) {
        // The permissions that the kubelet gives to the volumes of a pod with fsGroup.
        String permissions = "chmod 440 /credentials/*; chown 0 /credentials/*; chgrp -R 65532 /credentials;"
                + " chmod 750 /credentials;"
                + " if mkdir /data/lost+found; then chown -R 0:65532 /data; chmod -R 770 /data; fi";
        String mount = volume(data, "/data");
        Docker.run("run", "--rm", "--network=none", credentials, mount, RumorImage.DEBIAN, "sh", "-ec", permissions);

        PodSpec pod = HelmChart.pod(objects);
        var user = pod.getSecurityContext();
        List<String> words = new ArrayList<>(List.of("--hostname=" + name, "--read-only", "--cap-drop=ALL"));
        words.add("--user=" + user.getRunAsUser() + ":" + user.getRunAsGroup());
        if (pod.getVolumes().stream().anyMatch(each -> each.getSecret() != null)) {
            words.add(credentials + ":ro");
        }
        for (String alias : List.of("rumor", name + ".rumor", name + ".rumor.rumor.svc.cluster.local")) {
            words.add("--network-alias=" + alias);
        }
        words.addAll(List.of("--tmpfs=/tmp:exec", mount, image.name(), "daemon"));
        HelmChart.settings(objects, name).forEach((option, value) -> words.add("--" + option + "=" + value));
        String daemon = start(words.toArray(String[]::new));
        await().untilAsserted(() -> assertThat(Docker.run("logs", daemon)).contains(name + " ready on"));
        return daemon;
    }

    String start(String... arguments) {
        List<String> command = new ArrayList<>(List.of("docker", "create", "--no-healthcheck", "--network=" + id));
        command.addAll(List.of(arguments));
        containers.add(Docker.execute(command, Map.of()));
        return Docker.run("start", containers.getLast());
    }

    static String rumor(String daemon, String words) {
        return Docker.run(("exec " + daemon + " rumor " + words).split(" "));
    }

    static String address(String container) {
        return Docker.run("inspect", "--format={{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", container);
    }

    @Override
    public void close() {
        containers.forEach(each -> Docker.run("rm", "--force", "--volumes", each));
        Docker.run("network", "rm", id);
        volumes.forEach(each -> Docker.run("volume", "rm", "--force", each));
    }
}
