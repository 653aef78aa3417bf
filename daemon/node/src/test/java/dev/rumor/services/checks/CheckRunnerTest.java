package dev.rumor.services.checks;

import static dev.rumor.client.CheckStatus.CRITICAL;
import static dev.rumor.client.CheckStatus.PASSING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.Services.OtherChecks;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.registry.RegistrationEditor;
import dev.rumor.services.registry.Registrations;
import dev.rumor.services.registry.TargetPolicy;
import dev.rumor.wire.entries.CheckEvidence;
import dev.rumor.wire.entries.Registration.Check;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Uses simulated time, and opens no connections.
class CheckRunnerTest {

    private static final CheckDefinition TCP = CheckDefinition.tcp(":1").withInterval(Duration.ofSeconds(1));

    private final Map<Runnable, Long> dueSeconds = new LinkedHashMap<>();
    private final Queue<Consumer<Result>> attempts = new ArrayDeque<>();
    private final Registrations stored = new Registrations();
    private final List<CheckState> changes = new ArrayList<>();
    private CheckRunner runner = startWith(HealthNotice.NONE);
    private long now;

    private CheckRunner startWith(HealthNotice former) {
        OwnHealth health = new OwnHealth(
                CheckEvidence.NONE.with(former), new EvidenceStore(Optional.empty()), (_, _) -> () -> {}, _ -> {});
        return new CheckRunner(this::attempt, this::schedule, health, () -> {}, changes::add);
    }

    private Runnable attempt(CheckDefinition check, Consumer<Result> receiver) {
        attempts.add(receiver);
        return () -> attempts.remove(receiver);
    }

    private Runnable schedule(Duration delay, Runnable task) {
        dueSeconds.put(task, now + delay.toSeconds());
        return () -> dueSeconds.remove(task);
    }

    private void advance(int seconds) {
        now += seconds;
        for (Runnable task : List.copyOf(dueSeconds.keySet())) {
            if (dueSeconds.getOrDefault(task, Long.MAX_VALUE) <= now) {
                dueSeconds.remove(task);
                task.run();
            }
        }
    }

    private void register(CheckDefinition check) {
        new RegistrationEditor(stored, Rights.ALL, new TargetPolicy(List.of(), false))
                .register(ServiceDefinition.of("web", 1).withCheck(check.withId("c")), OtherChecks.KEEP);
        runner.stored(List.of(), stored.get("web").orElseThrow().checks());
    }

    private CheckStatus status() {
        return runner.latest(stored.check("c").orElseThrow()).status();
    }

    @ParameterizedTest
    @CsvSource({"+-+-+, +-+-+", "+-+-+-+-++-+++-, +-+-+--------+-", "+-+-+-++++++++++-+, +-+-+---++++++++-+"})
    void onlyAFlappingCheckReturnsLate(String results, String statuses) {
        register(TCP);

        assertThat(run(results)).isEqualTo(statuses);
    }

