package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Nomad uses node 2 as its Consul agent. The test reads and makes its changes at the other nodes.
@Tag("discovery")
@EnabledOnOs(OS.LINUX)
class NomadIT {

    /// The task serves its rendered template. Nomad runs the script itself, and reports the result to a TTL check.
    private static final String JOB = """
        job "web" {
          update {
            min_healthy_time = "100ms"
          }
          group "web" {
            network {
              port "http" { static = %d }
            }
            task "server" {
              driver = "raw_exec"
              config {
                command = "/usr/bin/python3"
                args = ["-m", "http.server", "--bind=127.0.0.1", "--directory=local", "${NOMAD_PORT_http}"]
              }
              template {
                data = "{{ key `greeting` }}{{ range service `database` }} {{ .Address }}:{{ .Port }}{{ end }}"
                destination = "local/index.html"
                change_mode = "noop"
                wait {
                  min = "100ms"
                  max = "1s"
                }
              }
              service {
                name = "web"
                port = "http"
                tags = ["urlprefix-/shop strip=/shop", "blue"]
                meta { team = "shop" }
                tagged_addresses { public = "127.0.0.2" }
                weights {
                  passing = 5
                  warning = 2
                }
                check {
                  type = "http"
                  path = "/"
                  interval = "1s"
                  timeout = "30s"
                  success_before_passing = 2
                  failures_before_critical = 3
                }
                check {
                  name = "script"
                  type = "script"
                  command = "/bin/true"
                  interval = "1s"
                  timeout = "30s"
                }
              }
            }
          }
        }
        """;

    private final WebPort web = new WebPort();

    @AutoClose
    private AgentCluster cluster;

    @AutoClose
    private NomadAgent nomad;

    @BeforeEach
    void start(@TempDir Path daemons, @TempDir Path home) throws IOException {
        ExternalTool.required("python3");
        cluster = new AgentCluster(daemons);
        cluster.agent(0).put("kv/greeting", "hello");
        cluster.agent(2).put("agent/service/register", "{'Name':'foreign','Check':{'TTL':'1h','Status':'passing'}}");
        nomad = NomadAgent.start(home, cluster.address(2));
    }

    @Test
    void aJobIsPlacedRegisteredUpdatedAndDeregistered() throws IOException {
        nomad.run(JOB.formatted(web.number()));
        awaitPage("hello");
        awaitChecks("web", "passing", "passing");
        assertThat(cluster.agent(0).get("catalog/service/web?tag=blue").each("/ServicePort"))
                .containsExactly(String.valueOf(web.number()));

        cluster.agent(1).put("kv/greeting", "grüezi");
        cluster.rumor(1).register(ServiceDefinition.of("database", 5432)).join();
        awaitPage("grüezi 127.0.0.1:5432");
        cluster.rumor(1).maintenance("database", true, "").join();
        awaitPage("grüezi");
        awaitChecks("nomad", "passing", "passing", "passing");
        awaitChecks("nomad-client", "passing");
        causeSynchronisation();

        nomad.stop("web");
        nomad.process()
                .eventually(() -> assertThat(cluster.rumor(0).instances("web")).isEmpty());
        awaitChecks("foreign", "passing");
        assertThat(logLines("registrations different")).isEmpty();
        assertThat(logLines("must register service: id=_nomad-task"))
                .as("once for each job")
                .hasSize(2);
        assertThat(logLines("unable to fingerprint consul")).isEmpty();
        // Nomad runs the script independently of the registration, so a result can arrive while its check is absent.
        assertThat(logLines("Unexpected response code"))
                .allMatch(line -> line.contains("does not have associated TTL"));
    }

    /// Nomad compares all of its services with those of the agent every 30 seconds, and whenever one changes.
    private void causeSynchronisation() throws IOException {
        nomad.run(JOB.replace("\"web\"", "\"other\"").formatted(new WebPort().number()));
    }

    private void awaitPage(String text) {
        nomad.process().eventually(() -> assertThat(web.get("/")).isEqualTo(text));
    }

    private void awaitChecks(String service, String... statuses) {
        nomad.process()
                .eventually(() -> assertThat(
                                cluster.agent(0).get("health/checks/" + service).each("/Status"))
                        .containsExactly(statuses));
    }

    private List<String> logLines(String text) {
        return nomad.process().log().lines().filter(line -> line.contains(text)).toList();
    }
}
