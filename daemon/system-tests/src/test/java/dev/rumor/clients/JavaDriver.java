package dev.rumor.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Flags;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.RunningConsumer;
import dev.rumor.client.Wait;
import dev.rumor.client.WatchedValues;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the Java client in the scenarios. The package describes the protocol. `RumorClient.connect()` has a fixed
/// timeout, so this program ignores its argument.
final class JavaDriver {

    private record Started(AutoCloseable handle, Supplier<Object> state) {}

    private static final JsonMapper JSON = new JsonMapper();

    private final List<Started> handles = new ArrayList<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final List<CompletableFuture<Map<String, @Nullable Object>>> pending = new ArrayList<>();
    private final JavaCaches caches = new JavaCaches();
    private @Nullable RumorClient client;

    public static void main(String[] arguments) throws Exception {
        JavaDriver driver = new JavaDriver();
        PrintStream out = new PrintStream(System.out, true, UTF_8);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line; (line = in.readLine()) != null; ) {
            out.println(JSON.writeValueAsString(driver.answer(JSON.readTree(line))));
        }
        driver.caches.closeNode();
    }

    private Map<String, @Nullable Object> answer(JsonNode request) {
        Map<String, @Nullable Object> answer = new HashMap<>();
        try {
            answer.put("ok", run(request));
        } catch (Exception e) {
            Throwable failure = e instanceof CompletionException ? Objects.requireNonNull(e.getCause()) : e;
            answer.put("message", String.valueOf(failure.getMessage()));
            switch (failure) {
                case RumorException known ->
                    answer.put("code", known.code().name().toLowerCase(Locale.ROOT));
                case Driver.ClientFailure known -> answer.put("code", known.code);
                default -> failure.printStackTrace();
            }
        }
        return answer;
    }

    private RumorClient rumor() {
        if (client == null) {
            client = RumorClient.connect();
        }
        return client;
    }

    private @Nullable Object run(JsonNode request) throws Exception {
        String key = request.path("key").asString();
        boolean isBinary = request.path("binary").asBoolean(false);
        return switch (request.get("op").stringValue()) {
            case "broadcast" -> broadcast(request);
            case "batch" -> batch(request);
            case "set" -> write(request, KeyChange.set(key, decode(request.get("value"))));
            case "delete" -> write(request, KeyChange.delete(key));
            case "get" ->
                rumor().get(key).map(each -> encode(each.value(), isBinary)).orElse(null);
            case "list" ->
                rumor().list(request.get("prefix").stringValue()).stream()
                        .collect(Collectors.toMap(KeyValue::key, each -> encode(each.value(), isBinary)));
            case "consume" -> keep(consume(request, isBinary));
            case "watch" -> keep(watch(request, isBinary));
            case "state" -> started(request).state().get();
            case "read" -> ((WatchedValues) started(request).handle()).get(key).orElse(null);
            case "flag" -> ((Flags) started(request).handle()).getString(key);
            case "close" -> {
                started(request).handle().close();
                yield null;
            }
            case "release" -> released.complete(true);
            case "begin" -> {
                pending.add(CompletableFuture.supplyAsync(
                        () -> answer(request.get("request")),
                        Thread.ofPlatform().daemon()::start));
                yield pending.size() - 1;
            }
            case "answer" -> pending.get(request.get("number").intValue()).getNow(null);
            case "flags" -> keep(flags(request));
            case "override" -> keep(override(request));
            default -> caches.run(request);
        };
    }

    private Driver.Written broadcast(JsonNode request) {
        String topic = request.get("topic").stringValue();
        byte[] payload = decode(request.get("payload"));
        return isHandled(request)
                ? written(rumor().broadcastHandled(topic, payload, within(request)))
                : finish(request, wait -> rumor().broadcast(topic, payload, wait));
    }

    /// A batch of this client has one topic, so records with several topics are sent one by one.
    private Driver.Written batch(JsonNode request) {
        List<JsonNode> records = request.get("records").valueStream().toList();
        boolean hasOneTopic =
                records.stream().map(each -> each.get(0)).distinct().count() == 1;
        List<List<JsonNode>> batches =
                hasOneTopic ? List.of(records) : records.stream().map(List::of).toList();
        List<Driver.Written> results = new ArrayList<>();
        for (List<JsonNode> batch : batches) {
            String topic = batch.getFirst().get(0).stringValue();
            List<byte[]> payloads =
                    batch.stream().map(each -> decode(each.get(1))).toList();
            results.add(finish(
                    request,
                    wait -> rumor().broadcastAsync(topic, payloads, wait).join()));
        }
        return results.getFirst();
    }

    private Driver.Written write(JsonNode request, KeyChange change) {
        return finish(request, wait -> rumor().write(List.of(change), wait));
    }

    private Driver.Written finish(JsonNode request, Function<Wait, Acknowledgement> write) {
        if (isHandled(request)) {
            Acknowledgement stored = write.apply(Wait.local());
            // In a burst, the results of the early records have no use, and cost a request each.
            return IntStream.range(Math.max(0, stored.count() - 100), stored.count())
                    .mapToObj(k -> written(rumor().awaitHandling(stored.id(k), within(request))))
                    .toList()
                    .getFirst();
        }
        JsonNode quorum = request.get("wait");
        Acknowledgement stored =
                write.apply(quorum.isNull() ? Wait.local() : Wait.parse(quorum.asString(), within(request)));
        return new Driver.Written(reached(stored::orThrow).first().toString(), null, null);
    }

    private static Driver.Written written(Handling result) {
        reached(result::orThrow);
        return new Driver.Written(
                result.id().toString(), result.hosts(), Handling.handledProcesses(result.consumers()));
    }

    private static <T> T reached(Supplier<T> orThrow) {
        try {
            return orThrow.get();
        } catch (RumorException e) {
            throw new Driver.ClientFailure("wait", String.valueOf(e.getMessage()));
        }
    }

    private Started consume(JsonNode request, boolean isBinary) {
        Queue<Object> calls = new ConcurrentLinkedQueue<>();
        ConsumerOptions options = ConsumerOptions.of(
                request.get("name").stringValue(), JSON.treeToValue(request.get("topics"), String[].class));
        RunningConsumer consumer = rumor().consume(
                        request.path("durable").asBoolean(false) ? options : options.temporary(),
                        record -> {
                            String payload = encode(record.payload(), isBinary);
                            calls.add(payload);
                            if (payload.equals("hold")) {
                                released.join();
                            }
                            refuse(payload);
                        },
                        () -> calls.add(Driver.GAP));
        return new Started(
                consumer, () -> new Driver.HandleState(consumer.isConnected(), List.copyOf(calls), Map.of()));
    }

    private Started watch(JsonNode request, boolean isBinary) {
        Queue<Object> calls = new ConcurrentLinkedQueue<>();
        Function<Map<String, KeyValue>, Map<String, String>> encoded = values -> values.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> encode(each.getValue().value(), isBinary)));
        WatchedValues watch = rumor().watchValues(
                        request.get("prefix").stringValue(), request.get("name").stringValue(), values -> {
                            calls.add(encoded.apply(values));
                            encoded.apply(values).values().forEach(JavaDriver::refuse);
                        });
        return new Started(
                watch,
                () -> new Driver.HandleState(watch.isConnected(), List.copyOf(calls), encoded.apply(watch.values())));
    }

    private Started flags(JsonNode request) {
        Map<String, Object> defaults = JSON.treeToValue(request.get("defaults"), new TypeReference<>() {});
        Flags flags = caches.flags(
                request.get("prefix").stringValue(), request.get("name").stringValue(), defaults);
        Function<String, Object> read = key -> switch (Objects.requireNonNull(defaults.get(key))) {
            case Boolean _ -> flags.getBoolean(key);
            case Integer _ -> flags.getInt(key);
            case Long _ -> flags.getLong(key);
            case Double _ -> flags.getDouble(key);
            default -> flags.getString(key);
        };
        return new Started(
                flags,
                () -> new Driver.HandleState(
                        flags.isConnected(),
                        List.of(),
                        defaults.keySet().stream().collect(Collectors.toMap(key -> key, read))));
    }

    private Started override(JsonNode request) {
        Map<String, Object> values = JSON.treeToValue(request.get("values"), new TypeReference<>() {});
        return new Started(((Flags) started(request).handle()).override(values), Map::of);
    }

    private int keep(Started started) {
        handles.add(started);
        return handles.size() - 1;
    }

    private Started started(JsonNode request) {
        return handles.get(request.get("handle").intValue());
    }

    static void refuse(String value) {
        if (value.startsWith("bad")) {
            throw new IllegalArgumentException("cannot use " + value);
        }
    }

    private static boolean isHandled(JsonNode request) {
        return request.get("wait").asString().equals("handled");
    }

    private static Duration within(JsonNode request) {
        return Duration.ofMillis(request.get("within").longValue());
    }

    private static byte[] decode(JsonNode value) {
        String text = value.stringValue();
        return text.startsWith("hex:") ? HexFormat.of().parseHex(text.substring(4)) : text.getBytes(UTF_8);
    }

    private static String encode(byte[] bytes, boolean isBinary) {
        return isBinary ? "hex:" + HexFormat.of().formatHex(bytes) : new String(bytes, UTF_8);
    }
}
