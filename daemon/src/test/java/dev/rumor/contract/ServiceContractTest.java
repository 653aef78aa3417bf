package dev.rumor.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.ServiceWatch;
import dev.rumor.client.TaggedAddress;
import dev.rumor.client.cli.ClientCommands;
import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.json.ServiceJson;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.ProgramSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Runs the same cases for services against the front ends of one node. Each case has its own service.
class ServiceContractTest {

    enum Kind {
        CLIENT_PROTOCOL,
        HTTP,
        EMBEDDED
    }

    private static final CheckDefinition TTL = CheckDefinition.ttl(Duration.ofDays(1));

    private static final CheckDefinition HTTP = CheckDefinition.http("http://127.0.0.1:1/");
    private static final CheckDefinition GRPC = CheckDefinition.grpc("127.0.0.1:1/shop.Cart")
            .withTls(true)
            .withTlsServerName("shop")
            .withSkipVerify(true)
            .withSuccessesBeforePassing(2)
            .withFailuresBeforeCritical(4)
            .withFailuresBeforeWarning(3);
    private static final Map<String, TaggedAddress> ADDRESSES = Map.of(
            "grpc", new TaggedAddress("grpc://10.0.0.5:9000?a=b", 9000), "wan", new TaggedAddress("fd00::1", 81));

    @TempDir
    private static Path directory;

    private static DaemonNode node;
    private static Rumor rumor;
    private static RumorClient client;
    private static HttpFrontEnd http;

    @BeforeAll
    static void start() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        Token token = Token.generate(
                "app", Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
        String rights =
                "app token " + token.id() + "\napp register app* register Exact.db discover exact.db discover app*";
        Map<String, String> settings = new HashMap<>(
                Map.of("name", "n1", "listen", "127.0.0.1:0", "http", "127.0.0.1:0", "ephemeral", "true"));
        settings.put("check-scripts", "true");
        settings.put("tag", "zone=a");
        settings.put("secret-file", secret.toString());
        settings.put(
                "access-file",
                Files.writeString(directory.resolve("access"), rights).toString());
        node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
        rumor = node.rumor();
        rumor.ready().join();
        http = new HttpFrontEnd(node.httpAddress().orElseThrow(), token.bearer());
        Credentials credentials = Credentials.token(Files.writeString(directory.resolve("token"), token.encode()));
        client = RumorClient.connect(rumor.address(), new ConnectOptions(TestTimeout.LIMIT, credentials));
    }

    @AfterAll
    static void stop() {
        client.close();
        http.close();
        node.close();
    }

    private static ServiceFrontEnd open(Kind kind) {
        return switch (kind) {
            case CLIENT_PROTOCOL -> new ServiceFrontEnd.Client(client);
            case HTTP -> new ServiceFrontEnd.Http(http);
            case EMBEDDED -> new ServiceFrontEnd.Embedded(rumor);
        };
    }

    private static void assertFails(ErrorCode code, ThrowingCallable request) {
        assertThatThrownBy(request).hasFieldOrPropertyWithValue("code", code);
    }

    @ParameterizedTest
    @EnumSource
    void aChangeIsVisibleWhenItReturns(Kind kind) {
        ServiceFrontEnd services = open(kind);
        String name = "app-life-" + kind;
        services.register(name, TTL);
        assertStatus(services, name, CheckStatus.CRITICAL);
        services.updateCheck("service:" + name, CheckStatus.WARNING);
        assertStatus(services, name, CheckStatus.WARNING);
        services.maintenance(name, true);
        assertStatus(services, name, CheckStatus.CRITICAL);
        services.maintenance(name, false);
        assertStatus(services, name, CheckStatus.WARNING);
        assertThat(services.deregister(name)).isTrue();
        assertThat(services.deregister(name)).isFalse();
        assertThat(services.instances(name)).isEqualTo("[]");
    }

