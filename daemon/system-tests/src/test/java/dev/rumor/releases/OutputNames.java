package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.client.Finding;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Uses the commands and the HTTP interface of a small cluster, and collects the exit codes, status codes, events,
/// JSON fields and metrics that appear. Each run of the same program must find the same names.
final class OutputNames {

    private static final String WAIT_FOR_ALL = "wait=all&within=" + TestTimeout.OPTION;
    private static final byte[] NOT_TEXT = {(byte) 0xff};

    private final Release daemons;
    private final Release release;
    private final Function<String[], List<String>> commands;
    private final Path directory;
    private final Set<String> names = new ConcurrentSkipListSet<>();
    private final Host n1;
    private final Host n2;

    /// Deletes its records at once, so that its readers get gaps.
    private final Host n3;

    /// @param release that of the commands
    /// @param commands runs a command that must succeed, and returns its output
    OutputNames(Release daemons, Release release, Function<String[], List<String>> commands, Path directory) {
        this.daemons = daemons;
        this.release = release;
        this.commands = commands;
        this.directory = directory;
        n1 = new Host(directory, "n1", "--data-dir=n1");
        n2 = new Host(directory, "n2", "--data-dir=n2", "--seeds", n1.address(), "--log-format=json");
        n3 = new Host(
                directory, "n3", "--ephemeral", "--seeds", n1.address(), "--retain-bytes=1KiB", "--retain-hard=1MiB");
    }

    Set<String> collect() throws IOException {
        Files.write(directory.resolve("binary"), NOT_TEXT);
        try (n1;
                n2;
                n3) {
            List<Host> all = List.of(n1, n2, n3);
            all.forEach(each -> each.start(daemons));
            all.forEach(Host::awaitReady);
            await("three active members").until(() -> all.stream().allMatch(each -> activeMembers(each) == all.size()));
            usePurge();
            useRecords();
            useGaps();
            useKeys();
            useKeysOverHttp();
            useHistory();
            useImport();
            useServices();
            useRollouts();
            useBackups();
            useDoctor();
            useSchemas();
            useDeployments();
            forgetReaders();
            new ConsumerNames(this, directory, n1, n2).collect();
            useStatus();
            removeMembers();
        }
        useSecuredNode();
        return names;
    }

    private void useTools() {
        run("simulate", "simulate", "--json", "--nodes=5", "--duration=5s");
        run("simulate --detect-after", "simulate", "--json", "--nodes=5", "--duration=5s", "--detect-after=2s");
        run("bench", "bench --json --nodes=2 --load=paced --duration=100ms --warm-up=100ms --rounds=1".split(" "));
        // A ratio is null if its divisor is 0.
        names.removeIf(name -> name.contains(".ratio."));
    }

    private static long activeMembers(Host host) {
        return parse(host.get("/v1/members").body()).findValuesAsString("state").stream()
                .filter("active"::equals)
                .count();
    }

    private void useRecords() {
        String id = command(n1, "broadcast", "text").get("id").asString();
        command(n1, "broadcast --wait=all", "--within=" + TestTimeout.OPTION, "text");
        command(n1, "broadcast", "--file=" + file("binary"));
        command(n1, "read");
        command(n1, "tail", "--from=start", "--limit=3");
        command(n1, "status ID", id);
        request("GET /v1/records", "");
        request("GET /v1/records/ID", "", id);
        request("GET /v1/status/ID", "", id);
        events(n1, "/v1/stream", "?from=start", "payload_base64", () -> {});
        request("POST /v1/broadcast", "?topic=news");
        events(n1, "/v1/watch", "", "\"id\"", () -> request("POST /v1/broadcast", "?" + WAIT_FOR_ALL));
    }

    private void useGaps() {
        String cursor = command(n1, "read", "--limit=1").get("cursor").asString();
        command(n1, "broadcast", "x".repeat(4096));
        await("a gap").until(() -> n3.get("/v1/records?after=" + cursor).body().startsWith("{\"gap\""));
        // The records after the gap are deleted at an unknown time, but they have the same fields as on n1.
        command(n3, "read", "--after=" + cursor);
        events(n3, "/v1/stream", "?from=" + cursor, "\"gap\"", () -> {});
        addResponse("GET /v1/records", n3.get("/v1/records?after=" + cursor));
    }

