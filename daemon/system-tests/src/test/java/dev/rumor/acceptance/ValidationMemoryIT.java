package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.RumorClient;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One daemon with a heap of 128 MiB gets all rules and values of this class. It ends if the heap is full.
@Tag("limits")
class ValidationMemoryIT {

    private static DaemonProcess daemon;

    @BeforeAll
    static void start(@TempDir Path directory) {
        daemon = new DaemonProcess(directory, "n1", DaemonProcess.freePorts(1).getFirst(), List.of());
        daemon.withHeap(128).start().awaitReady();
    }

    @AfterAll
    static void stop() {
        daemon.close();
    }

    private static String many(int count, String format) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(","));
    }

    private static void rule(String key, String schema) {
        try (RumorClient client = daemon.client()) {
            client.setSchema(SchemaRule.ofJsonSchema(key, schema.replace('\'', '"')), "", Wait.local());
        }
    }

    private static void set(String key, String value) {
        try (RumorClient client = daemon.client()) {
            client.set(key, value.replace('\'', '"').getBytes(UTF_8));
        }
    }

    @Test
    void concurrentValuesWithManyLongErrorsAreRefused() {
        rule("flags", "{'propertyNames':{'enum':[" + many(2_000, "'shop.checkout.feature-flag-%d'") + "]}}");
        Runnable refused = () -> assertThatThrownBy(() -> set("flags", "{" + many(15_000, "'F%d':1") + "}"))
                .hasMessageContaining("'F0'");
        IntStream.range(0, 8)
                .mapToObj(_ -> CompletableFuture.runAsync(refused, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        set("flags", "{'shop.checkout.feature-flag-7':1}");
    }

    @Test
    void theErrorsOfBranchesAreNotKept() {
        for (String keyword : List.of("anyOf", "oneOf")) {
            String branches = many(50, "{'items':{'required':[" + many(10, "'n%d'") + "]}}");
            rule(keyword, "{'" + keyword + "':[" + branches + ",true]}");
            set(keyword, "[" + many(1_000, "{}") + "]");
        }
    }

    @Test
    void aSchemaCanRepeatALargePattern() {
        rule("same", "{'properties':{" + many(3_000, "'p%d':{'pattern':'^.{1,1000}$'}") + "}}");
        set("same", "{" + many(3_000, "'p%d':'a'") + "}");
        assertThatThrownBy(() -> set("same", "{'p9':''}")).hasMessageContaining("at /p9: does not match");
    }

    @Test
    void rulesWorkAlthoughTheyDoNotFitIntoTheHeapTogether() {
        for (int k = 0; k < 60; k++) {
            String patterns = many(30, "p%d: {pattern: '^.{1,1000}" + k + "-%<d$'}");
            String aliases = "[&a {allOf: [" + many(90, "{minimum: 1}") + "]}," + many(50, "*a") + "]";
            rule(
                    "k" + k,
                    "$schema: http://json-schema.org/draft-07/schema\nproperties: {" + patterns + "}\nallOf: "
                            + aliases);
        }
        set("k0", "{'p1':'a0-1'}");
        assertThatThrownBy(() -> set("k1", "{'p1':'a0-1'}")).hasMessageContaining("at /p1: does not match");
    }

    @Test
    void evaluatedNamesAreKeptOnlyWhileTheyAreNeeded() {
        String parts = many(10, "{'properties':{'p%d':true}}");
        rule("list", "{'items':{'unevaluatedProperties':false,'allOf':[" + parts + "]}}");
        set("list", "[" + many(5_000, "{'p1':1}") + "]");
        rule("map", "{'unevaluatedProperties':false,'allOf':[" + many(999, "{'additionalProperties':true}") + "]}");
        assertThatThrownBy(() -> set("map", "{" + many(9_000, "'p%d':1") + "}"))
                .hasMessageContainingAll("unevaluatedProperties", "more heap");
    }

    @Test
    void aSmallSchemaThatNeedsMuchMemoryIsRefused() {
        String nested = "'not':{".repeat(100) + "'enum':[" + many(20_000, "%d") + "]" + "}".repeat(100);
        List<String> references = IntStream.range(1, 100)
                .mapToObj(depth -> "{'$ref':'#" + "/not".repeat(depth) + "'}")
                .toList();
        for (String schema : List.of(
                "{" + nested + ",'allOf':" + references + "}",
                "{'$id':'urn:" + "a".repeat(50_000) + "','$defs':{" + many(5_000, "'d%d':{}") + "}}",
                "{'pattern':'" + "()".repeat(1_900) + ".{1000}".repeat(10) + "'}")) {
            assertThatThrownBy(() -> rule("large", schema)).hasMessageContaining("of memory; simplify the schema");
        }
    }

    @Test
    void jsonInsideAStringHasALimit() {
        rule("text", "{'$schema':'http://json-schema.org/draft-07/schema#','contentMediaType':'application/json'}");
        set("text", "'[]'");
        assertThatThrownBy(() -> set("text", "'[" + many(50_000, "[[[]]]") + "]'"))
                .hasMessageContaining("contentMediaType needs more than");
    }
}
