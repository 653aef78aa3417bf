package dev.rumor.servicefiles;

import dev.rumor.client.Address;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import dev.rumor.consul.definitions.DefinitionJson;
import dev.rumor.consul.migration.AgentConfig;
import dev.rumor.consul.migration.AgentTranslation;
import dev.rumor.consul.migration.MigrationReport;
import dev.rumor.consul.migration.MigrationReport.Kind;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.program.ProgramSettings;
import dev.rumor.services.registry.FileTrial;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads a directory with the code of the daemon, but continues after an error, to report each faulty definition.
@NullMarked
public final class DirectoryAudit {

    private record Located<T>(String place, T definition) {}

    private final MigrationReport report;
    private final List<Located<ServiceDefinition>> services = new ArrayList<>();
    private final List<Located<CheckDefinition>> checks = new ArrayList<>();

    public DirectoryAudit(MigrationReport report) {
        this.report = report;
    }

    /// Returns a summary.
    public String run(Path directory, List<String> seenProtection) throws IOException {
        List<Path> files = ServiceDirectory.list(directory);
        AgentConfig config = new AgentConfig(report);
        report.set(ProgramSettings.SERVICES_DIR.name(), directory.toString());
        files.forEach(file -> read(file, config));
        reportSkipped(directory, config);
        if (files.isEmpty()) {
            config.addUnreadable(directory.toString(), new IOException("it has no .json or .hcl file"));
        }
        new AgentTranslation(config, report).run(seenProtection);
        List<CheckDefinition> allChecks = Stream.concat(
                        services.stream().flatMap(each -> each.definition().checks().stream()),
                        checks.stream().map(Located::definition))
                .toList();
        CheckPermissions.propose(allChecks, report);
        verify(new FileTrial(ownPorts()));
        return "Read files: " + files.size() + ", instances: " + services.size() + ", checks: " + allChecks.size();
    }

    private void read(Path file, AgentConfig config) {
        String name = String.valueOf(file.getFileName());
        try {
            JsonFields fields = ServiceFile.fields(file);
            config.add(name, fields);
            ServiceFile.forEach(fields, "service", each -> collect(name, each, DefinitionJson::service, services));
            ServiceFile.forEach(fields, "check", each -> collect(name, each, DefinitionJson::check, checks));
        } catch (IOException | IllegalArgumentException invalid) {
            config.addUnreadable(name, invalid);
        }
    }

    private <T> void collect(String file, JsonFields fields, Function<JsonFields, T> reader, List<Located<T>> all) {
        if (all.size() == ServiceLimits.MAX_INSTANCES) {
            throw new IllegalArgumentException("the files have more than " + all.size() + " definitions of this kind");
        }
        attempt(file, () -> all.add(new Located<>(file + ": line " + fields.line(), fields.read(reader))));
    }

    private void reportSkipped(Path directory, AgentConfig config) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            entries.forEach(each -> {
                String name = String.valueOf(each.getFileName());
                if (Files.isDirectory(each) && !name.startsWith(".")) {
                    report.add(Kind.NOTE, name + "/: like Consul, Rumor does not read subdirectories");
                } else if (Files.isRegularFile(each) && name.matches("\\..*\\.(json|hcl)")) {
                    config.addUnreadable(name, new IOException("Consul reads hidden files, but Rumor skips them"));
                }
            });
        }
    }

    private List<InetSocketAddress> ownPorts() {
        Stream<String> clients = Stream.of("consul-http", "dns").flatMap(name -> report.get(name).stream());
        return Stream.concat(Stream.of(report.get("listen").orElse("127.0.0.1")), clients)
                .map(Address::parse)
                .map(each -> new InetSocketAddress(each.host(), each.port()))
                .toList();
    }

    /// Tries each definition alone, and then the accepted ones together.
    private void verify(FileTrial trial) {
        Map<String, ServiceDefinition> byId = new LinkedHashMap<>();
        List<CheckDefinition> accepted = new ArrayList<>();
        services.forEach(each -> attempt(each.place(), () -> {
            ServiceDefinition service = each.definition();
            trial.verify(
                    Stream.concat(Stream.ofNullable(byId.get(service.id())), Stream.of(service))
                            .toList(),
                    List.of());
            byId.put(service.id(), service);
        }));
        services.forEach(each ->
                byId.putIfAbsent(each.definition().id(), each.definition().withChecks(List.of())));
        checks.forEach(each -> attempt(each.place(), () -> {
            CheckDefinition check = each.definition();
            trial.verify(
                    Stream.<ServiceDefinition>ofNullable(byId.get(check.serviceId()))
                            .toList(),
                    List.of(check));
            accepted.add(check);
        }));
        attempt("all files together", () -> trial.verify(List.copyOf(byId.values()), accepted));
    }

    private void attempt(String place, Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException refused) {
            report.add(Kind.PROBLEM, place + ": " + refused.getMessage());
        }
    }
}
