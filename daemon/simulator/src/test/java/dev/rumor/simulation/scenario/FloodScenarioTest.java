package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Writers that are faster than a member.
@Tag("simulations")
class FloodScenarioTest {

    private static final int MESH = 72;
    private static final int LOG_BYTES = 32 << 20;
    private static final int RECORD_BYTES = 16_000;

    private final Map<Long, Long> requestedAt = new HashMap<>();
    private final Map<SimulatedHost, Integer> openRequests = new HashMap<>();
    private TestCluster cluster;
    private long longestWait;
    private long acknowledgedBytes;

    private void start(int hosts, int minMembersOfTree) {
        Settings.Retention retention =
                new Settings.Retention(LOG_BYTES / 2, LOG_BYTES, Duration.ZERO, Settings.WhenFull.MAJORITY);
        cluster = TestCluster.started(SimulationOptions.of(hosts, 1)
                .withSettings(each -> each.withRetention(retention).withTree(new Settings.Tree(minMembersOfTree, 4))));
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                if (event instanceof Event.BroadcastRequested request) {
                    requestedAt.put(request.request(), cluster.simulation.now());
                }
                for (Effect effect : effects) {
                    if (effect instanceof Effect.Acknowledge done) {
                        longestWait = Math.max(longestWait, cluster.simulation.now() - requestedAt.get(done.request()));
                        acknowledgedBytes += RECORD_BYTES;
                        openRequests.merge(host, -1, Integer::sum);
                    }
                }
            }
        });
        cluster.run(20);
    }

    private void limitLastHost(long bytesPerSecond) {
        SimulatedHost slow = cluster.simulation.hosts().getLast();
        for (SimulatedHost other : cluster.simulation.hosts()) {
            if (other != slow) {
                cluster.simulation.limitBandwidth(other, slow, bytesPerSecond);
            }
        }
    }

    /// The first hosts each keep this number of requests open, and add to them 20 times per second.
    private void write(int writers, int requests, int seconds) {
        for (int step = 0; step < 20 * seconds; step++) {
            for (SimulatedHost host : cluster.simulation.hosts().subList(0, writers)) {
                for (int k = openRequests.getOrDefault(host, 0); k < requests; k++) {
                    openRequests.merge(host, 1, Integer::sum);
                    host.broadcast(1, RECORD_BYTES);
                }
            }
            cluster.simulation.run(Duration.ofMillis(50));
        }
        assertThat(cluster.effects(Effect.Reject.class)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, 72, 1, false", "3, 72, 3, false", "5, 72, 2, true", "5, 2, 2, false", "5, 2, 2, true"})
    void aSlowMemberSlowsAFloodAndLosesNothing(int hosts, int minMembersOfTree, int writers, boolean isOneAbsent) {
        start(hosts, minMembersOfTree);
        if (isOneAbsent) {
            cluster.host(hosts - 2).powerOff();
            cluster.run(20);
        }
        limitLastHost(minMembersOfTree == MESH ? 150_000 : 400_000);

        write(writers, 8, 200);
        cluster.run(60);

        assertThat(acknowledgedBytes).isGreaterThan(LOG_BYTES / 2L);
        assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
        if (!isOneAbsent) {
            assertThat(cluster.effects(Effect.Warn.class)).isEmpty();
        }
    }

    private void startBehindAlmostFullLog() {
        start(3, MESH);
        cluster.host(2).powerOff();
        cluster.run(20);
        while (acknowledgedBytes < LOG_BYTES * 49L / 64) {
            write(2, 1, 1);
        }
        limitLastHost(150_000);
        cluster.host(2).start();
    }

    private void returnToAlmostFullLog() {
        startBehindAlmostFullLog();
        cluster.run(5);
    }

    @Test
    void aMemberSlowsAFloodBeforeItsFirstHeartbeatsArrive() {
        startBehindAlmostFullLog();
        SimulatedHost writer = cluster.host(0);
        SimulatedHost slow = cluster.host(2);
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                if (host != slow && effects.stream().anyMatch(Effect.Accept.class::isInstance)) {
                    cluster.simulation.stall(slow, host, Duration.ofMillis(1_500));
                }
            }
        });
        while (!writer.isLinked(slow) || !cluster.host(1).isLinked(slow)) {
            cluster.simulation.run(Duration.ofMillis(1));
        }

        write(1, 30, 10);
        limitLastHost(0);
        cluster.awaitConvergence();

        assertThat(cluster.effects(Effect.Warn.class)).isEmpty();
        assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void noWriteIsRefusedIfASlowMemberGetsStuckInAFullLog(int seconds) {
        returnToAlmostFullLog();
        write(2, 8, seconds);
        for (int k = 0; k < 2; k++) {
            cluster.host(2).handle(new Event.ChangesPending(cluster.host(k).origin(), 1, Long.MAX_VALUE));
        }

        write(2, 8, 15);

        assertThat(Duration.ofNanos(longestWait)).isLessThan(Duration.ofSeconds(8));
        assertThat(cluster.effects(Effect.Warn.class)).isNotEmpty();
    }

    @Test
    void aSlowMemberThatReturnsToAnAlmostFullLogLosesNothing() {
        returnToAlmostFullLog();

        write(2, 8, 100);
        limitLastHost(0);
        cluster.awaitConvergence();

        assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
        assertThat(Duration.ofNanos(longestWait)).isLessThan(Duration.ofSeconds(4));
    }

    @Test
    void noRequestWaitsMuchLongerThanThreeSecondsForAVerySlowMember() {
        start(3, MESH);
        limitLastHost(120_000);

        write(1, 100, 30);

        assertThat(Duration.ofNanos(longestWait)).isBetween(Duration.ofSeconds(3), Duration.ofMillis(3_200));
    }

    @Test
    void aStuckMemberDelaysAFloodOnlyOnce() {
        start(3, MESH);
        cluster.host(0).broadcast(1, 1);
        cluster.run(1);
        cluster.host(2).handle(new Event.ChangesPending(cluster.host(0).origin(), 1, Long.MAX_VALUE));
        write(1, 4, 6);
        assertThat(Duration.ofNanos(longestWait)).isGreaterThan(Duration.ofSeconds(1));

        longestWait = 0;
        write(1, 4, 10);

        assertThat(Duration.ofNanos(longestWait)).isLessThan(Duration.ofMillis(100));
    }

    @ParameterizedTest
    @CsvSource({"3, 72, 1", "3, 72, 2", "5, 2, 1"})
    void absentMembersDelayNoBurst(int hosts, int minMembersOfTree, int absent) {
        start(hosts, minMembersOfTree);
        cluster.simulation.hosts().subList(hosts - absent, hosts).forEach(SimulatedHost::powerOff);
        cluster.run(20);

        write(1, 8, 6);

        assertThat(acknowledgedBytes).isGreaterThan(LOG_BYTES / 4);
        assertThat(Duration.ofNanos(longestWait)).isLessThan(Duration.ofMillis(100));
    }

    @Test
    void aMemberThatSendsButReceivesNothingDelaysNoBurst() {
        start(3, MESH);
        for (int k = 0; k < 2; k++) {
            cluster.simulation.stall(cluster.host(k), cluster.host(2), Duration.ofSeconds(20));
        }
        cluster.run(4);

        write(1, 8, 6);

        assertThat(acknowledgedBytes).isGreaterThan(LOG_BYTES / 4);
        assertThat(Duration.ofNanos(longestWait)).isLessThan(Duration.ofMillis(100));
    }

    @Test
    void aMemberThatCatchesUpDelaysNoSlowerWriter() {
        start(3, MESH);
        cluster.host(2).powerOff();
        cluster.run(20);
        write(1, 8, 7);
        limitLastHost(1_000_000);
        cluster.host(2).start();

        write(1, 1, 40);

        assertThat(Duration.ofNanos(longestWait)).isLessThan(Duration.ofMillis(100));
        cluster.awaitConvergence();
        assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
    }
}
