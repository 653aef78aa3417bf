package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.security.auth.module.UnixSystem;
import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/// A Nomad server and client in one process on loopback. It runs tasks as plain processes.
record NomadAgent(ClientProcess process, WebPort api, Path directory) implements AutoCloseable {

    /// The denied fingerprinters would ask the metadata services of clouds.
    private static final String CONFIGURATION = """
        data_dir = "%s/data"
        log_level = "trace"
        disable_update_check = true
        bind_addr = "127.0.0.1"
        advertise { http = "127.0.0.1", rpc = "127.0.0.1", serf = "127.0.0.1" }
        ports { http = %d, rpc = %d, serf = %d }
        consul { address = "%s", timeout = "1m" }
        server { enabled = true, bootstrap_expect = 1, heartbeat_grace = "10m" }
        client {
          enabled = true
          network_interface = "lo"
          preferred_address_family = "ipv4"
          cpu_total_compute = 1000
          options {
            "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean"
            "driver.allowlist" = "raw_exec"
          }
        }
        plugin "raw_exec" { config { enabled = true } }
        """;

    /// As root, Nomad would leave mounts and cgroups behind. The other user may be unable to reach the installed
    /// program, so it gets a copy.
    private static final String WITHOUT_ROOT = """
        cp "$(command -v nomad)" . && chown -R 65534 . &&
        exec setpriv --reuid=65534 --regid=65534 --clear-groups ./nomad""";

    /// @param directory a temporary directory that only Nomad uses
    static NomadAgent start(Path directory, Address consul) throws IOException {
        ExternalTool.required("nomad");
        WebPort api = new WebPort();
        List<Integer> ports = DaemonProcess.freePorts(2);
        Files.writeString(
                directory.resolve("agent.hcl"),
                CONFIGURATION.formatted(directory, api.number(), ports.getFirst(), ports.getLast(), consul));
        String nomad = new UnixSystem().getUid() == 0 ? WITHOUT_ROOT : "exec nomad";
        ClientProcess process =
                ClientProcess.start(directory, "TMPDIR=" + directory, "sh", "-c", nomad + " agent -config=agent.hcl");
        return new NomadAgent(process, api, directory);
    }

    /// Returns when Nomad has placed the job, and has seen its checks pass.
    void run(String job) throws IOException {
        process.eventually(() -> assertThat(api.get("/v1/nodes")).contains("\"Status\":\"ready\""));
        Files.writeString(directory.resolve("job.hcl"), job);
        // A plan with changes has the exit code 1.
        assertThat(job(ClientProcess::failure, "plan", "job.hcl")).contains("All tasks successfully allocated");
        job(ClientProcess::result, "run", "job.hcl");
    }

    void stop(String name) {
        job(ClientProcess::result, "stop", name);
    }

    private String job(Function<ClientProcess, String> outcome, String verb, String argument) {
        String address = "-address=http://" + api.address();
        try (ClientProcess command = ClientProcess.start(directory, "nomad", "job", verb, address, argument)) {
            return outcome.apply(command);
        }
    }

    /// Tasks and their supervisors are designed to outlive the agent.
    @Override
    public void close() {
        List<ProcessHandle> tasks = ProcessHandle.of(process.program().pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
        process.close();
        tasks.forEach(ProcessHandle::destroyForcibly);
    }
}
