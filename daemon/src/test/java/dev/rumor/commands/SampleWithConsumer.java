package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// The tests for each archive of format 6 or later. These archives also have a consumer.
abstract class SampleWithConsumer extends SampleWithJob {

    SampleWithConsumer(int format) {
        super(format);
    }

    @Test
    void theConsumerGetsExactlyTheRecordsThatItHasNotHandled() throws IOException {
        List<String> handled = Files.readAllLines(sample.resolve("expected/handled.txt"));
        List<String> waiting = idsAndPayloads(expected("read.jsonl").stream()
                .filter(record -> !handled.contains(record.get("payload").asString()))
                .toList());
        assertThat(waiting).hasSize(30);
        startMembersAndCompare();

        assertThat(print(node("n2"), "consumers", "--json", "--host=n2")
                        .getFirst()
                        .get("consumers"))
                .singleElement()
                .satisfies(consumer -> {
                    assertThat(consumer.get("name").asString()).isEqualTo("purge");
                    assertThat(consumer.get("client").asString()).isEqualTo("ops");
                    assertThat(consumer.get("topics")).map(JsonNode::asString).containsExactly("kept");
                    assertThat(consumer.get("lag").asInt()).isEqualTo(waiting.size());
                });
        assertThat(consume(waiting.size())).containsExactlyElementsOf(waiting);

        // A further stored record would come before the new one.
        List<JsonNode> sent = print(node("n2"), "broadcast", "--json", "--topic=kept", "new");
        assertThat(consume(1)).containsExactly(sent.getFirst().get("id").asString() + " new");
    }

    private List<String> consume(int limit) {
        return idsAndPayloads(
                print(node("n2"), "tail", "--json", "--consumer=purge", "--topic=kept", "--limit=" + limit));
    }

    private static List<String> idsAndPayloads(List<JsonNode> records) {
        return records.stream()
                .map(each ->
                        each.path("id").asString() + " " + each.path("payload").asString())
                .toList();
    }
}
