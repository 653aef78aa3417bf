package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Member;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.http.api.HttpTestClient;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.storage.log.SampleData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Starts nodes with the data directories of earlier releases, and compares what the commands print with what these
/// releases have printed.
@Tag("promises")
class SampleDataTest extends SampleCluster {

    // --- release 0.1

    @ParameterizedTest
    @ValueSource(strings = {"n1 n2 n3", "n2 n3 n1", "n3 n2 n1"})
    void eachMemberOfFormat1HasAllRecordsOnceAloneAndWithTheOthers(String order) throws Exception {
        sample = SampleData.unpack("format-1", temporary);
        List<JsonNode> expected = expected("read.jsonl");
        assertThat(expected).hasSize(300);
        for (String name : order.split(" ")) {
            Rumor node = start(name);
            assertOldRecords(print(node, "read", "--json"), expected);
            // The version rises further when the last member has started.
            assertThat(node.versions().cluster()).isIn(nodes.all().size() < 3 ? List.of("0.7") : List.of("0.7", "0.8"));
        }
        awaitCommitted();
        for (Rumor node : nodes.all()) {
            assertOldRecords(print(node, "read", "--json"), expected);
            assertThat(node.status().logs()).hasSize(5);
        }
    }

    @Test
    void idsAndCursorsOfFormat1RemainValid() throws Exception {
        sample = SampleData.unpack("format-1", temporary);
        Rumor node = start("n2");
        String id = Files.readString(sample.resolve("expected/id.txt")).strip();
        String cursor = Files.readString(sample.resolve("expected/cursor.txt")).strip();
        List<JsonNode> all = expected("read.jsonl");
        List<JsonNode> rest = expected("read-after-cursor.jsonl");

        assertOldRecords(print(node, "read", "--json", "--after", cursor), rest);
        assertOldRecords(print(node, "tail", "--json", "--after", cursor, "--limit", "150"), rest);
        assertOldRecords(lines(http.get(node, "/v1/records?after=" + cursor).body()), rest);
        for (int k = 0; k < all.size(); k += 23) {
            String path = "/v1/records?after=" + all.get(k).get("cursor").asString();
            assertOldRecords(lines(http.get(node, path).body()), all.subList(k + 1, all.size()));
        }
        assertOldRecords(lines(http.get(node, "/v1/records/" + id).body()), all.subList(149, 150));

        assertThat(print(node, "status", "--json", id).getFirst().get("missing"))
                .hasSize(2);
        assertThat(HttpTestClient.json(http.get(node, "/v1/status/" + id).body())
                        .get("active")
                        .asInt())
                .isEqualTo(3);
        Result unknown = run(node, "status", "n1/mwow0tvj/1");
        assertThat(unknown.code()).isEqualTo(1);
        assertThat(unknown.errors()).contains("(n1/mwow0tvj/1 from Rumor 0.1)");
        assertThat(http.get(node, "/v1/records/n1/my4ja5o6/101").body()).contains("(n1/my4ja5o6/101 from Rumor 0.1)");
        assertThat(run(node, "status", "n1/zzzzzzzzzzzzz/1").errors()).contains("from Rumor 0.1");

        Result damaged = run(node, "read", "--after", cursor.replace("~17~", "~18~"));
        assertThat(damaged.code()).isEqualTo(1);
        assertThat(damaged.errors()).contains("from Rumor 0.1, and its checksum does not match");
        assertThat(run(nodes.start("empty"), "read", "--after", cursor).errors())
                .contains("from Rumor 0.1, and this node has no records of that release");
        assertThat(run(nodes.start("other", Map.of("cluster", "other")), "read", "--after", cursor)
                        .errors())
                .contains("from Rumor 0.1, and it belongs to another cluster than 'other'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1 n2 n3", "n3 n1 n2"})
    void membersOfFormat1WithDifferentRecordsGetThoseThatTheyLack(String order) throws Exception {
        sample = SampleData.unpack("format-1-uneven", temporary);
        List<JsonNode> expected = expected("read.jsonl");
        for (String name : order.split(" ")) {
            Rumor node = start(name);
            assertThat(print(node, "list", "--json"))
                    .as("keys need no other member")
                    .isEmpty();
        }
        awaitCommitted();
        for (Rumor node : nodes.all()) {
            List<JsonNode> kept = node.name().equals("n1") ? withoutTrimmed(expected) : expected;
            assertOldRecords(print(node, "read", "--json"), kept);
            assertThat(node.status().logs()).as("no log has a branch").hasSize(3);
        }
        Rumor joined = nodes.start("n4", node("n3"));
        await().until(() -> TestNodes.seesCompleteCluster(joined, 4));
        assertThat(ids(print(joined, "read", "--json"))).doesNotHaveDuplicates().hasSize(558);
    }