    @ParameterizedTest
    @EnumSource
    void allOptionsAreStored(Kind kind) {
        String name = "app-options-" + kind;
        // go-micro has such a tag for each method.
        List<String> tags = IntStream.range(0, 150)
                .mapToObj(k -> "e-" + k + "7a".repeat(400))
                .toList();
        ServiceDefinition service =
                ServiceDefinition.of(name, 80).withTags(tags).withTaggedAddresses(ADDRESSES);
        List<CheckDefinition> checks = List.of(
                GRPC,
                HTTP,
                HTTP.withFollowRedirects(true),
                CheckDefinition.tcp(":1").withTls(true));

        open(kind).register(service.withChecks(checks));

        assertThat(storedChecks(name)).isEqualTo(checks);
        assertThat(client.instances(name)).map(ServiceInstance::definition).containsExactly(service);
        assertThat(open(kind).instances(name)).contains("\"wan\":{\"address\":\"fd00::1\",\"port\":81}");
    }

    @Test
    void theCommandHasAllOptions() {
        run(
                0,
                "service add app-grpc --port 80 --check-grpc 127.0.0.1:1/shop.Cart --check-tls --check-skip-verify"
                        + " --check-server-name shop --failures-before-warning 3 --failures-before-critical 4"
                        + " --success-before-passing 2 --tagged-address wan=[fd00::1]:81"
                        + " --tagged-address grpc=grpc://10.0.0.5:9000?a=b");
        run(0, "service add app-moved --port 80 --check-http http://127.0.0.1:1/ --follow-redirects");

        assertThat(storedChecks("app-grpc")).containsExactly(GRPC);
        assertThat(storedChecks("app-moved")).containsExactly(HTTP.withFollowRedirects(true));
        assertThat(rumor.instances("app-grpc").getFirst().definition().taggedAddresses())
                .isEqualTo(ADDRESSES);
    }

