package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.net.RateLimitedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class NameResolverTest {

    @Test
    void forgetsTheNamesOfVanishedHostsButNotOneThatItStillTries() {
        List<String> lines = new ArrayList<>();
        NameResolver resolver = new NameResolver(new RateLimitedLog(
                lines::add, () -> Duration.ofHours(lines.size()).toNanos()));

        for (int k = 0; k < 2_000; k++) {
            resolver.logChange("seed", false);
            resolver.logChange("pod-" + k, false);
        }
        resolver.logChange("pod-0", false);

        assertThat(lines).filteredOn(line -> line.contains("seed")).hasSize(1);
        assertThat(lines).filteredOn(line -> line.contains("pod-0")).hasSize(2);
    }
}
