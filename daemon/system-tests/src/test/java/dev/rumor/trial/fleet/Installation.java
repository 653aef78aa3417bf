package dev.rumor.trial.fleet;

import dev.rumor.trial.AdminFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The program and the files that all hosts of one cluster use.
///
/// @param program the checkout of Rumor, or the program of Consul
record Installation(Variant variant, Path program, Path directory, Path logs, AdminFiles admin) {

    /// Each member has one instance of this service.
    static final String SERVICE = "web";

    static Installation create(Variant variant, Path program, Path directory, Path logs) throws IOException {
        AdminFiles admin = AdminFiles.create(Files.createDirectories(directory));
        Installation installation = new Installation(variant, program, directory, logs, admin);
        Files.createDirectories(logs);
        Files.writeString(
                Files.createDirectories(installation.services()).resolve(SERVICE + ".json"),
                "{\"service\": {\"name\": \"" + SERVICE + "\", \"port\": 80}}");
        return installation;
    }

    /// Has the same secret and service files, and its own data and logs.
    Installation copy(String name) throws IOException, InterruptedException {
        Path target = Files.createDirectories(directory.resolve(name));
        Commands.run("", List.of("cp", "-a", services().toString(), target.toString()));
        return new Installation(variant, program, target, Files.createDirectories(logs.resolve(name)), admin);
    }

    /// Rumor and Consul read the same service file.
    Path services() {
        return directory.resolve("services");
    }

    Path data(String member) {
        return directory.resolve("data").resolve(member);
    }

    /// The settings that daemons and embedded nodes have in common.
    Map<String, String> settings(String member, String listen, List<String> seeds) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("name", member);
        settings.put("listen", listen);
        settings.put("data-dir", data(member).toString());
        if (variant == Variant.SECURED) {
            settings.putAll(admin.settings());
        } else {
            settings.put("insecure", "true");
        }
        if (!seeds.isEmpty()) {
            settings.put("seeds", String.join(",", seeds));
        }
        return settings;
    }
}
