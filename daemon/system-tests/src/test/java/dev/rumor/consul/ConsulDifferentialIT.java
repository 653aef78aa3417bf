package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.consul.AgentClient.Answer;
import dev.rumor.consul.RandomRequests.Request;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/// Sends the same requests to Consul and to Rumor, and compares the answers. The system properties
/// `differential.seed` and `differential.requests` select another sequence.
@Tag("discovery")
class ConsulDifferentialIT {

    private static final String CONFIG = """
        node_name = "n1"
        node_meta { zone = "a" }
        bind_addr = "127.0.0.1"
        ports { http = %d, server = %d, serf_lan = %d, serf_wan = -1, dns = -1, grpc = -1 }
        disable_update_check = true
        connect { enabled = false }
        log_level = "err"
        """;

    /// Indexes, ids, and the text of an error in a transaction. Only their type is compared.
    private static final Set<String> INCOMPARABLE =
            Set.of("CreateIndex", "ModifyIndex", "LTime", "ContentHash", "What");

    private record Essence(int status, boolean hasIndex, Object body) {}

    @Test
    void rumorAnswersLikeConsul(@TempDir Path directory) throws IOException {
        List<String> program = List.of(
                "env", "CHECKPOINT_DISABLE=1", ExternalTool.required("consul").name());
        try (Processes processes = new Processes(List.of(), directory);
                DaemonNode node = AgentClient.startDaemon(
                        "name=n1", "ephemeral=true", "tag=zone=a", "consul-local-cas=true", "consul-indexes=counted")) {
            List<Integer> ports = DaemonProcess.freePorts(3);
            processes.start(
                    program,
                    ProcessBuilder.Redirect.DISCARD,
                    "agent",
                    "-dev",
                    "-hcl",
                    CONFIG.formatted(ports.toArray()));
            AgentClient consul = new AgentClient(new Address("127.0.0.1", ports.getFirst()));
            await().ignoreExceptions()
                    .until(() -> consul.get("health/service/consul").body().contains("zone"));
            run(consul, AgentClient.whenReady(node));
        }
    }

    private static void run(AgentClient consul, AgentClient rumor) {
        long seed = Long.getLong("differential.seed", 1);
        RandomRequests requests = new RandomRequests(seed);
        Set<Integer> statuses = new TreeSet<>();
        for (int step = 0; step < Integer.getInteger("differential.requests", 1000); step++) {
            Request request = requests.next();
            String description = "seed " + seed + ", step " + step + ": " + request;
            Answer expected = send(consul, request);
            Answer actual = send(rumor, request);
            statuses.add(expected.status());
            Essence answer = essence(request, actual);
            if (request.method().equals("GET") && !answer.equals(essence(request, expected))) {
                // Consul copies the status of a check to its catalogue in the background.
                await().untilAsserted(() ->
                        assertThat(answer).as("%s", description).isEqualTo(essence(request, send(consul, request))));
            } else {
                assertThat(answer)
                        .as("%s%n%s%n%s", description, actual, expected)
                        .isEqualTo(essence(request, expected));
            }
        }
        assertThat(statuses).contains(200, 400, 404, 409, 500);
    }

    private static Answer send(AgentClient server, Request request) {
        String path = request.path();
        if (path.contains(RandomRequests.CURRENT_INDEX)) {
            path = path.replace(
                    RandomRequests.CURRENT_INDEX,
                    server.get("kv/a").json().at("/0/ModifyIndex").asString("0"));
        }
        Answer answer = server.send(request.method(), path, request.body()).join();
        if (path.startsWith("event/fire") && !path.contains("other")) {
            String id = answer.json().get("ID").asString();
            await().pollDelay(Duration.ZERO)
                    .until(() -> server.get("event/list").body().contains(id));
        }
        return answer;
    }

    private static Essence essence(Request request, Answer answer) {
        // Consul reports an invalid filter as its own failure.
        int status = answer.body().startsWith("Failed to create boolean expression") ? 400 : answer.status();
        boolean hasIndex = (status == 200 || status == 404) && !answer.index().isEmpty();
        if (request.path().endsWith("format=text")) {
            // Consul labels the text of its 404 as JSON.
            return new Essence(status, hasIndex, status == 404 ? "" : answer.body());
        }
        if (!answer.isJson()) {
            return new Essence(
                    status,
                    hasIndex,
                    status == 200 ? answer.body() : answer.body().isEmpty());
        }
        Object body = normalised(answer.json());
        if (request.path().startsWith("catalog/services") && body instanceof Map<?, ?> services) {
            // Consul lists these tags in random order.
            services.values().forEach(tags -> ((List<?>) tags).sort(Comparator.comparing(Object::toString)));
        }
        if (request.path().matches(".*&passing(=1)?(&.*)?") && body instanceof List<?> instances) {
            // Consul moves the last instance to the place of each one that is not passing.
            instances.sort(Comparator.comparing(Object::toString));
        }
        return new Essence(status, hasIndex, body);
    }

    /// Also removes the service `consul`, which stands for the servers of Consul.
    private static Object normalised(JsonNode json) {
        if (json.isArray()) {
            return json.valueStream()
                    .filter(each -> !each.path("Service").asString("").equals("consul"))
                    .map(ConsulDifferentialIT::normalised)
                    .collect(Collectors.toCollection(ArrayList::new));
        }
        if (json.isObject()) {
            Map<String, Object> fields = new TreeMap<>();
            json.forEachEntry((name, value) ->
                    fields.put(name, INCOMPARABLE.contains(name) ? value.getNodeType() : normalised(value)));
            fields.remove("consul");
            if (json.path("Service").isString()) {
                // Only later versions of Consul name the datacenter in the services of the agent.
                fields.remove("Datacenter", StringNode.valueOf("dc1"));
            }
            return fields;
        }
        return json.asString().matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}") ? "UUID" : json;
    }
}
