package dev.rumor.trial.consul;

import dev.rumor.bench.HttpAnswer;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.LoadConnection;
import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.client.security.Encoding;
import dev.rumor.security.TestAuthority;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Starts a cluster of Consul servers. They use only loopback, and contact no other host.
///
/// @param encryption the configuration that encrypts the gossip, and requires TLS between the servers
record ConsulServers(Path program, String version, Path encryption) {

    private static final Pattern VERSION = Pattern.compile("Consul v([0-9]+\\.[0-9]+\\.[0-9]+)");
    private static final int PORTS_PER_SERVER = 3;
    private static final int POLL_MILLIS = 50;

    /// `raft_multiplier` has the value that Consul recommends for production. It shortens the first election.
    private static final String CONFIG = """
        server = true
        bootstrap_expect = %d
        node_name = "%s"
        bind_addr = "127.0.0.1"
        client_addr = "127.0.0.1"
        advertise_addr = "127.0.0.1"
        ports { http = %d, server = %d, serf_lan = %d, serf_wan = -1, dns = %d, https = -1, grpc = -1%s }
        retry_join = ["127.0.0.1:%d"]
        retry_interval = "200ms"
        disable_update_check = true
        disable_anonymous_signature = true
        disable_remote_exec = true
        connect { enabled = false }
        performance { raft_multiplier = 1 }
        log_level = "warn"
        """;

    private static final String ENCRYPTION = """
            encrypt = "%s"
            ca_file = "%s"
            cert_file = "%3$s"
            key_file = "%3$s"
            verify_incoming_rpc = true
            verify_outgoing = true
            verify_server_hostname = true
            """;

    static Optional<Path> inPath() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "consul"))
                .filter(ConsulServers::isProgram)
                .findFirst();
    }

    static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    static ConsulServers of(Path program, Processes processes) throws Exception {
        Process process = processes.start(command(program), Redirect.PIPE, "version");
        Matcher version = VERSION.matcher(process.inputReader().readAllAsString());
        if (!version.find()) {
            throw new IOException("'" + program + " version' did not print a version of Consul");
        }
        return new ConsulServers(program, version.group(1), writeEncryption(processes.directory()));
    }

    private static Path writeEncryption(Path directory) throws Exception {
        TestAuthority authority = new TestAuthority();
        String config = ENCRYPTION.formatted(
                Base64.getEncoder().encodeToString(Encoding.random()),
                Files.writeString(directory.resolve("consul-ca.pem"), authority.markedPem()),
                authority.issueForHost(directory.resolve("consul.pem"), "server.dc1.consul", 1));
        return Files.writeString(directory.resolve("encryption.hcl"), config);
    }

    /// Only the variable disables the update check for all commands.
    private static List<String> command(Path program) {
        return List.of("env", "CHECKPOINT_DISABLE=1", program.toString());
    }

    /// Returns the servers when they have a leader. The leader is the first, because it answers writes fastest.
    List<KeyServer> start(Processes processes, int count) throws IOException, InterruptedException {
        return start(processes, freePorts(count * PORTS_PER_SERVER), Collections.nCopies(count, -1));
    }

    Agents startWithDns(Processes processes, int count) throws IOException, InterruptedException {
        List<Integer> ports = freePorts(count * (PORTS_PER_SERVER + 1));
        List<Integer> dnsPorts = ports.subList(count * PORTS_PER_SERVER, ports.size());
        List<KeyServer> servers = start(processes, ports, dnsPorts);
        List<Address> dns = servers.stream()
                .map(each -> dnsPorts.get(ports.indexOf(each.address().port()) / PORTS_PER_SERVER))
                .map(port -> new Address("127.0.0.1", port))
                .toList();
        return new Agents(servers, dns, List.of());
    }

    private List<KeyServer> start(Processes processes, List<Integer> ports, List<Integer> dns)
            throws IOException, InterruptedException {
        int count = dns.size();
        List<KeyServer> servers = new ArrayList<>();
        Path directory = Files.createTempDirectory(processes.directory(), "consul");
        List<Process> started = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            List<Integer> own = ports.subList(k * PORTS_PER_SERVER, (k + 1) * PORTS_PER_SERVER);
            String name = "c" + (k + 1);
            Path config = Files.writeString(
                    directory.resolve(name + ".hcl"),
                    CONFIG.formatted(
                            count, name, own.get(0), own.get(1), own.get(2), dns.get(k), newerPorts(), ports.get(2)));
            Process process = processes.start(
                    command(program),
                    Redirect.DISCARD,
                    "agent",
                    "-config-file=" + config,
                    "-config-file=" + encryption,
                    "-data-dir=" + directory.resolve(name));
            Address address = Address.parse("127.0.0.1:" + own.get(0));
            servers.add(new KeyServer("Consul " + name, process.toHandle(), address, "/v1/kv/", "?raw&stale", ""));
            started.add(process);
        }
        String leader = "";
        for (KeyServer each : servers) {
            leader = awaitLeader(each, started, processes);
        }
        int leaderPort = Address.parse(leader).port();
        int httpPort = ports.get(ports.indexOf(leaderPort) - 1);
        servers.sort(Comparator.comparing(each -> each.address().port() != httpPort));
        return servers;
    }

    /// Consul 1.14 has added a listener with a fixed port. Older versions reject its setting.
    private String newerPorts() {
        int[] numbers =
                Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
        return Arrays.compare(numbers, new int[] {1, 14}) >= 0 ? ", grpc_tls = -1" : "";
    }

    private static String awaitLeader(KeyServer server, List<Process> started, Processes processes)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        String problem;
        do {
            for (Process each : started) {
                if (!each.isAlive()) {
                    throw new IOException("Consul did not start: " + processes.lastError(each));
                }
            }
            try {
                HttpAnswer answer =
                        LoadConnection.exchange(server.address(), server.request("GET", "/v1/status/leader", ""));
                if (answer.status() == 200 && answer.body().contains("127.0.0.1:")) {
                    return answer.body().strip().replace("\"", "");
                }
                problem = answer.summary();
            } catch (IOException notListening) {
                problem = notListening.getMessage();
            }
            Thread.sleep(POLL_MILLIS);
        } while (System.nanoTime() - start < LoadConnection.TIMEOUT.toNanos());
        throw new IOException(server.name() + " has no leader: " + problem);
    }

    /// Consul does not accept port 0, so the system chooses the ports before the start.
    static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < count) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket each : sockets) {
                each.close();
            }
        }
    }
}