    /// Returns the status after each result: `+` is passing, `w` a warning, and `-` critical.
    private String run(String results) {
        List<CheckStatus> statuses = List.of(PASSING, CheckStatus.WARNING, CRITICAL);
        StringBuilder seen = new StringBuilder();
        for (char result : results.toCharArray()) {
            advance(1);
            attempts.remove().accept(new Result(statuses.get("+w-".indexOf(result)), ""));
            seen.append("+w-".charAt(statuses.indexOf(status())));
        }
        return seen.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 3, 3, +--+---+, ++++++-+",
        "1, 2, 4, +-----+, ++ww--+",
        "3, 1, 1, +-++-+++, +------+",
        "2, 3, 3, -+w--w-, --wwwww",
        "3, 1, 2, -+--, --w-",
        "1, 2, 2, +--+--+--+--+, ++-++-++-++-+"
    })
    void thresholdsCountAsInConsul(int passing, int warning, int critical, String results, String statuses) {
        register(TCP.withInitialStatus(PASSING)
                .withSuccessesBeforePassing(passing)
                .withFailuresBeforeCritical(critical)
                .withFailuresBeforeWarning(warning));

        assertThat(run(results)).isEqualTo(statuses);
    }

    @Test
    void aToleratedFailureNeitherFailsNorPassesAGate() {
        register(TCP.withFailuresBeforeCritical(3));
        runner.results().complete();
        long staged = System.nanoTime();

        run("+-");
        assertThat(runner.results().all(_ -> Stream.empty())).singleElement().matches(each -> !each.beganAfter(staged));
        run("+");
        assertThat(runner.results().all(_ -> Stream.empty())).singleElement().matches(each -> each.beganAfter(staged));
        assertThat(runner.results().lastFailure("c")).isEmpty();
    }

    @Test
    void aRebootNeedsOneSuccessAndARepeatedRegistrationKeepsTheCount() {
        runner = startWith(HealthNotice.UNCHECKED);
        CheckDefinition check = TCP.withSuccessesBeforePassing(5).withFailuresBeforeCritical(3);
        register(check);
        assertThat(run("+-")).isEqualTo("++");

        register(check);
        assertThat(run("--")).isEqualTo("+-");
    }

    @Test
    void aStoredScriptWaitsForItsFileAndNeverRunsWithoutIt() {
        List<List<String>> inFiles = new ArrayList<>();
        List<Result> results = new ArrayList<>();
        ScriptGuard guard = new ScriptGuard(this::attempt, inFiles::contains, this::schedule);
        guard.start(CheckDefinition.script(List.of("kept")), results::add);
        guard.start(CheckDefinition.script(List.of("removed")), results::add);
        advance(1);
        assertThat(attempts).isEmpty();
        assertThat(results).isEmpty();

        inFiles.add(List.of("kept"));
        IntStream.range(0, ScriptGuard.WAIT_SECONDS).forEach(_ -> advance(1));

        assertThat(attempts).hasSize(1);
        assertThat(results).containsExactly(Result.critical(ScriptGuard.NOT_IN_FILES));
    }

    @Test
    void aSteadyCheckWritesNothingAndHasOneAttemptAtATime() {
        register(TCP.withInitialStatus(PASSING));
        advance(1);
        advance(1);
        assertThat(attempts).hasSize(1);
        attempts.remove().accept(new Result(PASSING, "another output"));

        Registrations draft = stored.draft();
        runner.writeResults(draft);
        assertThat(draft.changes()).isEmpty();
        runner.close();
        assertThat(dueSeconds).isEmpty();
    }

    @Test
    void aRefusalReplacesAnEarlierReasonOnce() {
        register(TCP);
        String refusal = "allow it with --check-networks 10.0.0.0/24";
        for (String output : List.of("unknown name", refusal, "unknown name", refusal + ",10.0.1.0/24")) {
            advance(1);
            attempts.remove().accept(new Result(CRITICAL, output, "", output.startsWith(refusal)));
        }
        assertThat(changes).map(CheckState::output).containsExactly("unknown name", refusal);
    }

    @Test
    void aCheckThatHasNeverPassedStoresItsFirstReason() {
        register(TCP);
        for (String reason : List.of("refused", "timed out")) {
            advance(1);
            attempts.remove().accept(Result.critical(reason));
            runner.writeResults(stored);
        }
        assertThat(stored.check("c").orElseThrow().state().output()).isEqualTo("refused");
        assertThat(changes).map(CheckState::output).containsExactly("refused");
    }

    @Test
    void theOutputsOfAllChecksAreLimitedButEachStatusIsStored() {
        String output = "😀".repeat(512);
        List<String> ids = IntStream.range(0, 1_000).mapToObj(k -> "s" + k).toList();
        for (String id : ids) {
            new RegistrationEditor(stored, Rights.ALL, new TargetPolicy(List.of(), false))
                    .register(
                            ServiceDefinition.of(id, 1)
                                    .withCheck(CheckDefinition.ttl(Duration.ofHours(1))
                                            .withId(id)),
                            OtherChecks.KEEP);
            runner.stored(List.of(), stored.get(id).orElseThrow().checks());
            runner.reported(id, new Result(PASSING, output));
        }
        runner.writeResults(stored);
        List<Check> checks =
                ids.stream().map(id -> stored.check(id).orElseThrow()).toList();
        assertThat(checks).allMatch(each -> each.state().status() == PASSING);
        assertThat(outputBytes(checks.stream().map(Check::state))).isLessThan(128 << 10);
        assertThat(outputBytes(checks.stream().map(runner::latest))).isLessThan(576 << 10);
        assertThat(checks.getLast().state().output()).isEqualTo("😀".repeat(15) + "...");

        runner.reported("s999", Result.critical(output));
        assertThat(changes.getLast().output())
                .as("passing checks leave room for a failure")
                .isEqualTo(output);
        runner.stored(List.of(checks.getFirst()), List.of());
        runner.reported("s999", new Result(PASSING, output));
        assertThat(changes.getLast().output())
                .as("a removed check frees its part")
                .isEqualTo(output);
    }

    private static int outputBytes(Stream<CheckState> states) {
        return states.mapToInt(each -> each.output().getBytes(StandardCharsets.UTF_8).length)
                .sum();
    }

    @Test
    void aRebootRemovesNoInstanceBeforeItsTtlHasExpired() {
        runner = startWith(HealthNotice.UNCHECKED);
        register(CheckDefinition.ttl(Duration.ofSeconds(500))
                .withInitialStatus(PASSING)
                .withDeregisterAfter(Duration.ofMinutes(1)));
        advance(499);
        runner.writeResults(stored);
        assertThat(stored.check("c").orElseThrow().state().status()).isEqualTo(CRITICAL);
        advance(1);
        advance(60);
        runner.writeResults(stored);
        assertThat(stored.get("web")).isEmpty();
    }

    @Test
    void aTtlCheckExpiresAndLaterRemovesItsInstance() {
        register(CheckDefinition.ttl(Duration.ofSeconds(50)).withDeregisterAfter(Duration.ofSeconds(1)));
        advance(40);
        runner.reported("c", new Result(PASSING, ""));
        advance(49);
        assertThat(status()).isEqualTo(PASSING);
        advance(1);
        assertThat(changes).map(CheckState::status).containsExactly(PASSING, CRITICAL);

        advance(59);
        runner.writeResults(stored);
        assertThat(stored.get("web")).isPresent();
        advance(1);
        runner.writeResults(stored);
        assertThat(stored.get("web")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"59", "60"})
    void aNewRegistrationRestartsTheTimeUntilRemoval(int criticalSeconds) {
        register(TCP.withDeregisterAfter(Duration.ofMinutes(1)));
        advance(criticalSeconds);
        runner.registeredAgain(stored.check("c").orElseThrow());

        advance(59);
        runner.writeResults(stored);
        assertThat(stored.get("web")).isPresent();
        advance(1);
        runner.writeResults(stored);
        assertThat(stored.get("web")).isEmpty();
    }
}
