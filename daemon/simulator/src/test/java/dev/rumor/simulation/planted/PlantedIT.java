package dev.rumor.simulation.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `-Dplanted.first=SEED` ignores the recorded seeds, and starts each search at this one.
@Tag("planted")
class PlantedIT {

    private static final OptionalLong FIRST_SEED = Stream.ofNullable(System.getProperty("planted.first"))
            .mapToLong(Long::parseLong)
            .findFirst();

    private static BugSearch search;

    @BeforeAll
    static void plantBugs() throws IOException {
        search = new BugSearch(new PatchedCore(bugs(), Path.of("..")));
    }

    static List<PlantedBug> bugs() {
        return PlantedBug.all();
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void theSwarmFindsAPlantedBug(PlantedBug bug) {
        Optional<BugSearch.Finding> finding = search.find(bug, FIRST_SEED);

        assertThat(finding)
                .as("one of %d seeds finds '%s'", BugSearch.MAX_SEEDS, bug.description())
                .isPresent();
        finding.filter(each -> each.seed() != bug.seed())
                .ifPresent(each -> System.out.printf(
                        "new seed %d after %d attempts: %s%n", each.seed(), each.attempts(), bug.description()));
    }
}
