package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.ROOMY;
import static dev.rumor.simulation.scenario.KeyCluster.TIGHT;
import static dev.rumor.simulation.scenario.KeyCluster.put;
import static dev.rumor.simulation.scenario.KeyCluster.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutHost;
import dev.rumor.state.rollout.RolloutRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// Rollouts whose records arrive late, in another order, or not at all.
class RolloutFaultsScenarioTest {

    private KeyCluster cluster;

    private static final Duration LONG = Duration.ofHours(1);

    private void start(int hosts, Limits limits) {
        cluster = KeyCluster.started(hosts, limits);
        cluster.write(0, put("a", "old"), put("b", "old"));
    }

    private void request(int host, Function<RolloutEngine, Preparation> request) {
        assertThat(cluster.host(host).changeRollout(request)).isPositive();
        cluster.runMillis(20);
    }

    /// The first stage is the second host.
    private void startRollout(int host, String id, Duration soak, Draft... changes) {
        RolloutRequest request = new RolloutRequest(List.of(changes), List.of("tag:n2"), soak, 0, Attributes.NONE);
        request(host, rollouts -> rollouts.start(id, request));
    }

    private void promote(String id) {
        request(0, rollouts -> rollouts.promote(id, Attributes.NONE));
    }

    private void abortWithoutContact(int host, String id) {
        cluster.cutOff(host);
        request(host, rollouts -> rollouts.abort(id, Attributes.NONE));
    }

    private String staged(String key) {
        return text(cluster.host(1).replica().rollouts().staged().find(key));
    }

    private void stall(int from, int to, int millis) {
        cluster.simulation.stall(cluster.host(from), cluster.host(to), Duration.ofMillis(millis));
    }

    @Test
    void aMemberDoesNotSoakWhileClientsCannotRead() {
        start(2, ROOMY);
        SimulatedHost member = cluster.host(1);
        member.setClockOffset(Duration.ofHours(-1));
        cluster.run(10);
        member.kill();
        startRollout(0, "r", LONG, put("a", "new"));

        // Clients wait, because the other member does not confirm this time.
        member.setClockOffset(Duration.ofHours(-2));
        member.start();
        cluster.runUntil(() -> staged("a") != null);

        assertThat(member.replica().isReady()).isTrue();
    }

    @Test
    void aMemberThatIsCutOffDoesNotBecomeHealthyByRemovingTheOthers() {
        start(2, ROOMY);
        startRollout(0, "r", Duration.ofSeconds(5), put("a", "new"));
        cluster.runUntil(() -> staged("a") != null);

        cluster.cutOff(1);
        cluster.host(1).evict(cluster.host(0), true);
        cluster.run(40);

        assertThat(staged("a")).isNull();
    }

    @Test
    void aMemberThatHasLostADefinitionDoesNotReturnToItsValues() {
        start(3, ROOMY);
        SimulatedHost member = cluster.host(1);
        RolloutRequest request = new RolloutRequest(
                List.of(put("a", "new")), List.of("tag:n2", "tag:n3"), Duration.ofSeconds(1), 0, Attributes.NONE);
        cluster.simulation.useGates((host, _, _) -> host == member
                ? List.of()
                : List.of(RolloutHost.Gate.command("slow", RolloutHost.Verdict.PENDING, "", List.of("a"))));
        request(0, rollouts -> rollouts.start("r", request));
        cluster.damageLastRecord(0);
        cluster.run(2);
        assertThat(staged("a")).isEqualTo("new");
        stopAndStart(member);
        cluster.onEffect(1, Effect.Skip.class::isInstance, () -> cluster.cutOff(1));
        cluster.run(30);
        stopAndStart(member);
        cluster.runUntil(() -> member.replica().isReady());
        String shownAlone = staged("a"); // null unless the member has saved its map in time

        cluster.reconnect(1);
        cluster.runUntil(() -> member.replica().rollouts().status("r").isPresent());
        cluster.runMillis(1);

        assertThat(staged("a")).isEqualTo(shownAlone);
    }

    private void stopAndStart(SimulatedHost host) {
        host.stop();
        cluster.runUntil(() -> !host.isUp());
        host.start();
    }

    @Test
    void aMemberDoesNotMixARolloutWithItsPredecessor() {
        start(3, ROOMY);
        startRollout(0, "first", LONG, Draft.delete("absent")); // staged, because nothing else changes
        RolloutEngine member = cluster.host(1).replica().rollouts();
        cluster.runUntil(() -> !member.staged().isEmpty());
        stall(0, 1, 900);
        promote("first");

        startRollout(2, "second", LONG, put("absent", "second"), put("b", "second"));
        cluster.runUntil(() -> staged("b") != null);

        assertThat(member.status("first").orElseThrow().phase().hasEnded()).isTrue();
        assertThat(member.staged().byKey().values())
                .hasSize(2)
                .allMatch(each -> each.attributes().rollout().equals("second"));
    }

    @Test
    void aRacingWriteEndsARolloutWhoseFinalValueWasReplaced() {
        start(3, ROOMY);
        startRollout(0, "r", LONG, put("a", "new"), put("b", "new"));
        stall(0, 2, 800);
        stall(1, 2, 100);
        promote("r");
        cluster.write(1, put("a", "next"));

        cluster.write(2, put("a", "racing"));
        cluster.run(20);

        cluster.assertAllHave("a", "racing");
        cluster.assertAllHave("b", "old");
    }

    @Test
    void anUndoDoesNotLeaveTheValueOfAnotherUndoneRollout() {
        start(4, ROOMY);
        startRollout(0, "first", LONG, put("a", "first"));
        abortWithoutContact(3, "first");
        promote("first");
        startRollout(0, "second", LONG, put("a", "second"));
        abortWithoutContact(2, "second");
        promote("second");
        cluster.reconnect(2);
        cluster.runUntil(() -> "first".equals(cluster.get(0, "a")));

        cluster.reconnect(3);
        cluster.run(60);

        cluster.assertAllHave("a", "old");
    }

    @Test
    void anUndoRestoresADeletedKeyInAMapWithoutRoomForTombstones() {
        start(3, TIGHT);
        startRollout(0, "r", LONG, Draft.delete("a"));
        abortWithoutContact(2, "r");
        cluster.host(0).evict(cluster.host(2), false);
        promote("r");
        cluster.run(90);
        assertThat(cluster.get(0, "a")).isNull();

        cluster.reconnect(2);
        cluster.host(2).addSeed(cluster.host(0));
        cluster.run(90);

        cluster.assertAllHave("a", "old");
    }
}
