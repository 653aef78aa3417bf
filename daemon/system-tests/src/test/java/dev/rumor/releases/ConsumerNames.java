package dev.rumor.releases;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Runs consumers and a job that restarts a service, and adds their names to those of [OutputNames].
///
/// @param host runs the consumers and the job
/// @param other has the second instance of the service
record ConsumerNames(OutputNames output, Path directory, Host host, Host other) {

    private static final String WITHIN = "--within=" + TestTimeout.OPTION;

    void collect() throws IOException {
        useCommand();
        useHttp();
        useLease();
        useJob();
    }

    private void useCommand() {
        broadcastWithoutSuccess("without a consumer");
        String[] arguments = {
            "tail", "--consumer=billing", "--topic=orders", "--expire=1h", "--reply", "--attempts=1", "--exec=grep good"
        };
        try (Program tail = output.start(host, arguments)) {
            await("the consumer").until(() -> host.get("/v1/consumers").body().contains("\"running\""));
            String id = output.command(host, "broadcast --wait=handled", WITHIN, "--topic=orders", "good")
                    .get("id")
                    .asString();
            output.command(host, "status ID", id);
            output.command(host, "status ID --wait=handled", WITHIN, id);
            output.request("GET /v1/handling/ID", "", id);
            String path = "/v1/broadcast?topic=orders&wait=handled&within=" + TestTimeout.OPTION;
            output.addResponse("POST /v1/broadcast", host.send("POST", path, "good", BodyHandlers.ofString()));
            broadcastWithoutSuccess("with a failed consumer");
            output.command(host, "consumers");
            output.request("GET /v1/consumers", "");
            output.command(host, "consumers dismiss", "billing");
            output.addResponse(
                    "DELETE /v1/consumers/NAME/failures",
                    host.send("DELETE", "/v1/consumers/billing/failures", "", BodyHandlers.ofString()));
            output.command(host, "consumers remove", "billing");
            output.add("exit " + tail.exitCode() + " tail of a removed consumer");
        }
        output.run("consumers remove of a missing consumer", "consumers", "remove", "billing", node());
    }

    private void broadcastWithoutSuccess(String cause) {
        String[] arguments = {"broadcast", "bad", "--topic=orders", "--wait=handled", WITHIN, "--json", node()};
        output.run("broadcast --wait=handled " + cause, arguments);
    }

    private void useHttp() {
        String route = "POST /v1/consumers/NAME/records";
        HttpResponse<Stream<String>> response =
                host.send("POST", "/v1/consumers/web/records?topics=pages.*", "", BodyHandlers.ofLines());
        output.add("http " + route + " " + response.statusCode());
        try (Stream<String> body = response.body()) {
            Iterator<String> lines = body.filter(line -> !line.isEmpty()).iterator();
            output.command(host, "broadcast", "--topic=pages.home", "text");
            JsonNode record = OutputNames.parse(lines.next());
            String id = record.get("ack").asString();
            String process = response.headers().firstValue("Rumor-Process").orElseThrow();
            output.addResponse(
                    "POST /v1/consumers/NAME/ack",
                    host.send("POST", "/v1/consumers/web/ack?process=" + process, id, BodyHandlers.ofString()));
            output.addResponse(
                    "DELETE /v1/consumers/NAME", host.send("DELETE", "/v1/consumers/web", "", BodyHandlers.ofString()));
            Stream.of(record, OutputNames.parse(lines.next()))
                    .forEach(line -> output.addFields("http " + route + " " + response.statusCode() + " ", line));
        }
    }

    private void useLease() {
        String route = "POST /v1/consumers/NAME/records";
        HttpResponse<Stream<String>> response = host.send(
                "POST", "/v1/consumers/rows/records?topics=rows&temporary&time=0", "", BodyHandlers.ofLines());
        String process = response.headers().firstValue("Rumor-Process").orElseThrow();
        try (Stream<String> body = response.body()) {
            Iterator<String> lines = body.filter(line -> !line.isEmpty()).iterator();
            Runnable ask = () ->
                    host.send("POST", "/v1/consumers/rows/ack?time=0&process=" + process, "", BodyHandlers.ofString());
            output.addFields("http " + route + " 200 ", answerWith("current_until", lines, ask));
            output.command(host, "broadcast", "--topic=rows", "text");
            answerWith("ack", lines, () -> {});
            ask.run();
            output.addFields("http " + route + " 200 ", answerWith("no_lease", lines, ask));
            output.addResponse(
                    "DELETE /v1/processes/ID",
                    host.send("DELETE", "/v1/processes/" + process, "", BodyHandlers.ofString()));
        }
        await("the end of the consumer")
                .until(() -> !host.get("/v1/consumers").body().contains("rows"));
    }

    private static JsonNode answerWith(String field, Iterator<String> lines, Runnable ask) {
        JsonNode line = OutputNames.parse(lines.next());
        while (!line.has(field)) {
            ask.run();
            line = OutputNames.parse(lines.next());
        }
        return line;
    }

    private void useJob() throws IOException {
        Files.writeString(directory.resolve("shop.toml"), """
                sources = ["shop/"]
                directory = "shop"
                restarts = "shop"
                drain = "1ms"
                pause = "1ms"
                reload = 'until [ -e "$RUMOR_DIRECTORY/../restarted" ]; do sleep 0.1; done'
                """);
        Stream.of(host, other).forEach(each -> output.command(each, "service add", "shop", "--port=80"));
        await("two instances").until(() -> instances().size() == 2);
        output.command(host, "set", "shop/rate", "1");
        try (Program job = output.start(host, "apply", "shop.toml")) {
            await("the draining")
                    .until(
                            () -> instances().findValues("checks"),
                            all -> all.stream().anyMatch(checks -> !checks.isEmpty()))
                    .forEach(checks -> checks.findValuesAsString("id").forEach(id -> output.add("check " + id)));
            Files.createFile(directory.resolve("restarted"));
            output.command(host, "service skip-turns", "shop");
            waitForJob();
            output.command(host, "consumers");
            output.request("GET /v1/jobs", "");
            job.stop();
        }
        await("the stopped job").until(() -> host.get("/v1/jobs").body().contains("\"state\":\"stopped\""));
        output.command(host, "consumers remove", "job:shop");
        Stream.of(host, other).forEach(each -> output.command(each, "service remove", "shop"));
    }

    private JsonNode instances() {
        return OutputNames.parse(host.get("/v1/services/shop").body());
    }

    private void waitForJob() throws IOException {
        Path file = directory.resolve("shop.env");
        output.command(host, "set --wait=handled", WITHIN, "shop/rate", "2");
        output.command(host, "revert --wait=handled", WITHIN, "shop/rate");
        Files.writeString(file, "rate=3\nunused=1\n");
        output.command(host, "import --wait=handled", WITHIN, "--prefix=shop/", file.toString());
        output.command(host, "delete --wait=handled", WITHIN, "shop/unused");

        // The states of a rollout depend on timing, so only the results of the jobs count.
        Files.writeString(file, "rate=4\n");
        String id = output.commandWithProgress(
                        host, "deploy --wait=handled", WITHIN, "--prefix=shop/", "--soak=1ms", file.toString())
                .at("/rollout/id")
                .asString();
        output.commandWithProgress(host, "rollout undo ID --wait=handled", WITHIN, id);
    }

    private String node() {
        return "--node=" + host.address();
    }
}
