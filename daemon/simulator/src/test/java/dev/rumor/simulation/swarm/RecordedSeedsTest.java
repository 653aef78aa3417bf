package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Runs the first seeds of the swarm with all their checks. [SwarmIT] runs hundreds more.
class RecordedSeedsTest {

    private static final Path RECORDED_HASHES = Path.of("src/test/resources/simulation-hashes.txt");
    private static final int RECORDED_SEEDS = 12;

    /// After an intended change of the protocol or the simulator, record new hashes with
    /// -Dsimulation.hashes.update=true.
    @Test
    void aSeedGivesTheSameSimulationOnEveryJvm() throws IOException {
        List<String> hashes = new ArrayList<>();
        for (long seed = 1; seed <= RECORDED_SEEDS; seed++) {
            hashes.add(hash(seed));
        }
        if (Boolean.getBoolean("simulation.hashes.update")) {
            Files.write(RECORDED_HASHES, hashes);
        }
        assertThat(hashes).isEqualTo(Files.readAllLines(RECORDED_HASHES));
    }

    private static String hash(long seed) {
        MessageDigest hash = sha256();
        ScenarioRun run = new ScenarioRun(
                Scenario.of(seed, Set.of()),
                simulation -> List.of(new EventTrace(simulation, line -> update(hash, line))));
        long events = run.run().events();
        return "seed " + seed + ": " + events + " events, " + HexFormat.of().formatHex(hash.digest());
    }

    /// The descriptions of faults are left out, because their wording can change.
    private static void update(MessageDigest hash, String line) {
        if (!line.contains(" " + EventTrace.FAULT + " ")) {
            hash.update((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
