package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.net.URLClassLoader;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Hosts that share a secret, and their clients. Each daemon and each client can be of any release.
final class SecuredCluster implements AutoCloseable {

    private final Path directory;
    private final Path token;
    private final String bearer;
    private final List<Host> hosts = new ArrayList<>();
    private final List<Program> commands = new ArrayList<>();
    private final Map<Release, URLClassLoader> libraries = new ConcurrentHashMap<>();

    /// @param creator creates the secret, the access file and the token
    SecuredCluster(Path directory, Release creator) throws IOException {
        this.directory = directory;
        Files.write(directory.resolve("secret"), creator.run(directory, "secret"));
        List<String> lines = creator.run(
                directory, "token", "--as=test", "--allow=admin", "--secret-file=secret", "--access-file=access");
        token = Files.write(directory.resolve("token"), lines);
        bearer = lines.stream()
                .filter(line -> line.startsWith("bearer "))
                .findFirst()
                .orElseThrow()
                .replace("bearer ", "Bearer ");
    }

    /// Does not start a daemon.
    Host addHost(String name) {
        Host host = new Host(directory, name, "--data-dir", name, "--secret-file=secret", "--access-file=access");
        hosts.add(host);
        return host;
    }

    /// A file in the working directory of the daemons and commands.
    Path file(String name) {
        return directory.resolve(name);
    }

    Path dataDirectory(Host host) {
        return directory.resolve(host.name());
    }

    JavaClient connect(Release release, Host host) {
        return connect(release, host, token);
    }

    JavaClient connect(Release release, Host host, Path tokenFile) {
        return new JavaClient(libraries.computeIfAbsent(release, Release::newClassLoader), host, tokenFile);
    }

    void use(Release release, Host host, Consumer<JavaClient> action) {
        try (JavaClient client = connect(release, host)) {
            action.accept(client);
        }
    }

    <T> T query(Release release, Host host, Function<JavaClient, T> query) {
        try (JavaClient client = connect(release, host)) {
            return query.apply(client);
        }
    }

    /// Starts a command, which ends at the latest with the cluster.
    Program startCommand(Release release, List<Host> nodes, String... arguments) {
        Program command = release.start(directory, Map.of(), List.of(withConnection(nodes, arguments)));
        commands.add(command);
        return command;
    }

    /// The output of a command with `--json`. Omits a last line that the command is still writing.
    static List<JsonNode> events(Program command) {
        List<String> lines = command.outputLines();
        boolean isComplete = lines.isEmpty() || lines.getLast().endsWith("}");
        return lines.subList(0, lines.size() - (isComplete ? 0 : 1)).stream()
                .map(JsonMapper.shared()::readTree)
                .toList();
    }

    /// Runs a command that must succeed, and returns its output.
    List<String> run(Release release, Host host, String... arguments) {
        return release.run(directory, withConnection(List.of(host), arguments));
    }

    private String[] withConnection(List<Host> nodes, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--node", Host.addresses(nodes), "--token-file=token", "--timeout", TestTimeout.OPTION));
        return all.toArray(String[]::new);
    }

    /// On a busy machine, the daemon can exceed its own time limit. Only this refusal is repeated.
    String get(Host host, String path) {
        HttpResponse<String> response = await("an answer to " + path)
                .until(
                        () -> host.get(path, "Authorization", bearer),
                        each -> each.statusCode() != 503 || !each.body().contains("the node did not answer within"));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    JsonNode getJson(Host host, String path) {
        return JsonMapper.shared().readTree(get(host, path));
    }

    /// Waits until these hosts are the only members, and each is active and connected to the others.
    void awaitMembers(List<Host> members) {
        List<String> names = members.stream().map(Host::name).toList();
        for (Host host : members) {
            await("members at " + host).untilAsserted(() -> {
                JsonNode list = getJson(host, "/v1/members");
                assertThat(list.findValuesAsString("name")).containsExactlyInAnyOrderElementsOf(names);
                assertThat(list.findValuesAsString("state")).containsOnly("active");
                assertThat(list.findValuesAsString("reachability")).isSubsetOf("self", "connected");
            });
        }
    }

    void awaitVersion(List<Host> members, String version, List<Host> heldBackBy) {
        for (Host host : members) {
            await("cluster version at " + host).untilAsserted(() -> {
                JsonNode status = getJson(host, "/v1/status");
                assertThat(status.get("cluster_version").asString()).isEqualTo(version);
                assertThat(status.get("held_back_by").valueStream().map(JsonNode::asString))
                        .containsExactlyInAnyOrderElementsOf(
                                heldBackBy.stream().map(Host::name).toList());
            });
        }
    }

    @Override
    public void close() throws IOException {
        commands.forEach(Program::close);
        hosts.forEach(Host::close);
        for (URLClassLoader library : libraries.values()) {
            library.close();
        }
    }
}
