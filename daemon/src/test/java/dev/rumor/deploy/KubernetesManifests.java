package dev.rumor.deploy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The files in `deploy/kubernetes`, parsed with the fabric8 model, which is generated from the Kubernetes
/// schemas.
final class KubernetesManifests {

    private static final Path DIRECTORY = Checkout.ROOT.resolve("deploy/kubernetes");
    private static final KubernetesSerialization MODEL = new KubernetesSerialization();
    private static final List<HasMetadata> ALL = files().stream()
            .flatMap(
                    each -> Stream.of(Checkout.read("deploy/kubernetes/" + each).split("(?m)^---$")))
            .map(KubernetesManifests::parse)
            .toList();

    private KubernetesManifests() {}

    /// All files except the kustomization.
    static List<String> files() {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.filter(Files::isRegularFile)
                    .map(each -> each.getFileName().toString())
                    .filter(each -> !each.equals("kustomization.yaml"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<HasMetadata> all() {
        return ALL;
    }

    static <T extends HasMetadata> List<T> all(Class<T> kind) {
        return all().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    static <T extends HasMetadata> T one(Class<T> kind) {
        return all(kind).getFirst();
    }

    static HasMetadata parse(String document) {
        return MODEL.unmarshal(document);
    }

    /// The options in the arguments of the container, without the dashes. A flag has the value `true`.
    ///
    /// @param name the name of the pod and of its node; the namespace is `rumor`
    static Map<String, String> settings(Container daemon, String name) {
        Map<String, String> fields =
                Map.of("metadata.name", name, "spec.nodeName", name, "metadata.namespace", "rumor");
        List<String> words = new ArrayList<>(daemon.getArgs());
        for (EnvVar each : daemon.getEnv()) {
            String value = fields.get(each.getValueFrom().getFieldRef().getFieldPath());
            words.replaceAll(word -> word.replace("$(" + each.getName() + ")", value));
        }
        Map<String, String> settings = new HashMap<>();
        for (int k = 1; k < words.size(); k++) {
            String option = words.get(k).substring("--".length());
            boolean isFlag = k + 1 == words.size() || words.get(k + 1).startsWith("--");
            settings.put(option, isFlag ? "true" : words.get(++k));
        }
        return settings;
    }

    /// The model stores unknown fields as additional properties. In our files, these are spelling errors.
    static List<String> unknownFields(HasMetadata object) {
        List<String> unknown = new ArrayList<>();
        collect(object.getKind(), object, unknown);
        return unknown;
    }

    private static void collect(String path, Object value, List<String> unknown) {
        if (value instanceof List<?> list) {
            for (int k = 0; k < list.size(); k++) {
                collect(path + "[" + k + "]", list.get(k), unknown);
            }
        } else if (value != null && value.getClass().getName().startsWith("io.fabric8.")) {
            for (Method getter : value.getClass().getMethods()) {
                if (getter.getName().matches("get[A-Z].*") && getter.getParameterCount() == 0) {
                    collect(path, getter.getName().substring(3), get(getter, value), unknown);
                }
            }
        }
    }

    private static void collect(String path, String name, Object value, List<String> unknown) {
        if (name.equals("AdditionalProperties")) {
            ((Map<?, ?>) value).keySet().forEach(each -> unknown.add(path + "." + each));
        } else {
            collect(path + "." + name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1), value, unknown);
        }
    }

    private static Object get(Method getter, Object object) {
        try {
            return getter.invoke(object);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
