package dev.rumor.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RateLimitedLogTest {

    private final List<String> log = new ArrayList<>();
    private long now;
    private final RateLimitedLog warnings = new RateLimitedLog(log::add, () -> now);

    @Test
    void oneMessageOfEachKindIsLoggedPerMinuteAndTheOthersAreCounted() {
        for (int k = 0; k < 1_000; k++) {
            warnings.log("garbage", "garbage from " + k);
        }
        warnings.log("HTTP", "a browser");
        assertThat(log).containsExactly("garbage from 0", "a browser");
        now += Duration.ofMinutes(1).toNanos();
        warnings.log("garbage", "garbage again");
        assertThat(log).last().isEqualTo("garbage again (999 similar messages were suppressed)");
    }

    @Test
    void theNumberOfKindsIsLimited() {
        for (int k = 0; k < 1_000; k++) {
            warnings.log("a peer of cluster " + k);
        }
        assertThat(log).hasSize(RateLimitedLog.MAX_KINDS + 1).last().asString().contains("suppressed");
    }
}
