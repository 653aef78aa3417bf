package dev.rumor;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.text.SmallFiles;
import dev.rumor.consul.DefinitionJson;
import dev.rumor.consul.JsonFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The definitions in a JSON file in the format of Consul.
@NullMarked
record ServiceFile(List<ServiceDefinition> services, List<CheckDefinition> checks) {

    /// Editors and Kubernetes keep their own files under names that begin with a dot, or have another ending.
    static boolean hasMatchingName(Path file) {
        return String.valueOf(file.getFileName()).matches("(?i)[^.].*\\.(json|hcl)");
    }

    /// @throws IOException with a sentence for the user that names the file
    static ServiceFile read(Path file) throws IOException {
        try {
            if (file.toString().toLowerCase(Locale.ROOT).endsWith(".hcl")) {
                throw new IOException("HCL is not supported; convert the file to JSON");
            } else if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new IOException("it is not a regular file that the user of the daemon may read");
            }
            return parse(JsonFields.parseFile(SmallFiles.read(file)));
        } catch (IOException | IllegalArgumentException invalid) {
            throw new IOException("cannot load the service file " + file + ": " + invalid.getMessage(), invalid);
        }
    }

    private static ServiceFile parse(JsonFields json) {
        ServiceFile file = new ServiceFile(
                all(json, "service").map(DefinitionJson::service).toList(),
                all(json, "check").map(DefinitionJson::check).toList());
        json.refuseOthers("a service file has the fields service, services, check and checks");
        return file;
    }

    private static Stream<JsonFields> all(JsonFields json, String singular) {
        Stream<JsonFields> one = json.has(singular) ? Stream.of(json.object(singular)) : Stream.empty();
        return Stream.concat(one, json.objects(singular + "s").stream());
    }

    /// @throws IOException if two instances have the same id
    static ServiceFile merge(Map<Path, ServiceFile> files) throws IOException {
        Map<String, Path> sources = new HashMap<>();
        for (Map.Entry<Path, ServiceFile> file : files.entrySet()) {
            for (ServiceDefinition service : file.getValue().services()) {
                Path other = sources.put(service.id(), file.getKey());
                if (other != null) {
                    throw new IOException("the instance '" + service.id() + "' is defined in " + other
                            + " and again in " + file.getKey() + "; give each instance its own id");
                }
            }
        }
        return new ServiceFile(
                files.values().stream()
                        .flatMap(each -> each.services().stream())
                        .toList(),
                files.values().stream().flatMap(each -> each.checks().stream()).toList());
    }
}
