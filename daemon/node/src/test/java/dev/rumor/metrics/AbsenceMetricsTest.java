package dev.rumor.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AbsenceMetricsTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final AbsenceMetrics metrics = new AbsenceMetrics(new MeterFactory(registry));

    @Test
    void aMemberKeepsItsSeriesUntilItReturns() {
        metrics.update("web-9", members(10, 2));
        Gauge first = registry.get("rumor.member.absent").tag("member", "web-0").gauge();
        assertThat(named()).containsExactlyInAnyOrder("web-0", "web-1");
        metrics.update("web-9", members(10, 1));
        assertThat(named()).containsExactly("web-0");
        assertThat(registry.getMeters()).anyMatch(each -> each == first);
        metrics.update("web-9", members(10, 0));
        assertThat(named()).isEmpty();
    }

    @Test
    void eachNodeNamesTenMembersAndAllNodesTogetherNameAllOfAThird() {
        List<MemberStatus> members = members(1_000, 333);
        Set<String> all = new HashSet<>();
        for (int k = 333; k < 1_000; k++) {
            metrics.update("web-" + k, members);
            assertThat(registry.getMeters()).hasSize(11);
            all.addAll(named());
        }
        assertThat(all).hasSize(333);
    }

    private List<String> named() {
        return registry.get("rumor.member.absent").gauges().stream()
                .filter(each -> each.value() == 1)
                .map(each -> each.getId().getTag("member"))
                .toList();
    }

    private static List<MemberStatus> members(int count, int absent) {
        return IntStream.range(0, count)
                .mapToObj(k -> new MemberStatus(
                        new Member(new Origin("web-" + k, 1), 1, true, 0, false, List.of(), "test"),
                        k < absent ? Reachability.ABSENT : Reachability.CONNECTED))
                .toList();
    }
}