    /// Without the names that the node adds.
    private static List<CheckDefinition> storedChecks(String id) {
        return AssembledNode.of(rumor).api().openEmbedded().services().local().join().services().stream()
                .filter(service -> service.id().equals(id))
                .flatMap(service -> service.checks().stream())
                .map(check -> check.withId("").withName("").withServiceId(""))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void noRequestRegistersAScript(Kind kind) {
        assertFails(
                ErrorCode.INVALID, () -> open(kind).register("app-script", CheckDefinition.script(List.of("true"))));
        assertThat(rumor.instances("app-script")).isEmpty();
    }

    private static void assertStatus(ServiceFrontEnd services, String name, CheckStatus status) {
        assertThat(rumor.instances(name)).extracting(ServiceInstance::status).containsExactly(status);
        assertThat(services.instances(name)).isEqualTo(ServiceJson.instances(rumor.instances(name)));
    }

    @ParameterizedTest
    @EnumSource
    void failuresHaveTheSameCodes(Kind kind) {
        ServiceFrontEnd services = open(kind);
        CheckDefinition ownPort = CheckDefinition.tcp(rumor.address().toString());
        assertFails(ErrorCode.NOT_KNOWN, () -> services.updateCheck("unknown", CheckStatus.PASSING));
        assertFails(ErrorCode.NOT_KNOWN, () -> services.maintenance("unknown", true));
        assertFails(ErrorCode.DENIED, () -> services.register("app-own", ownPort));
    }

    @ParameterizedTest
    @EnumSource(names = "EMBEDDED", mode = EnumSource.Mode.EXCLUDE)
    void aClientNeedsRights(Kind kind) {
        ServiceFrontEnd services = open(kind);
        open(Kind.EMBEDDED).register("hidden", TTL);
        assertFails(ErrorCode.DENIED, () -> services.register("other", TTL));
        assertFails(ErrorCode.DENIED, () -> services.deregister("hidden"));
        assertFails(ErrorCode.DENIED, () -> services.instances("hidden"));
        assertThat(services.instances("")).startsWith("[").doesNotContain("hidden");
    }

    @Test
    void aClientCannotTakeADnsNameOfAnotherService() {
        client.register(ServiceDefinition.of("app1.db", 80));
        rumor.register(ServiceDefinition.of("db", 80).withTags(List.of("App", "app1", "v1.app2")))
                .join();
        rumor.register(ServiceDefinition.of("my.app", 80)).join();
        for (String name : List.of("app.DB", "app2.db", "app.v2.db")) {
            assertThatThrownBy(() -> client.register(ServiceDefinition.of(name, 80)))
                    .hasMessageContaining("lacks the right 'register' for 'db', which has the DNS name");
        }
        assertFails(
                ErrorCode.DENIED,
                () -> client.register(ServiceDefinition.of("app", 80).withTags(List.of("my"))));
        client.register(ServiceDefinition.of("app", 80).withTags(List.of("free")));
        assertThat(client.instances("app")).hasSize(1);

        for (String ownOrFree : List.of("app1.db", "app.free", "app.app", "exact.db")) {
            client.register(ServiceDefinition.of(ownOrFree, 81));
            assertThat(client.instances(ownOrFree))
                    .extracting(ServiceInstance::port)
                    .containsExactly(81);
        }
    }

    @Test
    void aWatchFollowsInstancesAndSeparateChecks() {
        try (ServiceWatch watch = client.watchService("APP-watch")) {
            assertThat(watch.next()).isEmpty();
            client.register(ServiceDefinition.of("app-watch", 80));
            assertThat(watch.next()).singleElement().matches(ServiceInstance::isHealthy);
            client.addCheck(TTL.withName("extra").withServiceId("app-watch"));
            await().until(() -> !watch.next().getFirst().isHealthy());
            assertThat(client.removeCheck("extra")).isTrue();
            await().until(() -> watch.next().getFirst().isHealthy());
        }
    }

    @Test
    void aListCanBeLargerThanAFrame() {
        // 200 instances of 48 KiB.
        ServiceDefinition large =
                ServiceDefinition.of("app-large", 80).withTags(Collections.nCopies(8, "€".repeat(2048)));
        IntStream.range(0, 200)
                .forEach(k -> rumor.register(large.withId("large-" + k)).join());
        assertThat(client.instances("app-large")).hasSize(200).isEqualTo(rumor.instances("app-large"));
        IntStream.range(0, 200).forEach(k -> rumor.deregister("large-" + k).join());
    }

    @Test
    void theCommandsManageAnInstance() {
        assertThat(run(0, "service add app-cli --id c1 --port 80 --tag a --tag b --meta k=v --check-ttl 1d --json"))
                .isEqualTo("{\"name\":\"app-cli\",\"id\":\"c1\"}");
        assertThat(run(0, "service list app-cli --healthy --json")).isEqualTo("[]");
        assertThat(run(0, "service report c1")).isEmpty();
        assertThat(run(0, "service list app-cli --tag b")).endsWith("127.0.0.1:80  passing  a,b");
        assertThat(run(0, "service list app-cli --tag c --json")).isEqualTo("[]");
        run(0, "service maintenance c1 --reason \033[2J");
        assertThat(run(0, "service list app-cli")).contains("critical", "maintenance: \\u001b[2J");
        run(0, "service maintenance c1 --end");
        assertThat(run(0, "service list app-cli --healthy --json")).contains("\"meta\":{\"k\":\"v\"}");
        assertThat(run(0, "service remove c1")).isEqualTo("c1 was removed");
        assertThat(run(1, "service remove c1")).contains("this node has no instance 'c1'");
        assertThat(run(0, "members")).contains("TAGS").endsWith("zone=a");
        assertThat(run(0, "members --json"))
                .isEqualTo(http.lines(http.request("members")).collect(Collectors.joining()))
                .contains("\"tags\":{\"zone\":\"a\"}");
    }

    private static String run(int exitCode, String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Stdio stdio = Stdio.of(InputStream.nullInputStream(), out, out);
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.addAll(List.of("--node=" + rumor.address(), "--token-file=" + directory.resolve("token")));
        words.add("--timeout=5m");
        CommandLine root = new CommandLine(CommandSpec.create())
                .addSubcommand(ClientCommands.of(stdio).get(words.getFirst()).get());
        int code = CommandLineSetup.configure(root, stdio).execute(words.toArray(String[]::new));
        assertThat(code).as("%s", out).isEqualTo(exitCode);
        return out.toString(UTF_8).strip();
    }
}
