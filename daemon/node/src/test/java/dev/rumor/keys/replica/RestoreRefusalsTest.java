package dev.rumor.keys.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.host.feature.HostedLineage.Explanation;
import dev.rumor.keys.replica.RestoreRefusals.Kind;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestoreRefusalsTest {

    private long nanos;
    private final RestoreRefusals refusals = new RestoreRefusals(() -> nanos);

    @Test
    void aHostRecoversWhenARehearsalAtItsSeedHasEnded() {
        refusals.add("n1", Kind.REPLACED, new Explanation("problem", "remedy"));
        nanos += Duration.ofMinutes(1).toNanos();
        assertThat(refusals.replacedSince()).isPositive();

        nanos += Duration.ofMinutes(1).toNanos();
        assertThat(refusals.replacedSince()).isZero();
        assertThat(refusals.findings("n2", true)).isEmpty();
    }

    @Test
    void manyCallersAreLimitedAndDoNotHideAReplacement() {
        IntStream.range(0, 100)
                .forEach(k -> refusals.add("n" + k, Kind.RESTORED_PEER, new Explanation("" + k, "remedy")));
        assertThat(refusals.findings("own", false)).isEmpty();
        assertThat(refusals.findings("own", true)).hasSize(8);

        refusals.add("seed", Kind.REPLACED, new Explanation("problem", "remedy"));
        assertThat(refusals.findings("own", false)).hasSize(1);
    }
}
