package dev.rumor.state.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.ReplicaEvent;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.rollout.RolloutCluster.Host;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The host `a` has a job and a check, and `b` advances a deployment with a soak time of ten seconds.
class RolloutRestartsTest implements JobRestarts {
    private final RolloutCluster cluster = new RolloutCluster("a", "b");
    private final Host host = cluster.hosts.getFirst();
    private final Host starter = cluster.hosts.getLast();

    private long reloadAge = Long.MAX_VALUE;
    private Progress progress = Progress.NONE;

    RolloutRestartsTest() {
        host.restarts = this;
        starter.restarts = this;
        starter.write(Draft.put("k", "old".getBytes(UTF_8)));
        setGates(Verdict.PENDING, Verdict.PASSING);
        cluster.run(1);
        starter.submit(starter.engine()
                .start(
                        "r",
                        new RolloutRequest(
                                List.of(Draft.put("k", "new".getBytes(UTF_8))),
                                List.of("all"),
                                Duration.ofSeconds(10),
                                0,
                                Attributes.NONE,
                                Map.of("a", List.of(Use.COMMAND), "b", List.of(Use.NONE)),
                                List.of(),
                                new Deployment(false, Duration.ZERO, List.of(), false))));
        cluster.run(1);
    }

    @Override
    public long reloadAgeNanos() {
        return reloadAge;
    }

    @Override
    public Progress progress(List<String> keys) {
        return progress;
    }

    @Override
    public Duration longestTime(List<String> keys, int stages) {
        return Duration.ofHours(2);
    }

    /// The check has just run.
    private void setGates(Verdict job, Verdict check) {
        host.gates.clear();
        host.gates.add(Gate.command("job", job, "", List.of("k")));
        host.gates.add(Gate.check("check web", check, "refused", "web", Duration.ofSeconds(1)));
        host.handle(ReplicaEvent.Signal.GATES_CHANGED);
    }

    private RolloutProgress after(int seconds) {
        cluster.run(seconds);
        return starter.engine().status("r").orElseThrow();
    }

    private void failDuringReload(int seconds) {
        reloadAge = 0;
        setGates(Verdict.PENDING, Verdict.FAILING);
        assertThat(after(seconds).phase()).isEqualTo(Phase.RUNNING);
        reloadAge = 1;
        setGates(Verdict.PASSING, Verdict.FAILING);
    }

    @Test
    void theSoakTimeBeginsWhenACheckHasRecoveredFromAReload() {
        int records = host.log.size();
        failDuringReload(15);
        assertThat(after(3).phase()).isEqualTo(Phase.RUNNING);
        setGates(Verdict.PASSING, Verdict.PASSING);

        assertThat(after(9).phase()).isEqualTo(Phase.RUNNING);
        assertThat(host.log).as("a job without turns causes no record").hasSize(records);
        assertThat(after(4).phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void aCheckThatDoesNotRecoverFailsAlthoughAJobKeepsReloading() {
        failDuringReload(3);
        cluster.run(2);
        reloadAge = 0;

        assertThat(after(15).phase()).isEqualTo(Phase.FAILED);
        assertThat(after(0).reason().text()).contains("has not recovered");
    }

    @Test
    void aFailureAfterTheReloadCountsAtOnce() {
        reloadAge = 1;
        setGates(Verdict.PASSING, Verdict.FAILING);

        assertThat(after(1).phase()).isEqualTo(Phase.FAILED);
    }

    @Test
    void reloadsWithoutAFailureDoNotDelayTheSoakTime() {
        reloadAge = 0;
        setGates(Verdict.PASSING, Verdict.PASSING);

        assertThat(after(13).phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void aHealthyHostWithoutAReadStillFailsAPlainRollout() {
        starter.submit(starter.engine().abort("r", Attributes.NONE));
        host.check(Verdict.PASSING);
        starter.check(Verdict.PENDING);
        cluster.run(1);
        List<Draft> change = List.of(Draft.put("j", "new".getBytes(UTF_8)));
        starter.submit(starter.engine()
                .start("p", new RolloutRequest(change, List.of("all"), Duration.ofSeconds(1), 0, Attributes.NONE)));
        starter.gates.set(0, Gate.command("slow", Verdict.PENDING, "", List.of("j")));
        cluster.run(5);
        reloadAge = 0;
        host.check(Verdict.FAILING);
        reloadAge = 1;
        cluster.run(10);

        assertThat(starter.engine().status("p").orElseThrow().reason().text()).contains("a: ", "has not recovered");
    }

    @Test
    void aHostThatHasRestartedCanStillBecomeSilent() {
        progress = Progress.RESTARTING;
        cluster.run(60);
        progress = Progress.NONE;
        setGates(Verdict.PASSING, Verdict.PENDING);

        assertThat(after(35).phase()).isEqualTo(Phase.RUNNING);
        assertThat(after(10).reason().text()).isEqualTo("no report from a");
    }

    @Test
    void aHostThatWaitsForItsTurnIsNotSilentAndSoaksAfterItsRestart() {
        progress = Progress.WAITING;
        RolloutProgress waiting = after(3_600);
        assertThat(waiting.phase()).isEqualTo(Phase.RUNNING);
        assertThat(waiting.outlook().waitingFor()).isEqualTo("the turn of a");
        assertThat(waiting.hosts().getFirst().reason().text()).isEqualTo("waiting for its turn");
        assertThat(waiting.deployment().deadline()).isEqualTo(Duration.parse("PT2H30M10S"));

        progress = Progress.RESTARTING;
        assertThat(after(60).outlook().waitingFor()).isEqualTo("the restart of a");

        progress = Progress.NONE;
        setGates(Verdict.PASSING, Verdict.PASSING);
        assertThat(after(9).phase()).isEqualTo(Phase.RUNNING);
        assertThat(after(5).phase()).isEqualTo(Phase.COMPLETED);
    }
}
