package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ReservedPorts;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VersionBroadcasterTest {

    private static final Duration INTERVAL = Duration.ofMillis(1);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final VersionBroadcaster versions =
            new VersionBroadcaster(3, new PrintWriter(out, true, StandardCharsets.UTF_8));
    private final List<Rumor> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        versions.close();
        nodes.forEach(Rumor::close);
    }

    @Test
    void eachVersionIsPrintedOnceWhenAllNodesHaveStoredIt() throws IOException {
        startAll(3, Map.of());
        List<String> texts = new CopyOnWriteArrayList<>();
        nodes.getLast()
                .subscribe(
                        record -> texts.add(record.topic() + " " + record.text().orElse("")));
        versions.start(nodes, INTERVAL);
        await().until(() -> committed().containsAll(List.of("1", "2", "3", "20")));
        versions.close();

        assertThat(lines()).allMatch(line -> line.matches("committed version [0-9]+ on 3/3 nodes in [0-9.]+ m?s"));
        assertThat(committed()).doesNotHaveDuplicates();
        await().untilAsserted(() -> assertThat(texts)
                .containsAll(committed().stream().map(each -> "version " + each).toList()));
    }

    @Test
    void theBroadcasterPausesWhile1000VersionsHaveNotReachedAllNodes() throws IOException {
        startAll(2, Map.of());
        versions.start(nodes, INTERVAL);
        await().until(() -> !lines().isEmpty());
        assertThat(lines()).containsExactly("paused before version 1001: 1000 versions have not reached all nodes yet");
        await().untilAsserted(
                        () -> assertThat(nodes.getFirst().status().records()).isEqualTo(1000));

        start(Map.of());
        await().untilAsserted(() ->
                assertThat(committed()).containsAll(numbers(1, 1001)).doesNotHaveDuplicates());
    }

    @Test
    void aRefusedVersionIsPrintedWithTheReason() throws IOException {
        startAll(3, Map.of("retain-bytes", "0B", "retain-hard", "0B"));
        versions.start(nodes, INTERVAL);
        await().until(() -> lines().size() >= 3);
        assertThat(lines())
                .allMatch(line ->
                        line.matches("version [0-9]+ was refused by n[123]: the request needs .*--retain-hard.*"));
    }

    @Test
    void aVersionThatIsTooLongForTheNodeIsRefused() throws IOException {
        startAll(3, Map.of("max-payload", "1B"));
        versions.start(nodes, INTERVAL);
        await().until(() -> lines().size() >= 15);
        assertThat(lines())
                .filteredOn(line -> line.matches(
                        "version 10 was refused by n[123]: the payload has 2 bytes, and the limit is 1 .*"))
                .hasSize(1);
        await().untilAsserted(() -> assertThat(committed()).containsExactlyInAnyOrderElementsOf(numbers(1, 9)));
    }

    @Test
    void nothingIsPrintedWhenTheNodesStop() throws IOException {
        startAll(3, Map.of());
        versions.start(nodes, INTERVAL);
        await().until(() -> !lines().isEmpty());
        versions.close();
        nodes.forEach(Rumor::close);
        assertThat(lines()).allMatch(line -> line.startsWith("committed version "));
    }

    private void startAll(int count, Map<String, String> settings) throws IOException {
        for (int k = 0; k < count; k++) {
            start(settings);
        }
        await().until(() -> nodes.stream().allMatch(each -> each.status().connected() == count - 1));
    }

    private void start(Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.put("name", "n" + (nodes.size() + 1));
        all.put("listen", ReservedPorts.address());
        all.put("ephemeral", "true");
        all.put("gossip-interval", "50ms");
        all.put("seeds", nodes.stream().map(each -> each.address().toString()).collect(Collectors.joining(",")));
        Config config = Config.of(all);
        nodes.add(Rumor.start(config, versions.observer(config.name())));
    }

    private List<String> lines() {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private List<String> committed() {
        return lines().stream()
                .filter(line -> line.startsWith("committed"))
                .map(line -> line.split(" ")[2])
                .toList();
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(String::valueOf).toList();
    }
}