    private void useKeys() {
        command(n1, "set", "text", "1", "--ttl=1h");
        command(n1, "set", "binary", "--file=" + file("binary"), "--while-up");
        command(n1, "set --wait=all", "--within=" + TestTimeout.OPTION, "deleted", "1");
        command(n1, "delete --wait=all", "--within=" + TestTimeout.OPTION, "deleted");
        command(n1, "get", "text");
        command(n1, "get", "binary");
        command(n1, "get --history", "deleted");
        command(n1, "get --history", "text");
        command(n1, "list");
        run("export", "export", "--node=" + n1.address());
        run("get of a missing key", "get", "missing", "--node=" + n1.address());
        run("set with a failed condition", "set", "text", "2", "--if-absent", "--node=" + n1.address());
        // Also shows that the commands read this variable.
        try (Program watch = release.start(directory, Map.of("RUMOR_NODE", n1.address()), List.of("watch", "--json"))) {
            await("the cursor of watch").until(() -> hasLine(watch, "\"cursor\""));
            command(n1, "delete", "text");
            await("the deletion in watch").until(() -> hasLine(watch, "\"deleted\":true"));
            watch.stop();
            watch.outputLines().forEach(line -> addFields("json watch ", parse(line)));
        }
    }

    private static boolean hasLine(Program program, String text) {
        return program.outputLines().stream().anyMatch(line -> line.contains(text));
    }

    private void useKeysOverHttp() {
        request("PUT /v1/keys/KEY", "?ttl=1h");
        request("PUT /v1/keys/KEY", "?ttl=1h&" + WAIT_FOR_ALL);
        addResponse("GET /v1/keys/KEY", n1.get("/v1/keys/KEY", "Accept", "application/json"));
        request("GET /v1/keys", "");
        events(n1, "/v1/keys", "", "\"cursor\"", () -> {});
        request("DELETE /v1/keys/KEY", "");
        request("GET /v1/keys/KEY", "");
        request("GET /v1/keys/KEY", "?history");
    }

    /// Earlier broadcasts would prevent the purge.
    private void usePurge() {
        command(n1, "set", "purged", "1");
        command(n1, "delete", "purged");
        command(n1, "history --purge", "purged", "--yes");
    }

    private void useHistory() {
        command(n1, "set", "edited", "--file=" + file("binary"), "--ttl=1h");
        command(n1, "delete", "edited");
        command(n1, "set", "edited", "1", "--message=first");
        command(n1, "set", "edited", "2");
        command(n1, "revert --dry-run", "edited");
        command(n1, "revert", "edited");
        command(n1, "revert --wait=all", "--within=" + TestTimeout.OPTION, "edited");
        command(n1, "history", "edited");
        command(n1, "history --all", "--since=1h");
        run("history of a missing key", "history", "missing", "--node=" + n1.address());
    }

    private void useImport() throws IOException {
        Files.writeString(directory.resolve("keys.env"), "imported=1\n");
        command(n1, "import --dry-run", file("keys.env"));
        command(n1, "import", file("keys.env"));
    }

    private void useBackups() {
        command(n1, "backup", file("keys.backup"));
        command(n1, "set", "imported", "2");
        command(n1, "restore --prefix=imported --dry-run", file("keys.backup"));
        command(n1, "restore --prefix=imported", file("keys.backup"), "--yes");
        run("restore --dry-run", "restore", "keys.backup", "--dry-run", "--json");
        run("restore --data-dir", "restore", "keys.backup", "--data-dir=restored", "--json");
    }

    /// The fields of a finding come from the OpenAPI document, because a finding would fail the command. Nothing is
    /// restored here, and the command of 0.7 does not know that kind.
    private void useDoctor() {
        command(
                n1,
                "doctor",
                Finding.KINDS.stream()
                        .filter(kind -> !kind.equals("restore"))
                        .map(kind -> "--ignore=" + kind)
                        .toArray(String[]::new));
        request("GET /v1/doctor", "");
    }