    @Test
    void damagedRecordsOfFormat1AreFetchedFromMembersThatHaveOnlySomeOfThem() throws Exception {
        sample = SampleData.unpack("format-1-uneven", temporary);
        // The log of n3 ends after the first two of these consecutive records, and that of n1 begins there.
        damage("n2", "large 46 ", "large 47 ", "without n3 1", "without n3 2");
        Rumor damaged = start("n2");
        start("n3");
        await().until(() -> damaged.status().records() == 556);
        start("n1");
        awaitCommitted();
        for (String name : List.of("n2", "n3")) {
            assertOldRecords(print(node(name), "read", "--json"), expected("read.jsonl"));
            assertThat(node(name).status().logs()).as("no log has a branch").hasSize(3);
        }
    }

    private static List<JsonNode> withoutTrimmed(List<JsonNode> records) {
        return records.stream()
                .filter(each -> !each.get("topic").asString().equals("large"))
                .toList();
    }

    @Test
    void aMigratedMemberTrimsOnlyAfterTheOthersWereUpgraded() throws Exception {
        sample = SampleData.unpack("format-1-uneven", temporary);
        settings.putAll(Map.of("retain-bytes", "1KiB", "retain-hard", "64MiB"));
        Rumor first = start("n2");
        assertThat(first.members()).extracting(Member::name).isEqualTo(NAMES);
        settings.keySet().removeIf(each -> each.startsWith("retain"));
        start("n1");
        first.broadcast("", new byte[0], Wait.members(2, Duration.ofMinutes(1))).join();
        assertThat(first.status().records()).isEqualTo(549);
        Rumor last = start("n3");
        awaitCommitted();
        assertThat(ids(print(last, "read", "--json"))).doesNotHaveDuplicates().hasSize(559);
        await().until(() -> first.status().records() < 100);
    }

    @Test
    void membersOfFormat1CanStartWithASecret() throws Exception {
        Path secured = SampleData.unpack("format-2", temporary);
        useCredentials(secured);
        sample = SampleData.unpack("format-1-uneven", temporary);
        // Before n1 starts, n3 refuses the unsigned records of n1 that n2 offers.
        for (String name : NAMES.reversed()) {
            start(name);
        }
        awaitCommitted();
        List<JsonNode> expected = expected("read.jsonl");
        for (Rumor node : nodes.all()) {
            List<JsonNode> kept = node.name().equals("n1") ? withoutTrimmed(expected) : expected;
            assertOldRecords(print(node, "read", "--json"), kept);
        }
    }

    /// Release 0.1 has printed the records of one start after the other, so only their order is compared.
    private static void assertOldRecords(List<JsonNode> actual, List<JsonNode> expected) {
        assertThat(byOrigin(actual, "node")).isEqualTo(byOrigin(expected, "origin"));
    }

    private static Map<String, List<String>> byOrigin(List<JsonNode> records, String nameField) {
        return records.stream()
                .collect(Collectors.groupingBy(
                        record -> record.path(nameField).asString(),
                        Collectors.mapping(SampleDataTest::content, Collectors.toList())));
    }

    private static String content(JsonNode record) {
        return RecordId.parse(record.get("id").asString()) + " " + record.get("time") + " " + record.get("topic") + " "
                + record.path("payload") + " " + record.path("payload_base64");
    }

