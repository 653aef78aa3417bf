package dev.rumor.protocol.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Origin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class VerticesTest {

    private final Vertices vertices = new Vertices(1);

    private static Report report(Origin origin, long version) {
        return new Report(origin, version, Report.Phase.RUNNING, List.of(), "");
    }

    /// Many of these origins have the same hash.
    @Test
    void randomChangesGiveTheSameResultAsAMap() {
        SplittableRandom random = new SplittableRandom(1);
        Map<Origin, Vertex> expected = new HashMap<>();
        for (int k = 0; k < 20_000; k++) {
            Origin origin = new Origin("n" + random.nextInt(40), 31 * random.nextInt(4));
            assertThat(vertices.get(origin)).isSameAs(expected.get(origin));
            if (expected.containsKey(origin) && random.nextBoolean()) {
                vertices.remove(expected.remove(origin));
            } else {
                expected.put(origin, vertices.getOrCreate(origin));
            }
            assertThat(vertices.size()).isEqualTo(expected.size());
        }
        assertThat(vertices.matching(_ -> true)).containsExactlyInAnyOrderElementsOf(expected.values());
    }

    @Test
    void anIdFindsItsReportOrANewerOneAlsoWhenTheLowerHalfOfTheVersionOverflows() {
        Origin origin = new Origin("web", 7);
        Vertex vertex = vertices.getOrCreate(origin);
        vertex.report = report(origin, (1L << 32) + 5);

        assertThat(vertices.covering(vertex.report.id())).isSameAs(vertex);
        assertThat(vertices.covering(report(origin, (1L << 32) - 5).id())).isSameAs(vertex);
        assertThat(vertices.covering(report(origin, (1L << 32) + 6).id())).isNull();
        assertThat(vertices.covering(report(origin, (1L << 32) + 3_000_000_000L).id()))
                .isNull();
    }

    @Test
    void anOriginWithTheSameHashHidesNoReport() {
        Origin victim = new Origin("a", 31);
        Origin other = new Origin("b", 0);
        vertices.getOrCreate(victim).report = report(victim, 1);
        assertThat(vertices.collides(other)).isTrue();

        vertices.getOrCreate(other).report = report(other, 50_000);

        assertThat(vertices.covering(report(victim, 2).id())).isNull();
    }

    @Test
    void theIdHasTheFormatOfTheProtocol() {
        assertThat(report(new Origin("a", 2), 0x1_8000_0001L).id()).isEqualTo(0x0bc1_8000_0001L);
    }
}