    private void useServices() {
        command(n1, "service add", "web", "--port=80", "--tag=a", "--check-ttl=1h");
        command(n1, "service report", "web", "--output=fine");
        command(n1, "service add", "removed", "--port=81");
        command(n1, "service maintenance", "removed", "--reason=repair");
        command(n1, "service list");
        command(n1, "service remove", "removed");
    }

    /// The output of a rollout that advances depends on timing. These rollouts stay in one stage until they end.
    private void useRollouts() {
        // A stage selects only the users of the key.
        List.of(n1, n2, n3).forEach(each -> each.get("/v1/keys/staged"));
        for (String end : List.of("rollout abort", "rollout promote")) {
            List<String> start = List.of(
                    "rollout", "start", "staged", "1", "--stages=all", "--soak=1h", "--json", "--node=" + n1.address());
            try (Program rollout = release.start(directory, Map.of(), start)) {
                await("the first state of a rollout").until(() -> hasLine(rollout, "\"id\""));
                String id = parse(rollout.outputLines().getFirst()).get("id").asString();
                await("three members with the staged value").until(() -> soakingMembers(id) == 3);
                command(n1, "rollout status ID", id);
                command(n1, end + " ID", id);
                names.add("exit " + rollout.exitCode() + " rollout start after " + end);
                addFields("json rollout start ", parse(rollout.outputLines().getLast()));
            }
        }
        command(n1, "rollout list");
    }

    private void useSchemas() throws IOException {
        Files.writeString(directory.resolve("schema.json"), "{\"type\": \"object\"}");
        command(n1, "schema set", "edited", "--json-schema=" + file("schema.json"));
        command(n1, "schema list");
        command(n1, "schema delete", "edited");
        addResponse(
                "PUT /v1/schemas/PATTERN",
                n1.send("PUT", "/v1/schemas/PATTERN?format=number", "", BodyHandlers.ofString()));
        request("GET /v1/schemas", "");
        request("DELETE /v1/schemas/PATTERN", "");
    }

    /// The hosts and their states depend on timing, so only the first and the last line of a deployment count.
    private void useDeployments() throws IOException {
        Files.writeString(directory.resolve("keys.env"), "deployed=2\n");
        // The deployment would wait for the next report of this service.
        command(n1, "service remove", "web");
        command(n1, "set", "deployed", "1");
        command(n1, "get", "deployed");
        command(n1, "usage", "deployed");
        request("GET /v1/usage/ID", "", "deployed");
        String body = "{\"changes\":[{\"key\":\"deployed\",\"value\":\"2\"}],\"allow_untested\":true}";
        addResponse("POST /v1/deployments", n1.send("POST", "/v1/deployments?dry_run", body, BodyHandlers.ofString()));
        // The command of 0.7 always prints the values.
        List<String> input = new ArrayList<>(List.of(file("keys.env"), "--allow-untested"));
        if (release.equals(Release.CURRENT)) {
            input.add("--show-values");
        }
        command(n1, "deploy --dry-run", input.toArray(String[]::new));
        input.addFirst("deploy");
        input.addAll(List.of("--soak=1ms", "--approve-after=1", "--json", "--node=" + n1.address()));
        try (Program deploy = release.start(directory, Map.of(), input)) {
            await("a deployment that needs an approval").until(() -> hasLine(deploy, "\"awaits_approval\":true"));
            JsonNode plan = parse(deploy.outputLines().getFirst());
            String id = plan.at("/rollout/id").asString();
            release.run(directory, "rollout", "approve", id, "--node=" + n1.address());
            names.add("exit " + deploy.exitCode() + " deploy");
            addFields("json deploy ", plan);
            addFields("json deploy ", parse(deploy.outputLines().getLast()));
            command(n1, "rollout undo ID", id);
        }
        // The metrics of checks need a service.
        command(n1, "service add", "web", "--port=80", "--check-ttl=1h");
    }

