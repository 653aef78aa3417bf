package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.ROOMY;
import static dev.rumor.simulation.scenario.KeyCluster.TIGHT;
import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Expired and hidden values do not return after a restart, or after a delayed message about the time.
class EndedValuesScenarioTest {

    private KeyCluster cluster;

    private void writeWithTtl(int seconds) {
        long expiry = cluster.host(0).replica().clusterMillis() + seconds * 1_000L;
        cluster.write(0, put("key", "value").with(Lifetime.until(expiry)));
        assertThat(cluster.get(1, "key")).isNotNull();
    }

    private void assertStaysAway(int host, int seconds) {
        for (int k = 0; k < seconds * 100; k++) {
            cluster.runMillis(10);
            if (cluster.host(host).replica().isReady()) {
                assertThat(cluster.get(host, "key")).isNull();
            }
        }
        assertThat(cluster.host(host).replica().isReady()).isTrue();
    }

    /// The node first gets the time to save its map.
    private void assertStaysAwayAfterARestart() {
        assertThat(cluster.get(1, "key")).isNull();
        cluster.run(10);
        cluster.cutOff(1);
        cluster.restart(1);
        assertStaysAway(1, 10);
    }

    /// Two members do not know which clock is right, so each keeps its own time.
    private void startWithASlowClock(Limits limits) {
        cluster = KeyCluster.started(2, limits);
        cluster.host(1).kill();
        cluster.host(1).setClockOffset(Duration.ofHours(-1));
        cluster.host(1).start();
        cluster.run(10);
    }

    @Test
    void anExpiryRemainsAfterTheTimeOfTheClusterHasGoneBack() {
        cluster = KeyCluster.started(3, ROOMY);
        writeWithTtl(2);
        cluster.run(3);
        long expired = cluster.host(1).replica().clusterMillis();

        cluster.simulation.hosts().forEach(each -> each.setClockOffset(Duration.ofHours(-1)));
        cluster.runUntil(() -> cluster.host(1).replica().clusterMillis() < expired - 60_000);

        assertStaysAwayAfterARestart();
    }

    @Test
    void aCopiedTombstoneRemainsOnANodeWithASlowClock() {
        startWithASlowClock(ROOMY);
        writeWithTtl(2);

        // A comparison copies the tombstone only if another key differs.
        cluster.host(1).setReadDelay(Delay.constant(Duration.ofHours(1)));
        cluster.write(0, put("other", "value"));
        cluster.runUntil(() -> cluster.get(1, "key") == null);
        cluster.host(1).setReadDelay(Delay.NONE);

        assertStaysAwayAfterARestart();
    }

    @Test
    void anExpiryThatAComparisonHasFoundRemainsOnANodeWithASlowClock() {
        startWithASlowClock(TIGHT);
        writeWithTtl(2);

        // The first node removes its tombstone, because the second one has written later.
        cluster.write(1, put("other", "value"));
        cluster.runUntil(() -> cluster.map(0).find("key") == null);
        cluster.runUntil(() -> cluster.get(1, "key") == null);

        assertStaysAwayAfterARestart();
    }

    @Test
    void aHiddenValueDoesNotReturnAfterACrashHasLostTheRemovalOfItsWriter() {
        cluster = KeyCluster.started(3, ROOMY);
        cluster.write(0, put("key", "value").with(Lifetime.WHILE_UP));
        cluster.host(2).kill();
        cluster.host(0).kill();
        cluster.run(60);
        assertThat(cluster.get(1, "key")).isNull();
        SimulatedHost host = cluster.host(1);
        host.setSyncDelay(Delay.constant(Duration.ofMinutes(1)));
        host.evict(cluster.host(0), true);
        cluster.run(1);
        host.fillDisk(); // so that the crash loses the removal
        host.kill();
        host.setSyncDelay(Delay.constant(Duration.ofMillis(1)));

        host.start();

        assertStaysAway(1, 10);
        assertThat(host.status().members()).hasSize(3);
    }

    /// The first messages on the next connections to the last host arrive after five seconds, and its own ones later.
    private void delayFirstMessages() {
        long end = cluster.simulation.now() + Duration.ofSeconds(5).toNanos();
        for (int peer = 0; peer < 2; peer++) {
            SimulatedHost sender = cluster.host(peer);
            cluster.onEffect(
                    peer,
                    effect -> effect instanceof Effect.Accept accept
                            && accept.name().equals("n3"),
                    () -> {
                        if (cluster.simulation.now() < end) {
                            Duration rest = Duration.ofNanos(end - cluster.simulation.now());
                            cluster.simulation.stall(sender, cluster.host(2), rest);
                            cluster.simulation.stall(cluster.host(2), sender, rest.plusSeconds(1));
                        }
                    });
        }
    }

    /// Returns how far the time of the last host falls behind during the next seconds, in milliseconds.
    private long largestLag() {
        List<Long> lags = new ArrayList<>();
        cluster.onEffect(
                2,
                _ -> true,
                () -> lags.add(cluster.simulation.wallMillis()
                        - cluster.host(2).replica().clusterMillis()));
        cluster.run(10);
        return lags.stream().max(Long::compare).orElseThrow();
    }

    @Test
    void aDelayedRequestDoesNotSetTheTimeOfASlowClockBack() {
        cluster = KeyCluster.started(3, ROOMY);
        cluster.host(2).setClockOffset(Duration.ofHours(-1));
        cluster.run(10);

        delayFirstMessages();
        cluster.restart(0);
        cluster.restart(1);

        assertThat(largestLag()).isLessThan(1_000);
    }

    @Test
    void delayedRequestsDoNotSetTheTimeBackAfterARestart() {
        cluster = KeyCluster.started(3, ROOMY);

        delayFirstMessages();
        cluster.restart(2);
        cluster.host(2).addSeed(cluster.host(0));
        cluster.host(2).addSeed(cluster.host(1));

        assertThat(largestLag()).isLessThan(1_000);
    }
}
