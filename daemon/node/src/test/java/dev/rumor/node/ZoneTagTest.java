package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ServiceLimits;
import dev.rumor.host.NodeObserver;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tag `zone` in the entries of the member list.
class ZoneTagTest {

    private final List<Member> saved = new CopyOnWriteArrayList<>();

    private final NodeObserver observer = (event, effects) -> {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveEntry(Member member)) {
                saved.add(member);
            }
        }
    };

    @Test
    void everyEntryOfARestartedNodeHasItsNewZone(@TempDir Path directory) throws IOException {
        try (TestNodes nodes = new TestNodes()) {
            nodes.start("n2", nodes.start("n1", durable(directory, "zone=a"), observer));
            await().until(() -> zoneOf("n1").equals("a"));
        }
        for (String zone : List.of("b", "")) {
            saved.clear();
            try (TestNodes nodes = new TestNodes()) {
                nodes.start("n1", durable(directory, zone.isEmpty() ? "canary" : "zone=" + zone), observer)
                        .ready()
                        .join();
            }
            assertThat(saved)
                    .filteredOn(entry -> entry.name().equals("n1"))
                    .isNotEmpty()
                    .allSatisfy(entry -> assertThat(entry.zone()).isEqualTo(zone));
        }
    }

    private static Map<String, String> durable(Path directory, String tags) {
        return Map.of("ephemeral", "false", "data-dir", directory.toString(), "tag", tags);
    }

    @Test
    void peersAcceptEveryValueOfTheTagAndCanCompareIt() throws IOException {
        String longest = "x".repeat(ServiceLimits.MAX_VALUE);
        List<String> values = List.of(longest, longest, longest.substring(1) + "y", "east\u200bwest");
        try (TestNodes nodes = new TestNodes()) {
            String seed = TestNodes.address(nodes.start("seed", Map.of(), observer));
            for (int k = 0; k < values.size(); k++) {
                nodes.start("n" + k, Map.of("seeds", seed, "tag", "zone=" + values.get(k)));
            }
            await().until(() -> List.of("n0", "n1", "n2", "n3").stream()
                    .noneMatch(name -> zoneOf(name).isEmpty()));
        }
        assertThat(zoneOf("n1")).isEqualTo(zoneOf("n0"));
        assertThat(List.of(zoneOf("n0"), zoneOf("n2"), zoneOf("n3"))).doesNotHaveDuplicates();
        assertThat(zoneOf("seed")).isEmpty();
    }

    private String zoneOf(String name) {
        return saved.stream()
                .filter(entry -> entry.name().equals(name))
                .map(Member::zone)
                .reduce("", (earlier, later) -> later);
    }
}
