package dev.rumor.client.cli;

import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.CATALOG;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.VERSIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.CatalogBatch;
import dev.rumor.api.ServiceChange;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ClientSide;
import dev.rumor.client.FakeDaemon;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.ServiceWatch;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.json.ServiceJson;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.wire.mapping.CatalogMapper;
import dev.rumor.wire.mapping.ServiceMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceCommandsTest {

    private static final Duration TIME = Duration.ofMinutes(5);
    private static final ServiceInstance A = instance("10.0.0.1", CheckStatus.PASSING);
    private static final ServiceInstance B = instance("::1", CheckStatus.WARNING);
    private static final ServiceInstance DOWN = instance("10.0.0.3", CheckStatus.CRITICAL);

    private static ServiceInstance instance(String address, CheckStatus status) {
        CatalogMember member = new Contents.OfCatalogMember(
                        "n1", FakeDaemon.ORIGIN, address, 7400, "0.3.0", Map.of(), false, List.of(), Instant.EPOCH)
                .result();
        ServiceDefinition service = ServiceDefinition.of("web", 80).withTags(List.of(status.label()));
        return new Contents.OfServiceInstance(member, service, List.of(), status, Instant.EPOCH).result();
    }

    private static ClientReply.Builder part(boolean isComplete, ServiceInstance... instances) {
        CatalogBatch batch = new CatalogBatch(List.of(instances), List.of(), isComplete, false);
        return ClientReply.newBuilder().setCatalog(CatalogMapper.toProtobuf(batch));
    }

    private static ClientReply.Builder failure(Failure.Code code) {
        return ClientReply.newBuilder()
                .setFailure(Failure.newBuilder().setCode(code).setText("refused"));
    }

    /// Closes the connection after the replies.
    private static FakeDaemon sending(ClientReply.Builder... replies) {
        return FakeDaemon.start().on(CATALOG, (request, client) -> {
            for (ClientReply.Builder each : replies) {
                client.reply(request, each);
            }
            client.close();
        });
    }

    @Test
    void aWatchContinuesAtAnotherNodeWithoutPartialOrRepeatedLists() {
        try (FakeDaemon first = sending(part(false, A), part(true, B), part(false, A));
                FakeDaemon old =
                        sending().on(VERSIONS, (request, to) -> to.reply(request, FakeDaemon.versions("0.7.0")));
                FakeDaemon second = sending(part(true, A, B), part(false), part(true, B), part(true));
                RumorClient client = RumorClient.connect(first.address(), TIME);
                ServiceWatch watch = client.watchService("web", old.address(), second.address())) {
            assertThat(watch.next()).containsExactly(A, B);
            assertThat(watch.next()).containsExactly(B);
            assertThat(watch.next()).isEmpty();
        }
    }

    @Test
    void aWatchPrintsAndWritesOnlyHealthyInstances(@TempDir Path directory) {
        try (FakeDaemon daemon =
                sending(part(true, DOWN), part(true), part(true, A, B, DOWN), failure(Failure.Code.CODE_INVALID))) {
            assertThat(Cli.run(daemon, "", "watch", "--service=web").out())
                    .isEqualTo("web  (no healthy instance)\nweb  10.0.0.1:80 [::1]:80\n");
            assertThat(Cli.run(daemon, "", "watch", "--service=web", "--tag=warning", "--json")
                            .out())
                    .isEqualTo("[]\n" + ServiceJson.instances(List.of(B)) + "\n");
            Cli.run(daemon, "", "watch", "--service=web", "--line=$s {endpoint} {weight};", "--write=" + directory);
            assertThat(directory.resolve("instances")).hasContent("$s 10.0.0.1:80 1;\n$s [::1]:80 1;\n");
        }
    }

    @Test
    void allFieldsOfADefinitionReachTheDaemon() {
        CheckDefinition check = CheckDefinition.http("https://localhost/health")
                .withId("id")
                .withName("name")
                .withServiceId("w1")
                .withNotes("notes")
                .withInterval(Duration.ofSeconds(1))
                .withTimeout(Duration.ofSeconds(2))
                .withInitialStatus(CheckStatus.WARNING)
                .withDeregisterAfter(TIME)
                .withMethod("POST")
                .withHeaders(Map.of("A", List.of("2", "1")))
                .withBody("body")
                .withSkipVerify(true);
        ServiceChange change = new ServiceChange.Register(A.definition()
                .withId("w1")
                .withAddress("host")
                .withMeta(Map.of("k", "v"))
                .withWeight(3)
                .withWarningWeight(0)
                .withTagOverride(true)
                .withChecks(List.of(check, CheckDefinition.tcp(":1"), CheckDefinition.ttl(TIME))));
        assertThat(ServiceMapper.fromProtobuf(ClientSide.encode(change))).isEqualTo(change);
    }

    @ParameterizedTest
    @CsvSource({
        "service add, add needs NAME",
        "service add web, add needs --port",
        "service add a/b --port 1, the name of a service must be",
        "service add web --port 70000, between 0 and 65535",
        "service add web --port 1 --meta a, NAME=VALUE",
        "service add web --port 1 --interval 1s, need --check-http or --check-tcp",
        "service add web --port 1 --check-ttl 1s --check-tcp :1, only one of",
        "service add web --port 1 --check-http ftp://x, must have the form http://",
        "service add web --port 1 --check-ttl 1s --failures-before-critical 2, thresholds need",
        "service add web --port 1 --check-tcp :1 --failures-before-warning 2, must not exceed",
        "service add web --port 1 --check-tcp :1 --follow-redirects, needs --check-http",
        "service add web --port 1 --check-grpc :1 --check-server-name a, need --check-tls",
        "service add web --port 1 --check-http http://a/ --follow-redirects --check-server-name a, an https:// URL",
        "service add web --port 1 --tagged-address wan=a:b, needs HOST[:PORT] or a URL",
        "service maintenance, either ID or --all",
        "service report, either ID or --check",
        "watch --service web prefix, cannot be combined",
        "watch --tag a, need --service",
        "watch --service web --line {id}, unknown placeholder {id}"
    })
    void anInvalidCommandLineNamesTheProblem(String line, String problem) {
        try (FakeDaemon daemon = FakeDaemon.start()) {
            Cli.Result result = Cli.run((line + " --node " + daemon.address()).split(" "));
            assertThat(result.err()).contains(problem);
            assertThat(result.code()).isEqualTo(2);
        }
    }
}
