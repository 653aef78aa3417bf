package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.deploy.Checkout;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestJob;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Makes the calls in `src/test/projects/generated-clients/calls.yaml` with each generated client.
///
/// A small program beside that file reads a JSON line for each call. It answers with the `status` and the `body` of
/// the response, whether the client has `failed`, and the `result` or the problem that the client has decoded.
@NullMarked
@Tag("http")
class GeneratedClientsIT {

    private static final Path DESCRIPTION =
            Checkout.ROOT.resolve("daemon/src/main/resources/dev/rumor/http/api/openapi.yaml");
    private static final Map<String, DescribedOperation> OPERATIONS =
            DescribedOperation.byName(new YAMLMapper().readTree(DESCRIPTION));
    private static final JsonNode CALLS = new YAMLMapper().readTree(Path.of(ClientGenerator.source("calls.yaml")));

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private final Token admin = Token.generate("ops", Token.Trust.ofKeys(List.of()));
    private final Map<String, String> variables = new HashMap<>();

    @AfterEach
    void closeAll() {
        nodes.close();
        http.close();
    }

    @Test
    void eachOperationThatIsNoStreamHasACall() {
        assertThat(OPERATIONS.keySet())
                .filteredOn(name -> !operation(name).isStream())
                .hasSameElementsAs(
                        CALLS.valueStream().map(GeneratedClientsIT::name).toList());
    }

    /// A Go client refuses the fields of a later release unless their schema allows them.
    @Test
    void onlyRequestsHaveClosedSchemas() {
        assertThat(new YAMLMapper()
                        .readTree(DESCRIPTION)
                        .at("/components/schemas")
                        .properties())
                .filteredOn(each -> each.getValue().toString().contains("\"additionalProperties\":false"))
                .extracting(Map.Entry::getKey)
                .containsExactly("BatchRecord", "RolloutPlan", "DeployPlan");
    }

    @ParameterizedTest
    @EnumSource
    void eachCallWorks(ClientGenerator generator, @TempDir Path directory) throws Exception {
        List<String> command = generator.generate(DESCRIPTION, directory);
        Rumor node = nodes.start("n1").ready().join();
        Rumor secured = startSecured(directory);
        node.set("jobs/a", new byte[0]).join();
        Path errors = directory.resolve("errors");
        Process client =
                new ProcessBuilder(command).redirectError(errors.toFile()).start();
        try (TestJob job = new TestJob(node, "web", "jobs/");
                HttpConsumer manual = new HttpConsumer(http, node, "manual", "?topics=manual");
                HttpConsumer auto = new HttpConsumer(http, node, "auto", "?topics=auto");
                HttpConsumer shop = new HttpConsumer(http, node, "/v1/watches/shop/keys?prefix=flags/")) {
            shop.next();
            variables.put("process", shop.header("Rumor-Process"));
            variables.put("consumer", manual.header("Rumor-Process"));
            variables.put("ack", shop.nextAck());
            job.succeed();
            Thread.ofVirtual().start(() -> handleAll(node, auto));
            for (JsonNode call : CALLS) {
                ObjectNode request = request(call, call.has("token") ? secured : node);
                if (call.has("repeat")) {
                    await().untilAsserted(() -> check(call, send(client, request, errors)));
                } else {
                    check(call, send(client, request, errors));
                }
            }
        } finally {
            client.destroyForcibly().waitFor();
        }
    }

    private Rumor startSecured(Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        Path access = Files.writeString(directory.resolve("access"), "ops token " + admin.id() + "\nops admin");
        return nodes.start("n2", Map.of("secret-file", secret.toString(), "access-file", access.toString()))
                .ready()
                .join();
    }

    private void handleAll(Rumor node, HttpConsumer consumer) {
        try {
            while (true) {
                http.send(node, "POST", consumer.ackPath("?reply=done"), consumer.nextAck());
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private static String name(JsonNode call) {
        return call.propertyNames().iterator().next();
    }

    private static DescribedOperation operation(String name) {
        return Objects.requireNonNull(OPERATIONS.get(name), name);
    }

    private ObjectNode request(JsonNode call, Rumor node) {
        String request = operation(name(call))
                .request(call.get(name(call)))
                .put("url", "http://" + http.address(node))
                .put("token", call.path("token").asString().equals("admin") ? admin.bearer() : "wrong")
                .toString();
        return (ObjectNode) HttpTestClient.json(
                Pattern.compile("\\$(\\w+)").matcher(request).replaceAll(name -> variables.get(name.group(1))));
    }

    private static JsonNode send(Process client, JsonNode request, Path errors) throws IOException {
        client.outputWriter(UTF_8).append(request + "\n").flush();
        String line = assertTimeoutPreemptively(TestTimeout.LIMIT, client.inputReader(UTF_8)::readLine, "" + request);
        if (line == null) {
            throw new IOException("the client has ended at " + request + ":\n" + Files.readString(errors));
        }
        return HttpTestClient.json(line);
    }

    private void check(JsonNode call, JsonNode answer) {
        String context = call + " with " + answer;
        int status = call.path("status").asInt(200);
        assertThat(answer.get("status").asInt()).as(context).isEqualTo(status);
        assertThat(answer.get("failed").asBoolean()).as(context).isEqualTo(status >= 300);
        String body = answer.get("body").asString();
        Matcher expected = Pattern.compile(call.path("has").asString()).matcher(body);
        assertThat(expected.find()).as(context).isTrue();
        expected.namedGroups().keySet().forEach(name -> variables.put(name, expected.group(name)));
        JsonNode result = answer.path("result");
        if (result.isString()) {
            assertThat(result.asString()).as(context).isEqualTo(body);
        } else if (!body.isEmpty()) {
            assertThat(fields("", result)).as(context).containsAllEntriesOf(fields("", HttpTestClient.json(body)));
        }
    }

    /// The values by their paths. Each language has its own style of names and times.
    private static Map<String, String> fields(String path, JsonNode json) {
        Map<String, String> fields = new HashMap<>();
        json.forEachEntry((name, value) ->
                fields.putAll(fields(path + "/" + name.replace("_", "").toLowerCase(Locale.ROOT), value)));
        for (int k = 0; json.isArray() && k < json.size(); k++) {
            fields.putAll(fields(path + "/" + k, json.get(k)));
        }
        if (json.isValueNode()) {
            boolean isTime = json.asString().matches("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
            fields.put(path, "" + (isTime ? OffsetDateTime.parse(json.asString()) : json));
        }
        return fields;
    }
}
