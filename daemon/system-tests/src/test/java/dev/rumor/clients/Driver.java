package dev.rumor.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A process with the client of one language. The package describes its protocol.
final class Driver implements AutoCloseable {

    static final String GAP = "GAP";

    /// @param quorum null, `majority`, `all`, a number or `handled`
    record Until(@Nullable Object quorum, Duration within) {

        static final Until STORED = reached(null);
        static final Until ALL = reached("all");
        static final Until HANDLED = reached("handled");

        static Until reached(@Nullable Object quorum) {
            return new Until(quorum, TestTimeout.LIMIT);
        }

        /// For a wait that cannot succeed, however long it lasts.
        static Until briefly(Object quorum) {
            return new Until(quorum, Duration.ofMillis(500));
        }
    }

    record Written(
            String id, @Nullable Integer hosts, @Nullable Integer processes) {}

    /// @param calls the payloads and gaps of a consumer, or the maps that a watch has offered
    record HandleState(boolean connected, List<Object> calls, Map<String, ?> values) {}

    /// An error that the client has thrown.
    static final class ClientFailure extends RuntimeException {
        private static final long serialVersionUID = 1;

        final String code;

        ClientFailure(String code, String message) {
            super(message);
            this.code = code;
        }
    }

    /// Another exception that the client has thrown, or passed on from a `load`.
    static final class OtherFailure extends RuntimeException {
        private static final long serialVersionUID = 1;

        OtherFailure(String message) {
            super(message);
        }
    }

    /// A client gives the daemon less than a second for its report of a failed wait, and a busy machine can need more.
    static final class LateReport extends AssertionError {
        private static final long serialVersionUID = 1;

        LateReport(ClientFailure cause) {
            super("the report of a failed wait has not arrived: " + cause.getMessage(), cause);
        }
    }

    /// A request that runs in a thread or task of its own.
    record Pending(Driver driver, int number) {

        JsonNode join() {
            return driver.result(await().pollInSameThread()
                    .until(() -> driver.call("answer", "number", number), answer -> !answer.isNull()));
        }
    }

    /// A consumer, a watch, flags or an override.
    record Handle(Driver driver, int number) {

        HandleState state() {
            return JSON.treeToValue(driver.call("state", "handle", number), HandleState.class);
        }

        void eventually(Consumer<HandleState> assertion) {
            await().pollInSameThread().untilAsserted(() -> assertion.accept(state()));
        }

        void awaitConnected(boolean expected) {
            eventually(state -> assertThat(state.connected()).as("connected").isEqualTo(expected));
        }

        Optional<String> read(String key) {
            return text(driver.call("read", "handle", number, "key", key));
        }

        void close() {
            driver.call("close", "handle", number);
        }
    }

    /// Some readers split lines at U+2028, and UTF-8 cannot encode half of a surrogate pair.
    static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    final Language language;

    /// Names of consumers and watches, topics and keys begin with it, so that scenarios can share daemons.
    String name = "";

    String topic = "";
    String prefix = "";

    private final Process process;
    private final Path errors;
    private final boolean isOld;
    private final List<Handle> handles = new ArrayList<>();
    private boolean isReusable = true;

