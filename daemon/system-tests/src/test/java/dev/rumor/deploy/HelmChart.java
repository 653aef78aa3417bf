package dev.rumor.deploy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Renders the chart for the release `rumor` in the namespace `rumor`.
public final class HelmChart {

    static final String CHART = "deploy/helm/rumor --set image.repository=rumor";

    private HelmChart() {}

    public static List<HasMetadata> render(String values) {
        String text =
                ExternalTool.required("helm").run(values, ("template rumor -n rumor " + CHART + " -f -").split(" "));
        return Stream.of(text.split("(?m)^---$"))
                .filter(each -> each.contains("apiVersion"))
                .map(KubernetesManifests::parse)
                .toList();
    }

    /// See [KubernetesManifests#settings].
    public static Map<String, String> settings(List<HasMetadata> objects, String name) {
        return KubernetesManifests.settings(pod(objects).getContainers().getFirst(), name);
    }

    public static PodSpec pod(List<HasMetadata> objects) {
        HasMetadata daemons = objects.stream()
                .filter(each -> each.getKind().endsWith("Set"))
                .findFirst()
                .orElseThrow();
        var template = daemons instanceof DaemonSet perNode
                ? perNode.getSpec().getTemplate()
                : ((StatefulSet) daemons).getSpec().getTemplate();
        return template.getSpec();
    }

    public static ServiceSpec service(List<HasMetadata> objects, String name) {
        return objects.stream()
                .filter(each ->
                        each instanceof Service && each.getMetadata().getName().equals(name))
                .map(each -> ((Service) each).getSpec())
                .findFirst()
                .orElseThrow();
    }
}
