package dev.rumor.trial.consul;

import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The web server of the JDK in a process of its own. It serves `/`, `/kv` and `/catalog`.
record WebServerProcess(Process process, Address address) implements AutoCloseable {

    static WebServerProcess start(Processes processes) throws Exception {
        Path root = Files.createTempDirectory(processes.directory(), "web").toAbsolutePath();
        for (String each : List.of("index.html", "kv", "catalog")) {
            Files.writeString(root.resolve(each), "ok");
        }
        int port = ConsulServers.freePorts(1).getFirst();
        String program =
                Path.of(System.getProperty("java.home"), "bin", "jwebserver").toString();
        List<String> command =
                List.of(program, "-b", "127.0.0.1", "-p", "" + port, "-d", root.toString(), "-o", "none");
        Process process = processes.start(command, Redirect.PIPE);
        if (process.inputReader().readLine() == null) {
            throw new IOException("jwebserver did not start: " + processes.lastError(process));
        }
        return new WebServerProcess(process, new Address("127.0.0.1", port));
    }

    /// A registration with a check that runs once a second.
    String registration(String service, String id) {
        return """
            {"Name": "%s", "ID": "%s", "Port": %d, "Check": {"HTTP": "http://%s/", "Interval": "1s"}}
            """.formatted(service, id, address.port(), address);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
