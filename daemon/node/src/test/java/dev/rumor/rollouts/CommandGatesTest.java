package dev.rumor.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.WatcherGate;
import dev.rumor.client.KeyScope;
import dev.rumor.client.security.Rights;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutHost;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.wire.records.CursorCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandGatesTest {

    private static final long MARK = -7;
    private static final String CURSOR = new CursorCodec("test").encode(StagedValues.withMarks(Map.of(), Set.of(MARK)));

    private final AtomicLong nanos = new AtomicLong();
    private final CommandGates gates = new CommandGates("test", nanos::get, () -> {}, (value, client) -> {});

    private WatcherGate open(String prefix) {
        gates.setShown(Map.of(MARK, Map.of()));
        return gates.open(
                new CommandGates.Watcher("web", List.of(prefix), "reload", false), Optional.empty(), () -> Rights.ALL);
    }

    private Stream<Verdict> verdicts(boolean isSoaking) {
        return gates.gates(List.of("app/a"), MARK, () -> isSoaking).stream().map(RolloutHost.Gate::verdict);
    }

    @Test
    void aVanishedWatcherFailsOnlyDuringTheSoakTime() {
        WatcherGate gate = open("app/");
        gate.succeeded("no cursor");
        assertThat(verdicts(true)).containsExactly(Verdict.PENDING);
        gate.succeeded(CURSOR);
        assertThat(verdicts(true)).containsExactly(Verdict.PASSING);
        gate.close();
        assertThat(verdicts(true)).containsExactly(Verdict.PENDING);
        nanos.set(CommandGates.RETURN_TIME.toNanos());
        assertThat(verdicts(true)).containsExactly(Verdict.FAILING);
        assertThat(verdicts(false)).isEmpty();
    }

    @Test
    void theOutputOfAFailedRolloutOutlastsLaterRolloutsForAnHour() {
        WatcherGate gate = open("app/");
        gate.failed(CURSOR, "exit code 1", "line 3");
        gates.setShown(Map.of(8L, Map.of()));
        gate.succeeded(new CursorCodec("test").encode(StagedValues.withMarks(Map.of(), Set.of(8L))));
        assertThat(gates.uses().getFirst().command().output()).isEqualTo("line 3");
        nanos.set(Duration.ofHours(1).toNanos());
        assertThat(gates.uses().getFirst().command().output()).isEmpty();
    }

    @Test
    void aWatcherThatReturnsReplacesItsGate() {
        open("app/").close();
        open("app/").succeeded(CURSOR);
        open("other/").failed(CURSOR, "exit code 1", "");
        assertThat(verdicts(true)).containsExactly(Verdict.PASSING);
    }

    private WatcherGate openProcess() {
        gates.setShown(Map.of(MARK, Map.of()));
        WatcherGate gate = gates.open(
                new CommandGates.Watcher("web", List.of("app/"), "shop", false),
                Optional.of(KeyScope.all(List.of("app/"))),
                () -> Rights.ALL);
        gate.processAlive();
        return gate;
    }

    @Test
    void aProcessOfAWatchThatStartsOrEndsDoesNotCountWhileAnotherHasAccepted() {
        WatcherGate first = openProcess();
        WatcherGate second = openProcess();
        assertThat(verdicts(true)).containsExactly(Verdict.PENDING);
        first.succeeded(CURSOR);
        assertThat(verdicts(true)).containsExactly(Verdict.PASSING);
        second.close();
        nanos.addAndGet(CommandGates.RETURN_TIME.toNanos());
        assertThat(verdicts(true)).containsExactly(Verdict.PASSING);

        first.close();
        nanos.addAndGet(CommandGates.RETURN_TIME.toNanos());
        assertThat(verdicts(true)).containsExactly(Verdict.FAILING);
    }

    @Test
    void aWatchWaitsForEachWorkingProcessUntilItIsSilent() {
        WatcherGate first = openProcess();
        openProcess().succeeded(new CursorCodec("test").encode(Map.of()));
        first.succeeded(CURSOR);
        assertThat(verdicts(true)).contains(Verdict.PENDING);

        nanos.addAndGet(Duration.ofSeconds(31).toNanos());
        first.processAlive();
        assertThat(verdicts(true)).containsExactly(Verdict.PASSING);
    }

    @Test
    void aRefusalFailsAWatchAlsoAfterItsProcessHasEnded() {
        openProcess().succeeded(CURSOR);
        WatcherGate refusing = openProcess();
        refusing.failed(CURSOR, "not a flag", "");
        refusing.close();
        assertThat(verdicts(true)).contains(Verdict.FAILING);
        openProcess().succeeded(CURSOR);
        assertThat(verdicts(true)).contains(Verdict.FAILING);
    }

    @Test
    void aWatchOfAnotherPrefixDoesNotReplaceOneWithItsName() {
        WatcherGate ending = openProcess();
        ending.succeeded(CURSOR);
        gates.open(
                        new CommandGates.Watcher("web", List.of("limits/"), "shop", false),
                        Optional.of(KeyScope.all(List.of("limits/"))),
                        () -> Rights.ALL)
                .processAlive();
        ending.close();
        nanos.addAndGet(CommandGates.RETURN_TIME.toNanos());
        assertThat(verdicts(true)).containsExactly(Verdict.FAILING);
    }
}
