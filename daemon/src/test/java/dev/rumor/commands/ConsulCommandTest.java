package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.Program;
import dev.rumor.http.api.HttpTestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsulCommandTest {

    @TempDir
    private Path directory;

    @Test
    void aShellReadsTheSettingsOfAllFilesAndNoCheckRuns() throws IOException {
        write("a.hcl", """
            node_name = "old", datacenter = "east", bind_addr = "::", retry_join = ["198.51.100.1:8301"]
            node_meta { owner = "it's $(touch ran)" }
            ports { http = 8080 }
            check { name = "a", args = ["touch", "%s/ran"], interval = "1s" }
            check { name = "b", tcp = "198.51.100.7:80", interval = "1s", service_id = "web" }
            """.formatted(directory));
        write("b.json", """
            {"node_name": "web1", "retry_join": ["2001:db8::1"], "ports": {"dns": -1}, "service": {"name": "web"}}
            """);
        String command = HttpTestClient.json(check("--json").endsWithCode(0).actual())
                .path("command")
                .asString();
        assertThat(check().output().replace("\\\n    ", "")).contains(command);
        try (Program shell = Program.start(directory, "sh", "-c", "printf '%s\\n' " + command)) {
            assertThat(shell.exitCode()).isZero();
            assertThat(shell.outputLines())
                    .containsExactly(
                            "rumor",
                            "daemon",
                            "--services-dir=" + directory,
                            "--name=web1",
                            "--datacenter=east",
                            "--tag=owner=it's $(touch ran)",
                            "--seeds=198.51.100.1,[2001:db8::1]",
                            "--listen=[::]:7400",
                            "--consul-http=127.0.0.1:8080",
                            "--insecure",
                            "--check-scripts",
                            "--check-networks=198.51.100.7/32");
        }
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "acl { enabled = true }",
                "acl_token = \"s3cret\"",
                "verify_incoming = true",
                "tls { defaults { verify_incoming = true } } tls {}",
                "ports { https = 8501 }",
                "addresses { http = \"unix:///run/consul\" }",
                "http_config { allow_write_http_from = [\"::1/128\"] }",
                "encrypt = \"s3cret",
                "encrpyt = \"s3cret\""
            })
    void aProtectedOrUnreadableAgentBecomesNoOpenDaemon(String setting) throws IOException {
        write("a.hcl", setting);
        write("b.hcl", "client_addr = \"0.0.0.0\" tls {}");
        assertThat(check().output())
                .contains("--secret-file=", "--access-file=")
                .doesNotContain("--insecure", "--consul-loopback-rights", "s3cret");
    }

    @Test
    void encryptionAloneLeavesTheApiOpenToLocalPrograms() throws IOException {
        write("a.hcl", "encrypt = \"s3cret\" server = true acl { enabled = false }");
        check().endsWithCode(0)
                .contains("--secret-file=", "--consul-loopback-rights='get *", "external * metrics", "'consul reload'")
                .doesNotContain("--insecure", "s3cret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        servcie { name = "a" }                                      | did you mean service?
        service { name = "a" connect { sidecar_service {} } }       | no service mesh
        service { name = "web" }                                    | b.hcl: line 1: the instance id 'web' occurs twice
        check { name = "a" ttl = "1s" service_id = "db" }           | a.hcl: line 1: the check 'a' belongs to
        check { name = "c" ttl = "1s" }                             | the check id 'c' occurs twice
        check { name = "a" tcp = "localhost:7400" interval = "1s" } | a port of the daemon itself
        check { name = "a" tcp = ":1" interval = 10 }               | the field 'Interval' needs a unit
        check { name = "a" tcp = ":1" interval = "1s" timeout = 5 } | the field 'Timeout' needs a unit
        check { name = "a" tcp = ":1" intervall = "1s" }            | the field 'intervall' is not supported
        retry_join = ["provider=aws secret_access_key=s3cret"]      | set --seeds
        bind_addr = "{{ GetPrivateIP }}"                            | set --listen
        watches = [{ type = "key", token = "s3cret" }]              | watches: the daemon runs no handlers
        domain = "corp"                                             | serves only .consul
        node_name = "a b"                                           | --name: must be
        node_meta { a = "b,c" }                                     | node_meta.a
        "\\x1b[2J" = 1                                              | \\u001b[2J
        ports { http = "x" }                                        | a.hcl: line 1: the field 'http'
        """)
    void reportsEachProblemAndContinues(String hcl, String problem) throws IOException {
        write("a.hcl", hcl);
        write("b.hcl", "service { name = \"web\" } check { name = \"c\" ttl = \"1s\" }");
        check().endsWithCode(1).contains(problem).doesNotContain("s3cret", "\u001b");
        write("c.hcl", "\nservice {}\nservice {}");
        check().endsWithCode(1).contains(problem, "c.hcl: line 2", "c.hcl: line 3");
    }

    @Test
    void filesThatAreNotReadAreNoSuccess() throws IOException {
        ConsulCheck.run(directory.resolve("missing"), Map.of()).endsWithCode(2).contains("is not a directory");
        Files.createDirectory(directory.resolve("client"));
        write(".web.hcl", "");
        check().endsWithCode(1).contains("no .json or .hcl file", "client/: ", ".web.hcl: ");
    }

    @Test
    void anApiThatOtherHostsReachNeedsItsHostNames() throws IOException {
        write("a.hcl", "client_addr = \"0.0.0.0\"");
        check().endsWithCode(0).contains("--http-hosts");
    }

    @Test
    void theSettingsInMemoryAreBounded() throws IOException {
        write("a.hcl", "telemetry {}".repeat(30_000));
        write("b.hcl", "telemetry {}".repeat(30_000));
        check().endsWithCode(1).contains("b.hcl: the settings of all files have more than 50000 values");
    }

    private ConsulCheck check(String... options) {
        return ConsulCheck.run(directory, Map.of(), options);
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content);
    }
}
