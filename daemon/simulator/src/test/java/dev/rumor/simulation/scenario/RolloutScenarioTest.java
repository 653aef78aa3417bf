package dev.rumor.simulation.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.keys.Applications;
import dev.rumor.simulation.keys.Applications.Harm;
import dev.rumor.simulation.keys.Applications.Reaction;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.Replica;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rollouts that meet partitions, restarts and other writes. [Applications] also checks each of them.
class RolloutScenarioTest {

    private static final String ID = "first";
    private static final Duration SOAK = Duration.ofSeconds(5);

    private final TestCluster cluster = new TestCluster(SimulationOptions.of(5, 1));
    private final Applications applications = new Applications(cluster.simulation);
    private final Set<String> exposed = new TreeSet<>();
    private final Set<String> withConflict = new TreeSet<>();

    RolloutScenarioTest() {
        cluster.simulation.useKeys();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void stagedChanged(SimulatedHost host, StagedValues staged) {
                exposed.add(host.name());
            }

            @Override
            public void keysChanged(SimulatedHost host, List<StateEvent> events) {
                for (StateEvent event : events) {
                    if (event instanceof StateEvent.Conflict conflict
                            && conflict.lost().key().equals("a")) {
                        withConflict.add(host.name());
                    }
                }
            }
        });
        cluster.simulation.start();
        cluster.run(10);
        cluster.host(0).write(List.of(put("a", "old"), put("b", "old")));
        cluster.run(1);
    }

    private static Draft put(String key, String value) {
        return Draft.put(key, value.getBytes(UTF_8));
    }

    /// Sets both keys to the id of the rollout.
    private void start(int host, String id, Harm harm, String... stages) {
        RolloutRequest request =
                new RolloutRequest(List.of(put("a", id), put("b", id)), List.of(stages), SOAK, 0, Attributes.NONE);
        Reaction reaction = new Reaction(harm, Duration.ofSeconds(2));
        assertThat(applications.start(cluster.host(host), id, request, _ -> reaction))
                .isTrue();
        cluster.run(1);
    }

    private void request(int host, Function<RolloutEngine, Preparation> request) {
        assertThat(cluster.host(host).changeRollout(request)).isPositive();
    }

    private void split() {
        cluster.simulation.partition((from, to) -> from < 3 == to < 3, "n4 and n5 separated");
    }

    private void heal() {
        cluster.simulation.healPartition();
        cluster.run(60);
    }

    private String shown(int host, String key) {
        Replica replica = cluster.host(host).replica();
        KeyEntry staged = replica.rollouts().staged().find(key);
        KeyEntry entry = staged != null ? staged : replica.map().get(key);
        return entry == null ? "absent" : new String(entry.value(), UTF_8);
    }

    private Phase phase(int host, String id) {
        return cluster.host(host).replica().rollouts().status(id).orElseThrow().phase();
    }

    private void assertAllHave(Phase phase, String a, String b) {
        for (int host = 0; host < 5; host++) {
            assertThat(List.of(shown(host, "a"), shown(host, "b"))).containsExactly(a, b);
            assertThat(phase(host, ID)).isEqualTo(phase);
            assertThat(cluster.host(host).replica().rollouts().staged().byKey()).isEmpty();
        }
    }

    @Test
    void aGoodValueReachesAllMembersInStages() {
        start(0, ID, Harm.NONE, "1", "50%", "all");
        assertThat(exposed).hasSize(1);
        cluster.run(7);
        assertThat(exposed).hasSize(3);
        cluster.run(20);

        assertAllHave(Phase.COMPLETED, ID, ID);
        assertThat(withConflict).isEmpty();
    }

    @Test
    void aBadValueReachesOneMember() {
        start(0, ID, Harm.FAILS, "1", "all");
        cluster.run(2);

        assertAllHave(Phase.FAILED, "old", "old");
        assertThat(exposed).hasSize(1);
    }

    @Test
    void aMemberLeavesAValueThatCutsItOff() {
        start(0, ID, Harm.CUTS_OFF, "1", "all");
        cluster.run(60);

        assertAllHave(Phase.FAILED, "old", "old");
        assertThat(exposed).hasSize(1);
    }

    @Test
    void aMemberDoesNotReturnToTheStagedValuesAfterARestart() {
        start(0, ID, Harm.NONE, "tag:n2", "all");
        assertThat(shown(1, "a")).isEqualTo(ID);
        cluster.host(0).kill(); // so that the rollout does not end
        cluster.isolate(1);
        assertThat(shown(1, "a")).isEqualTo("old");

        cluster.host(1).kill();
        cluster.host(1).start();
        heal();

        assertThat(shown(1, "a")).isEqualTo("old");
        assertThat(exposed).containsExactly("n2");
    }

    /// A save needs two syncs, so the crash precedes the write, the answer, or neither.
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 9})
    void aHealthyMemberThatCrashesAfterAFailureDoesNotReturn(int seconds) {
        RolloutRequest request =
                new RolloutRequest(List.of(put("a", ID)), List.of("tag:n2", "all"), SOAK, 0, Attributes.NONE);
        Reaction failure = new Reaction(Harm.FAILS_LATER, Duration.ofSeconds(10));
        Reaction noResult = new Reaction(Harm.NONE, Duration.ofHours(1));
        applications.start(cluster.host(0), ID, request, host -> host.number() == 1 ? failure : noResult);
        cluster.run(19);
        assertThat(exposed).hasSize(5);
        cluster.host(1).setSyncDelay(Delay.constant(Duration.ofSeconds(4)));
        cluster.run(1 + seconds);
        assertThat(shown(1, "a")).isEqualTo("old");

        cluster.host(1).fillDisk(); // so that the crash also loses the unsynced report
        cluster.host(1).kill();
        cluster.host(1).start();
        cluster.run(60);

        assertAllHave(Phase.FAILED, "old", "old");
    }

    @Test
    void anotherMemberTakesOverFromALostAdvancer() {
        start(0, ID, Harm.NONE, "1", "all");
        cluster.host(0).powerOff();
        cluster.run(90);
        assertThat(phase(3, ID)).isEqualTo(Phase.PAUSED);
        assertThat(exposed).hasSize(1);

        request(3, rollouts -> rollouts.resume(ID, 1));
        applications.checker().resumed(ID, 1);
        cluster.run(60);
        assertThat(phase(3, ID)).isEqualTo(Phase.COMPLETED);
        cluster.host(0).start();
        cluster.run(30);

        assertAllHave(Phase.COMPLETED, ID, ID);
    }

    /// Runs the action on the small side of a partition, before or after the final write on the other side.
    private void raceWithFinalWrite(boolean isEarlier, Runnable action) {
        start(0, ID, Harm.NONE, "tag:n2");
        split();
        cluster.simulation.scheduleAfter(Duration.ofSeconds(isEarlier ? 0 : 29), action);
        cluster.run(28);
        assertThat(phase(0, ID)).isEqualTo(Phase.COMPLETED);
        cluster.run(2);
        heal();
        assertThat(withConflict).contains("n1", "n2", "n3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAbortWinsAgainstTheFinalWrite(boolean isEarlier) {
        raceWithFinalWrite(isEarlier, () -> request(4, rollouts -> rollouts.abort(ID, Attributes.NONE)));

        assertAllHave(Phase.ABORTED, "old", "old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPlainWriteOfOneKeyWinsAgainstTheWholeFinalWrite(boolean isEarlier) {
        raceWithFinalWrite(isEarlier, () -> cluster.host(4).write(List.of(put("a", "fix"))));

        assertAllHave(Phase.SUPERSEDED, "fix", "old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletionWinsAgainstTheFinalWrite(boolean isEarlier) {
        raceWithFinalWrite(isEarlier, () -> cluster.host(4).write(List.of(Draft.delete("a"))));

        assertAllHave(Phase.SUPERSEDED, "absent", "old");
    }

    @Test
    void theLaterOfTwoRolloutsOfAKeyContinues() {
        split();
        cluster.run(20);
        start(3, ID, Harm.NONE, "tag:n5", "all");
        start(0, "second", Harm.NONE, "tag:n2", "all");
        assertThat(List.of(shown(4, "a"), shown(1, "a"))).containsExactly(ID, "second");
        heal();

        assertAllHave(Phase.SUPERSEDED, "second", "second");
        assertThat(phase(4, "second")).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void onlyOneOfTwoFinalWritesOfAKeyRemains() {
        split();
        cluster.run(20);
        start(3, ID, Harm.NONE, "tag:n5");
        start(0, "second", Harm.NONE, "tag:n2");
        cluster.run(30);
        assertThat(List.of(phase(3, ID), phase(0, "second"))).containsOnly(Phase.COMPLETED);
        heal();

        assertAllHave(Phase.SUPERSEDED, "second", "second");
        assertThat(withConflict).contains("n4", "n5");
    }
}