    /// Changes the first record that contains each of these texts.
    private void damage(String name, String... texts) throws IOException {
        for (String text : texts) {
            try (Stream<Path> files = Files.list(sample.resolve(name))) {
                for (Path file : files.toList()) {
                    String content = Files.readString(file, ISO_8859_1);
                    Files.writeString(file, content.replaceFirst(text, "?".repeat(text.length())), ISO_8859_1);
                }
            }
        }
    }

    // --- release 0.2

    @Test
    void format2HasTheSameRecordsAndKeys() throws Exception {
        sample = SampleData.unpack("format-2", temporary);
        useCredentials(sample);
        settings.putAll(Map.of("forget-after", "3650d", "retain-bytes", "256KiB", "retain-hard", "8MiB"));
        String cursor = Files.readString(sample.resolve("expected/cursor.txt")).strip();
        for (String name : NAMES) {
            assertSameFields(print(start(name), "read", "--json"), expected("read.jsonl"));
        }
        await().until(() -> nodes.all().stream().allMatch(node -> TestNodes.seesCompleteCluster(node, 3)));
        for (Rumor node : nodes.all()) {
            assertSameFields(print(node, "read", "--json"), expected("read.jsonl"));
            assertSameFields(print(node, "read", "--json", "--after", cursor), expected("read-after-cursor.jsonl"));
            await().untilAsserted(() -> assertSameFields(print(node, "export"), notExpired(expected("export.jsonl"))));
        }
        assertSameFields(
                print(node("n1"), "get", "--history", "--json", "late/conflict"),
                expected("history-late-conflict.jsonl"));
    }

    // --- release 0.3

    @Test
    void format3HasTheSameRecordsKeysHistoryRolloutsAndServices() throws Exception {
        sample = SampleData.unpack("format-3", temporary);
        // With this key, the health check of the sample would connect to a fixed port. ServiceLifetimeTest tests the
        // key.
        Files.delete(sample.resolve("n1/checks.key"));
        useCredentials(sample);
        settings.putAll(Map.of("forget-after", "3650d", "retain-bytes", "256KiB", "retain-hard", "8MiB"));
        for (String name : NAMES) {
            settings.put("tag", "zone=z" + NAMES.indexOf(name));
            Rumor node = start(name);
            // The node erases the values that the purges of 0.3 have left in its log. A read at that moment has a gap.
            await().untilAsserted(() ->
                    assertSameFields(print(node, "read", "--json", "--topic=kept"), expected("read.jsonl")));
            if (!name.equals("n3")) {
                assertThat(node.versions().cluster())
                        .as("n3 is still a member of 0.3")
                        .isEqualTo("0.7");
            }
        }
        assertSameKeysServicesAndRollouts();
    }

    // --- release 0.4

    @Test
    void format4HasTheSameRecordsKeysHistoryRolloutsServicesAndRules() throws Exception {
        sample = SampleData.unpack("format-4", temporary);
        startMembersAndCompare();
    }

    @Test
    void aBackupOfFormat4HasEverythingThatDoesNotBelongToAMember() throws Exception {
        sample = SampleData.unpack("format-4", temporary);
        restoreBackupAndCompare();
    }

    /// Waits until the three members have stored the same records, and one of them knows this.
    private void awaitCommitted() {
        await().untilAsserted(() -> {
            assertThat(nodes.all()).allMatch(node -> TestNodes.seesCompleteCluster(node, 3));
            assertThat(nodes.all().stream().map(SampleDataTest::stored).distinct())
                    .hasSize(1);
            assertThat(nodes.all())
                    .anyMatch(node -> node.status().logs().stream().allMatch(log -> log.committed() == log.stored()));
        });
    }

    private static List<String> stored(Rumor node) {
        return node.status().logs().stream()
                .map(log -> log.origin() + " " + log.stored())
                .toList();
    }

    private static List<String> ids(List<JsonNode> records) {
        return records.stream().map(record -> record.get("id").asString()).toList();
    }
}