    private void forgetReaders() {
        n1.get("/v1/keys/KEY", "User-Agent", "once");
        command(n1, "usage --forget=once", "KEY", "--host=n1");
        request("DELETE /v1/usage/KEY", "?client=once&host=n1");
        request("DELETE /v1/usage", "?prefix=KEY&client=once&host=n1");
    }

    private void useSecuredNode() throws IOException {
        String admin = "--token-file=" + file("token");
        try (SecuredCluster cluster = new SecuredCluster(directory, release)) {
            Host host = cluster.addHost("n4").start(daemons).awaitReady();
            await("readiness of " + host).until(() -> host.get("/ready").statusCode() == 200);
            command(host, "access grant", "ci", "--allow=metrics", admin);
            command(host, "access change", "ci", "--expires=1d", admin);
            command(host, "access list", admin);
            addFields("http GET /v1/tokens 200 ", cluster.getJson(host, "/v1/tokens"));
            command(host, "access revoke", "ci", admin);
            command(host, "import --sign", file("keys.env"), "--prefix=signed/", admin);
            names.addAll(DeclaredNames.ofMetrics(cluster.get(host, "/metrics")));
            names.addAll(new JobNames(release, directory, cluster, host).collect());
        }
    }

    private int soakingMembers(String rollout) {
        return parse(n1.get("/v1/rollouts/" + rollout).body())
                .at("/stages/0/soaking")
                .asInt();
    }

    private void useStatus() {
        command(n1, "status");
        command(n1, "members");
        addFirstLine("members --follow");
        Stream.of("/v1/status", "/v1/members", "/live", "/ready", "/", "/metrics", "/openapi.yaml", "/unknown")
                .forEach(path -> request("GET " + path, ""));
        names.addAll(DeclaredNames.ofOpenApi(n1.get("/openapi.yaml").body()));
        run("unknown option", "status", "--no-such-option");
        run("evict of an unknown member", "evict", "unknown", "--yes", "--node=" + n1.address());
    }

    private void removeMembers() {
        command(n3, "leave", "--within=" + TestTimeout.OPTION);
        n2.close();
        n2.log().stream().filter(line -> line.startsWith("{")).forEach(line -> addFields("json log ", parse(line)));
        useData();
        run("unreachable node", "status", "--node=" + n2.address());
        run("wait that times out", "broadcast", "text", "--wait=all", "--within=1ms", "--node=" + n1.address());
        // This metric exists only when a member has lacked records for some seconds. The tools run in the meantime.
        useTools();
        String metrics = await("the metric rumor_committed_blocker")
                .until(() -> n1.get("/metrics").body(), text -> text.contains("\nrumor_committed_blocker{"));
        names.addAll(DeclaredNames.ofMetrics(metrics));
        // No member is connected.
        addFirstLine("tail --contact");
        events(n1, "/v1/stream", "?contact", "out_of_contact_ms", () -> {});
        command(n1, "evict", "n2", "--yes", "--force");
    }

    /// Runs a command that does not end by itself.
    private void addFirstLine(String title) {
        try (Program program = start(n1, (title + " --json").split(" "))) {
            await("the output of " + title).until(() -> hasLine(program, "}"));
            program.stop();
            addFields("json " + title + " ", parse(program.outputLines().getFirst()));
        }
    }

    /// Uses the directory of a killed node whose store is missing.
    private void useData() {
        run("consul check", "consul", "check", "--json", consulDirectory());
        try (Host lone = new Host(directory, "lone", "--data-dir=lone")) {
            lone.start(release).awaitReady();
        }
        assertThat(directory.resolve("lone/keys.db").toFile().delete()).isTrue();
        run("data accept-loss", "data", "accept-loss", "--json", "--yes", "--data-dir=lone");
        run("data take-over", "data", "take-over", "--json", "--data-dir=lone");
        run("data new-identity", "data", "new-identity", "other", "--json", "--data-dir=lone");
    }