    Driver(Clients clients, Language language, Duration timeout, Map<String, String> environment, Path directory) {
        this.language = language;
        isOld = !clients.equals(Clients.CURRENT);
        List<String> command = new ArrayList<>(clients.command(language));
        command.add(String.valueOf(timeout.toSeconds()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(each -> each.startsWith("RUMOR_"));
        builder.environment().putAll(environment);
        builder.environment().put("PYTHONPATH", clients.python().toString());
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        try {
            errors = Files.createTempFile(directory, language.toString(), ".err");
            process = builder.redirectError(errors.toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void beginScenario(int number) {
        name = "s" + number + "-" + language;
        topic = name + ".pages";
        prefix = name + "/";
    }

    /// Closes the handles, and returns whether the next scenario can use this process.
    boolean endScenario() {
        if (!isReusable || !process.isAlive()) {
            return false;
        }
        handles.forEach(Handle::close);
        handles.clear();
        return true;
    }

    Written broadcast(String payload, Until until) {
        return write("broadcast", until, "topic", topic, "payload", payload);
    }

    Written batch(List<String> payloads, Until until) {
        return write(
                "batch",
                until,
                "records",
                payloads.stream().map(each -> List.of(topic, each)).toList());
    }

    Written set(String key, String value, Until until) {
        return write("set", until, "key", prefix + key, "value", value);
    }

    Written delete(String key, Until until) {
        return write("delete", until, "key", prefix + key);
    }

    Written write(String operation, Until until, Object... fields) {
        Map<String, @Nullable Object> request = request(operation, fields);
        request.put("wait", until.quorum());
        request.put("within", until.within().toMillis());
        return JSON.treeToValue(exchange(request), Written.class);
    }

    Optional<String> get(String key, Object... options) {
        Map<String, @Nullable Object> request = request("get", options);
        request.put("key", prefix + key);
        return text(exchange(request));
    }

    Map<String, String> list(Object... options) {
        Map<String, @Nullable Object> request = request("list", options);
        request.putIfAbsent("prefix", prefix);
        return JSON.treeToValue(exchange(request), new TypeReference<>() {});
    }

    /// By default, a temporary consumer of all topics of this driver.
    Handle consume(Object... options) {
        Map<String, @Nullable Object> request = request("consume", "name", name, "topics", List.of(name + ".*"));
        request.putAll(request("consume", options));
        return open(request);
    }

    /// By default, a watch with a name, for all keys of this driver.
    Handle watch(@Nullable Object... options) {
        Map<String, @Nullable Object> request = request("watch", "name", name, "prefix", prefix);
        request.putAll(request("watch", options));
        return open(request);
    }

    Handle open(String operation, Object... fields) {
        return open(request(operation, fields));
    }

    private Handle open(Map<String, @Nullable Object> request) {
        handles.add(new Handle(this, exchange(request).intValue()));
        return handles.getLast();
    }

    void release() {
        isReusable = false;
        call("release");
    }

    /// Returns the message of the error.
    static String failure(String code, Runnable request) {
        ClientFailure failure = catchThrowableOfType(ClientFailure.class, request::run);
        assertThat(failure).as("an error with the code %s", code).isNotNull();
        if (code.equals("wait") && failure.code.equals("outcome_unknown")) {
            throw new LateReport(failure);
        }
        assertThat(failure.code).as(failure.getMessage()).isEqualTo(code);
        return String.valueOf(failure.getMessage());
    }

    JsonNode call(String operation, @Nullable Object... fields) {
        return exchange(request(operation, fields));
    }

    Pending begin(String operation, Object... fields) {
        return new Pending(
                this, call("begin", "request", request(operation, fields)).intValue());
    }

    /// @param fields names and values in turn
    private static Map<String, @Nullable Object> request(String operation, @Nullable Object... fields) {
        Map<String, @Nullable Object> request = new HashMap<>();
        request.put("op", operation);
        for (int k = 0; k < fields.length; k += 2) {
            request.put(String.valueOf(fields[k]), fields[k + 1]);
        }
        return request;
    }

    static Optional<String> text(JsonNode value) {
        return value.isNull() ? Optional.empty() : Optional.of(value.stringValue());
    }

    private synchronized JsonNode exchange(Map<String, @Nullable Object> request) {
        try {
            String line = JSON.writeValueAsString(request);
            process.outputWriter(UTF_8).append(line).append('\n').flush();
            String answer = process.inputReader(UTF_8).readLine();
            if (answer == null) {
                throw new IllegalStateException("the program has ended");
            }
            return result(JSON.readTree(answer));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private JsonNode result(JsonNode answer) {
        if (answer.has("ok")) {
            return answer.get("ok");
        }
        String message = answer.get("message").stringValue();
        if (!answer.has("code")) {
            throw new OtherFailure(message);
        }
        String code = answer.get("code").stringValue();
        // The clients of 0.7 raise status 424 with the code of a WaitError, but without its type.
        throw new ClientFailure(isOld && code.equals("not_reached") ? "wait" : code, message);
    }

    long pid() {
        return process.pid();
    }

    /// @param signal without SIG
    void signal(String signal) {
        try {
            Process kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid()).start();
            assertThat(kill.onExit().join().exitValue()).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Ends the input of the program, and returns its exit code.
    int exit() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await("the end of " + name).until(() -> !process.isAlive());
        return process.exitValue();
    }

    String log() {
        return contentOf(errors.toFile(), UTF_8);
    }

    /// Sends SIGKILL. An embedded node first leaves the cluster, because the next scenario needs all members.
    @Override
    public void close() {
        if (language == Language.EMBEDDED) {
            process.toHandle().destroy();
            process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join();
        }
        process.destroyForcibly().onExit().join();
    }
}
