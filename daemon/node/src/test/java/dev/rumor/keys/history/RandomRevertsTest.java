package dev.rumor.keys.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.NodeException;
import dev.rumor.client.Revert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares reverts after random faults with the true states. `-Drevert.seeds=N` runs more seeds.
class RandomRevertsTest {

    private final Instant start = Instant.now().minus(Duration.ofHours(1));

    /// The values after each second.
    private final List<Map<String, String>> states = new ArrayList<>();

    private final Random random = new Random();
    private boolean repeats;
    private int accepted;
    private int refused;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevertRestoresTheTrueStateOrRefuses(boolean withRepeats) throws IOException {
        repeats = withRepeats;
        for (int seed = 0; seed < Integer.getInteger("revert.seeds", 6); seed++) {
            random.setSeed(seed);
            states.clear();
            states.add(Map.of());
            try (HistoryHost host = new HistoryHost(Files.createDirectory(directory.resolve("seed-" + seed)))) {
                host.restartWithSize(seed % 2 == 0 ? 1 << 20 : 2_000);
                while (states.size() < 120) {
                    write(host, random.nextInt(8) == 0);
                    injectFault(host);
                    check(host, "k", seed);
                    check(host, "k" + random.nextInt(repeats ? 2 : 6), seed);
                }
            }
        }
        assertThat(refused).isPositive();
        assertThat(accepted).isGreaterThan(refused / 2);
    }

    private void write(HistoryHost host, boolean isConcurrent) {
        long millis = start.plusSeconds(states.size()).toEpochMilli();
        String key = "k" + random.nextInt(repeats ? 2 : 6);
        String value = nextValue(key, isConcurrent);
        if (isConcurrent) {
            host.createConcurrently(millis, key, value);
        } else {
            host.write(millis, key, value);
        }
        states.add(new TreeMap<>(states.getLast()));
        states.getLast().compute(key, (same, old) -> value);
    }

    private String nextValue(String key, boolean isConcurrent) {
        String current = states.getLast().get(key);
        if (repeats && random.nextInt(5) > 0 && (current != null || !isConcurrent)) {
            return current;
        }
        return !isConcurrent && random.nextInt(3) == 0 ? null : "v" + (repeats ? random.nextInt(2) : states.size());
    }

    private void injectFault(HistoryHost host) {
        switch (random.nextInt(30)) {
            case 0, 1, 2 -> host.save();
            case 3, 4 -> host.setDiskFull(random.nextInt(3) == 0);
            case 5, 6 -> host.restart(random.nextInt(5) == 0 ? 0 : 10);
            case 7, 8 -> host.forgetDeletions();
            case 9 ->
                host.copy(random.nextBoolean(), () -> IntStream.range(0, 5).forEach(k -> write(host, false)));
            case 10 -> host.crash(10);
            default -> {}
        }
    }

    private void check(HistoryHost host, String key, int seed) {
        int second = Math.max(0, states.size() - 1 - random.nextInt(repeats ? 50 : 25));
        Instant time = start.plusSeconds(second);
        Map<String, String> expected = new TreeMap<>(states.get(second));
        expected.keySet().removeIf(each -> !each.startsWith(key));
        try {
            assertThat(host.after(key.equals("k") ? Revert.ofPrefix(key, time) : Revert.ofKey(key, time)))
                    .as("seed %d, '%s' from second %d to %d", seed, key, states.size() - 1, second)
                    .isEqualTo(expected);
            accepted++;
        } catch (NodeException refusal) {
            assertThat(refusal).hasMessageFindingMatch("does not reach back|has no history");
            refused++;
        }
    }
}