    private String consulDirectory() {
        try {
            Files.writeString(
                    Files.createDirectories(directory.resolve("consul.d")).resolve("a.hcl"),
                    "service { name = \"a\" }");
            return "consul.d";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    /// Runs a command with `--json`.
    ///
    /// @param title the command, with the options that change its fields; `ID` stands for an argument
    /// @return the first line of the output
    JsonNode command(Host host, String title, String... arguments) {
        List<JsonNode> lines = outputOf(host, title, arguments);
        lines.forEach(line -> addFields("json " + title + " ", line));
        return lines.getFirst();
    }

    /// Like [#command], but adds only the fields of the last line.
    JsonNode commandWithProgress(Host host, String title, String... arguments) {
        List<JsonNode> lines = outputOf(host, title, arguments);
        addFields("json " + title + " ", lines.getLast());
        return lines.getFirst();
    }

    private List<JsonNode> outputOf(Host host, String title, String... arguments) {
        List<String> all = new ArrayList<>(List.of(title.replace(" ID", "").split(" ")));
        all.addAll(List.of("--json", "--node=" + host.address(), "--timeout=" + TestTimeout.OPTION));
        all.addAll(List.of(arguments));
        return commands.apply(all.toArray(String[]::new)).stream()
                .map(OutputNames::parse)
                .toList();
    }

    Program start(Host host, String... arguments) {
        return release.start(directory, Map.of("RUMOR_NODE", host.address()), List.of(arguments));
    }

    void add(String name) {
        names.add(name);
    }

    /// Runs a command that may fail, and adds its exit code.
    void run(String title, String... arguments) {
        try (Program program = release.start(directory, Map.of(), List.of(arguments))) {
            names.add("exit " + program.exitCode() + " " + title);
            program.outputLines().stream()
                    .filter(line -> line.startsWith("{"))
                    .forEach(line -> addFields("json " + title + " ", parse(line)));
        }
    }

    void request(String route, String query) {
        request(route, query, "");
    }

    /// @param route the method and the path, in which `ID` stands for the id
    void request(String route, String query, String id) {
        String[] parts = route.replace("ID", id).split(" ");
        String body = parts[0].startsWith("P") ? "1" : "";
        addResponse(route, n1.send(parts[0], parts[1] + query, body, BodyHandlers.ofString()));
    }

    void addResponse(String route, HttpResponse<String> response) {
        String name = "http " + route + " " + response.statusCode();
        names.add(name);
        if (response.headers().firstValue("Content-Type").orElse("").contains("json")) {
            response.body().lines().forEach(line -> addFields(name + " ", parse(line)));
        }
    }

    /// Reads server-sent events up to the first one that contains a text.
    ///
    /// @param action runs after the first event
    private void events(Host host, String path, String query, String last, Runnable action) {
        try (Stream<String> stream = host.send(
                        "GET", path + query, "", BodyHandlers.ofLines(), "Accept", "text/event-stream")
                .body()) {
            Iterator<String> lines = stream.iterator();
            String data = addEvent(path, lines);
            action.run();
            while (!data.contains(last)) {
                data = addEvent(path, lines);
            }
        }
    }

    /// Returns the data of the next event.
    private String addEvent(String path, Iterator<String> lines) {
        String type = "message";
        String line = lines.next();
        for (; !line.startsWith("data: "); line = lines.next()) {
            type = line.startsWith("event: ") ? line.substring("event: ".length()) : type;
            type = line.isEmpty() ? "message" : type;
        }
        names.add("event " + path + " " + type);
        addFields("event " + path + " " + type + " ", parse(line.substring("data: ".length())));
        return line;
    }

    /// Adds the path and the type of each field. The lengths of lists and the names of members depend on timing, so
    /// they add nothing.
    void addFields(String path, JsonNode json) {
        if (json.isArray()) {
            json.forEach(element -> addFields(path + "[]", element));
        }
        json.forEachEntry((field, value) -> {
            if (!field.matches("n\\d") && !value.isNull()) {
                names.add(path + "." + field + " " + value.getNodeType().name().toLowerCase(Locale.ROOT));
                addFields(path + "." + field, value);
            }
        });
    }

    static JsonNode parse(String json) {
        return JsonMapper.shared().readTree(json);
    }
}
