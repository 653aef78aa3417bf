package dev.rumor.simulation.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.cluster.TombstoneRetention;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.StateEvent;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Writes that arrive after their member was removed, or behind lost records.
class LateWriteScenarioTest {

    /// A map with two keys is near this limit, and keeps no tombstone that no member needs.
    private static final Limits TIGHT = new Limits(4, 1 << 30, 1 << 20);

    private static final Limits ROOMY = new Limits(100_000, 1 << 30, 1 << 20);

    private final TestCluster cluster = new TestCluster(SimulationOptions.of(3, 1));

    private void start(Limits limits) {
        cluster.simulation.useKeys(limits);
        cluster.simulation.start();
        cluster.run(10);
    }

    private void write(int host, Draft... drafts) {
        assertThat(cluster.host(host).write(List.of(drafts))).isPositive();
        cluster.run(1);
    }

    private static Draft put(String key) {
        return Draft.put(key, "value".getBytes(UTF_8));
    }

    private void heal() {
        cluster.simulation.healPartition();
        cluster.host(2).addSeed(cluster.host(0));
        cluster.run(150);
    }

    private void assertAllHave(String... keys) {
        for (SimulatedHost host : cluster.simulation.hosts()) {
            assertThat(host.replica().map().stream("").toList())
                    .as("%s", host)
                    .extracting(KeyEntry::key)
                    .containsExactly(keys);
        }
    }

    @Test
    void anOldWriteOfARemovedMemberDoesNotRestoreADeletedKey() {
        start(ROOMY);
        cluster.isolate(2);
        write(2, put("deleted"), put("kept"));
        cluster.host(0).evict(cluster.host(2), false);
        write(0, Draft.delete("deleted"));
        cluster.run(600);
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void keysChanged(SimulatedHost host, List<StateEvent> events) {
                assertThat(cluster.host(0).replica().map().get("deleted")).isNull();
            }
        });

        heal();

        assertAllHave("kept");
    }

    @Test
    void onlyTheNewestTombstonesRemain() {
        start(ROOMY);
        write(0, Draft.delete("oldest"));
        write(
                0,
                IntStream.range(0, TombstoneRetention.KEPT)
                        .mapToObj(k -> Draft.delete("k" + k))
                        .toArray(Draft[]::new));
        cluster.run(90);

        for (SimulatedHost host : cluster.simulation.hosts()) {
            assertThat(host.replica().map().entries().size()).isEqualTo(TombstoneRetention.KEPT);
            assertThat(host.replica().map().find("oldest")).isNull();
        }

        // The deletions of one record have the same age, and must not exceed the limit together.
        write(0, Draft.delete("newest"));
        cluster.run(90);
        assertThat(cluster.host(1).replica().map().entries().size()).isOne();
    }

    @Test
    void aReturningMemberDoesNotUndoADeletionThatItHasNotReceived() {
        start(TIGHT);
        write(2, put("deleted"), put("kept"));
        write(0, Draft.delete("unrelated"));
        cluster.run(20);
        cluster.host(2).kill();
        cluster.host(1).evict(cluster.host(2), false);
        cluster.isolate(0);
        write(0, Draft.delete("deleted"));
        cluster.host(2).start();
        cluster.run(20);

        heal();

        assertAllHave("kept");
    }

    @Test
    void aRestartDoesNotConfirmTheWritesBehindAGap() {
        start(ROOMY);
        SimulatedHost writer = cluster.host(2);
        cluster.isolate(2);
        writer.broadcast(1, 10);
        cluster.run(1);
        write(2, put("late"));
        writer.kill();
        writer.corruptDisk(writer.disk().runs(writer.disk().origin()).getFirst());
        cluster.simulation.healPartition();
        writer.start();
        cluster.run(15);
        long number = TestCluster.lastOwnNumber(writer);
        SimulatedHost member = cluster.host(0);
        assertThat(member.disk().storedUpTo(writer.origin()).number()).isEqualTo(number);

        for (SimulatedHost host : cluster.simulation.hosts()) {
            host.kill();
            host.start();
        }
        cluster.run(15);

        assertThat(member.replica().map().get("late")).isNull();
        assertThat(writer.status().logs()).singleElement().matches(log -> log.committed() < number);
        heal();
        assertAllHave("late");
    }

    @Test
    void aWhileUpValueBehindALostRecordReturnsWithItsMember() {
        start(ROOMY);
        SimulatedHost writer = cluster.host(2);
        Origin origin = writer.origin();
        cluster.isolate(2);
        write(2, put("lost"));
        write(2, put("service").with(Lifetime.WHILE_UP));
        writer.kill();
        writer.corruptDisk(writer.disk().runs(origin).getFirst());
        cluster.host(0).evict(writer, false);
        cluster.simulation.healPartition();
        writer.start();
        cluster.run(20);
        // The others give up the lost record first, so the writer copies the tombstone of its value.
        writer.kill();
        cluster.run(40);
        writer.start();

        heal();

        assertAllHave("service");
    }
}
