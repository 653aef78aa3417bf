package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.KeyChange;
import dev.rumor.client.Wait;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class HttpFoldersIT {

    private static final HttpTestClient HTTP = new HttpTestClient();
    private static final TestNodes NODES = new TestNodes(HTTP::start);
    private static Rumor node;

    @BeforeAll
    static void setKeys() throws IOException {
        node = NODES.start("n1", Map.of());
        List<KeyChange> changes = Stream.of("/x", "a", "a.", "a/", "a//b", "a/b", "a/c/d", "a/c/e", "a0", "gone/x")
                .map(key -> KeyChange.set(key, "😀secret".getBytes(UTF_8)))
                .toList();
        node.write(changes, Wait.local()).join();
        node.write(List.of(KeyChange.delete("gone/x")), Wait.local()).join();
    }

    @AfterAll
    static void closeAll() {
        HTTP.close();
        NODES.close();
    }

    @ParameterizedTest
    @CsvSource({"'', / a a. a/ a0", "a/, a/ a// a/b a/c/", "a/c, a/c/", "gone/, ''"})
    void pagesOfAnySizeListEachKeyAndSubfolderOnce(String prefix, String expected) {
        for (int limit = 1; limit <= 5; limit++) {
            List<String> names = new ArrayList<>();
            String from = "";
            do {
                JsonNode page = page("prefix=" + prefix + "&limit=" + limit + "&from=" + from);
                assertThat(page.get("entries")).hasSizeLessThanOrEqualTo(limit);
                for (JsonNode entry : page.get("entries")) {
                    names.add(entry.get(entry.has("key") ? "key" : "folder").asString());
                }
                from = page.path("next").asString();
            } while (!from.isEmpty());
            assertThat(String.join(" ", names)).isEqualTo(expected);
        }
    }

    @Test
    void onlyAPreviewContainsValues() {
        assertThat(page("prefix=a0").toString()).contains("\"size\":10").doesNotContain("secret");
        assertThat(page("prefix=a0&preview=2").findValuesAsString("preview")).containsExactly("😀s");
    }

    private static JsonNode page(String query) {
        return HttpTestClient.json(HTTP.get(node, "/v1/folders?" + query));
    }
}
