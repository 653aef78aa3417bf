package dev.rumor.consul;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.commands.ConsulCheck;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `rumor consul check --agent` against a real Consul.
@Tag("discovery")
class RunningAgentIT {

    private static final String PROTECTED = """
        primary_datacenter = "dc1"
        acl { enabled = true, default_policy = "deny", tokens { master = "s3cret", agent = "s3cret" } }
        ca_file = "consul-agent-ca.pem", cert_file = "dc1-server-consul-0.pem", key_file = "dc1-server-consul-0-key.pem"
        verify_incoming_https = true
        service { name = "web", port = 80, token = "s3cret", connect { native = true } }
        ports { https = %d }
        """;

    @TempDir
    private Path directory;

    private final String consul = ExternalTool.required("consul").name();
    private final List<Integer> ports = DaemonProcess.freePorts(4);
    private final Address http = new Address("127.0.0.1", ports.getFirst());
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void writeConfig() throws IOException {
        Files.writeString(directory.resolve("agent.hcl"), """
            node_name = "n1", bind_addr = "127.0.0.1", disable_update_check = true
            ports { http = %d, server = %d, serf_lan = %d, serf_wan = -1, dns = -1, grpc = -1 }
            """.formatted(ports.toArray()));
    }

    @Test
    void reportsSessionsAndMeshServices() {
        try (ClientProcess agent = start("")) {
            agent.eventually(() -> check(http)
                    .endsWithCode(0)
                    .contains("sessions in the datacenter: 0")
                    .doesNotContain("--secret-file="));
            AgentClient client = new AgentClient(http);
            agent.eventually(() -> client.put("session/create", "{\"Name\":\"leader\"}"));
            client.put("agent/service/register", """
                {"Name":"side car","Port":1,"Kind":"connect-proxy","Proxy":{"DestinationServiceName":"web"}}""");
            agent.eventually(() -> check(http)
                    .endsWithCode(1)
                    .contains(
                            "the session 'leader' on n1",
                            "'side car' is part of the mesh",
                            "mesh services in the datacenter: 1"));
        }
        check(http).endsWithCode(3).contains("sessions: cannot ask the agent", "--secret-file=");
    }

    @Test
    void aProtectedAgentIsUnknownWithoutItsCredentials() throws IOException {
        ClientProcess.start(directory, consul, "tls", "ca", "create").result();
        ClientProcess.start(directory, consul, "tls", "cert", "create", "-server")
                .result();
        String https = "https://127.0.0.1:" + ports.getLast();
        try (ClientProcess agent = start(PROTECTED.formatted(ports.getLast()))) {
            environment.put("CONSUL_HTTP_TOKEN", "s3cret");
            agent.eventually(() ->
                    check(http).endsWithCode(1).contains("'web' is part of").doesNotContain("Unknown:", "s3cret"));
            environment.put("CONSUL_HTTP_TOKEN", "wrong");
            check(http).endsWithCode(3).contains("status 403");
            environment.clear();
            check(http)
                    .endsWithCode(3)
                    .contains("sessions: ACLs can hide", "mesh services: ACLs can hide", "--secret-file=");

            Files.writeString(directory.resolve("token"), "s3cret\r\n");
            setFile("CONSUL_HTTP_TOKEN_FILE", "token");
            setFile("CONSUL_CLIENT_CERT", "dc1-server-consul-0.pem");
            setFile("CONSUL_CLIENT_KEY", "dc1-server-consul-0-key.pem");
            check(https).endsWithCode(3).contains("certification path");
            setFile("CONSUL_CACERT", "consul-agent-ca.pem");
            check(https).endsWithCode(1).contains("'web' is part of").doesNotContain("Unknown:");
            environment.put("CONSUL_TLS_SERVER_NAME", "server.dc1.consul");
            check(https).endsWithCode(1).contains("'web' is part of");
            environment.put("CONSUL_TLS_SERVER_NAME", "other.dc1.consul");
            check(https).endsWithCode(3).contains("other.dc1.consul");
            environment.put("CONSUL_HTTP_SSL_VERIFY", "false");
            check(https).endsWithCode(1).contains("'web' is part of");
        }
    }

    private void setFile(String variable, String file) {
        environment.put(variable, directory.resolve(file).toString());
    }

    /// @param hcl settings that the directory does not show
    private ClientProcess start(String hcl) {
        return ClientProcess.start(directory, consul, "agent", "-dev", "-config-file=agent.hcl", "-hcl=" + hcl);
    }

    private ConsulCheck check(Object address) {
        return ConsulCheck.run(directory, environment, "--agent=" + address);
    }
}
