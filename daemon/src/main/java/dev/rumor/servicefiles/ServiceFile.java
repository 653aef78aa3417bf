package dev.rumor.servicefiles;

import dev.rumor.api.ServiceMemory;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.text.SmallFiles;
import dev.rumor.client.text.TerminalText;
import dev.rumor.consul.definitions.AgentSettings;
import dev.rumor.consul.definitions.DefinitionJson;
import dev.rumor.consul.syntax.HclReader;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.consul.syntax.JsonFields.TooLargeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The definitions in a JSON or HCL file of a Consul agent.
///
/// @param settings the names of the [AgentSettings] in the file
/// @param memory see [ServiceMemory#running]
@NullMarked
record ServiceFile(List<ServiceDefinition> services, List<CheckDefinition> checks, List<String> settings, long memory) {

    static final ServiceFile EMPTY = new ServiceFile(List.of(), List.of(), List.of(), 0);

    /// Editors and Kubernetes keep their own files under names that begin with a dot, or have another ending.
    static boolean hasMatchingName(Path file) {
        return String.valueOf(file.getFileName()).matches("(?i)[^.].*\\.(json|hcl)");
    }

    /// @param others the files that were read before
    /// @throws IOException with a sentence for the user that names the file
    static ServiceFile read(Path file, Collection<ServiceFile> others) throws IOException {
        try {
            return parse(fields(file), others);
        } catch (IOException | IllegalArgumentException invalid) {
            throw new IOException(
                    TerminalText.escape("cannot load the service file " + file + ": " + invalid.getMessage()), invalid);
        }
    }

    /// @throws IllegalArgumentException if the syntax is invalid
    static JsonFields fields(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException("it is not a regular file that this user may read");
        }
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".hcl")
                ? HclReader.read(file)
                : JsonFields.parseFile(SmallFiles.readText(file), Set.of("services", "checks"));
    }

    /// Stops at the first definition that exceeds a limit, because the rest of the file could fill the heap.
    private static ServiceFile parse(JsonFields json, Collection<ServiceFile> others) {
        int otherInstances =
                others.stream().mapToInt(each -> each.services().size()).sum();
        long otherMemory = memoryOf(others);
        AtomicLong memory = new AtomicLong(otherMemory);
        List<ServiceDefinition> services = new ArrayList<>();
        List<CheckDefinition> checks = new ArrayList<>();
        forEach(json, "service", each -> {
            services.add(DefinitionJson.service(each));
            if (otherInstances + services.size() > ServiceLimits.MAX_INSTANCES) {
                throw new TooLargeException(
                        "the files exceed the limit of " + ServiceLimits.MAX_INSTANCES + " instances of services");
            }
            requireMemory(memory.addAndGet(ServiceMemory.running(services.getLast())));
        });
        forEach(json, "check", each -> {
            checks.add(DefinitionJson.check(each));
            requireMemory(memory.addAndGet(ServiceMemory.running(checks.getLast())));
        });
        List<String> settings = json.names().stream()
                .flatMap(name -> AgentSettings.identify(json, name).stream())
                .distinct()
                .toList();
        return new ServiceFile(services, checks, settings, memory.get() - otherMemory);
    }

    /// Visits the definitions of one kind, and adds their line to an error.
    static void forEach(JsonFields json, String singular, Consumer<JsonFields> action) {
        Consumer<JsonFields> located = definition -> definition.read(each -> {
            action.accept(each);
            return each;
        });
        json.blocks(singular).forEach(located);
        json.forEachObject(singular + "s", located);
    }

    private static void requireMemory(long memory) {
        if (memory > ServiceMemory.MAX_FROM_FILES) {
            throw new TooLargeException(ServiceMemory.describeExcess(ServiceMemory.MAX_FROM_FILES));
        }
    }

    /// The arguments of each script.
    List<List<String>> scripts() {
        return Stream.concat(checks.stream(), services.stream().flatMap(each -> each.checks().stream()))
                .filter(each -> each.kind() == CheckDefinition.Kind.SCRIPT)
                .map(CheckDefinition::args)
                .toList();
    }

    private static long memoryOf(Collection<ServiceFile> files) {
        return files.stream().mapToLong(ServiceFile::memory).sum();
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
                files.values().stream().flatMap(each -> each.checks().stream()).toList(),
                files.values().stream()
                        .flatMap(each -> each.settings().stream())
                        .distinct()
                        .sorted()
                        .toList(),
                memoryOf(files.values()));
    }
}
