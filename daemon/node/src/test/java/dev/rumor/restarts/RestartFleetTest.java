package dev.rumor.restarts;

import static dev.rumor.restarts.RestartFleet.BAD;
import static dev.rumor.restarts.RestartFleet.FATAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.consumers.RestartRequest.Step;
import dev.rumor.restarts.RestartFleet.Machine;
import dev.rumor.wire.questions.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `-Drumor.restarts.seeds=100` runs more seeds.
class RestartFleetTest {
    private RestartFleet fleet;
    private long mostRestarts;

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("rumor.restarts.seeds", 1));
    }

    private void start(int size, long seed) {
        fleet = new RestartFleet(size, seed);
        fleet.onRestart = this::checkLimit;
    }

    private static boolean isRestarting(Machine machine) {
        return machine.isDrained() || machine.hasJob && (machine.step == Step.RELOAD || machine.step == Step.VERIFY);
    }

    /// Until the hosts know the sides, a job can still use a turn from before.
    private void checkLimit(Machine machine) {
        long restarts = fleet.count(each -> machine.reaches(each) && isRestarting(each));
        long side = fleet.count(each -> each.isAside == machine.isAside);
        mostRestarts = Math.max(mostRestarts, restarts);
        assertThat(restarts)
                .as("restarts beside that of %s after %d ms", machine.name(), fleet.now)
                .isLessThanOrEqualTo(Math.max(1, (fleet.isSettled() ? side : fleet.machines.size()) / 4));
    }

    private void awaitAll(Predicate<Machine> condition) {
        assertThat(fleet.runUntil(() -> fleet.machines.stream().allMatch(condition)))
                .as(() -> fleet.count(condition) + " hosts have finished")
                .isTrue();
    }

    private void awaitChange(String change) {
        awaitAll(each -> each.running.equals(change) && each.serves() && each.daemon.isEmpty());
    }

    private Machine await(Predicate<Machine> condition) {
        assertThat(fleet.runUntil(() -> fleet.count(condition) > 0)).isTrue();
        return fleet.machines.stream().filter(condition).findFirst().orElseThrow();
    }

    private void crashSome(int count) {
        for (int k = 0; k < count; k++) {
            Machine victim = fleet.machines.get(fleet.random.nextInt(fleet.machines.size()));
            fleet.after(fleet.random.nextInt(40_000), () -> {
                if (victim.isUp) {
                    victim.crash();
                    fleet.after(1_000 + fleet.random.nextInt(20_000), victim::boot);
                }
            });
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aGoodChangeReaches200JobsWithinTheLimitDespiteCrashesAndAPartition(long seed) {
        start(200, seed);
        int side = 10 + fleet.random.nextInt(90);
        int begin = fleet.random.nextInt(20_000);
        fleet.write("good");
        crashSome(15);
        fleet.after(begin, () -> fleet.split(each -> each.number < side));
        fleet.after(begin + 5_000 + fleet.random.nextInt(30_000), () -> fleet.split(_ -> false));
        fleet.run(60_000);

        awaitChange("good");
        assertThat(mostRestarts).isGreaterThan(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aBadChangeStopsAfterAQuarterOf200JobsAndANewerOneProceeds(long seed) {
        start(200, seed);
        fleet.write(BAD);
        fleet.run(30_000);
        assertThat(fleet.count(each -> each.running.equals(BAD))).isBetween(40L, 50L);
        assertThat(fleet.count(Machine::serves)).isGreaterThanOrEqualTo(150);

        fleet.onRestart = _ -> assertThat(fleet.count(Machine::serves)).isGreaterThanOrEqualTo(149);
        fleet.write("good");
        awaitChange("good");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 8, 13})
    void aSmallServiceKeepsItsLimitAndAnInstance(int size) {
        for (long seed = 0; seed < 50; seed++) {
            start(size, seed);
            fleet.onRestart = machine -> {
                checkLimit(machine);
                assertThat(machine.isDrained()).isTrue();
            };
            fleet.write("second");
            fleet.after(2_000 + fleet.random.nextInt(20_000), () -> fleet.write("third"));
            awaitChange("third");
        }
    }

    @Test
    void eachSideOfAPartitionPacesItself() {
        start(16, 1);
        fleet.split(each -> each.number < 4);
        fleet.run(15_000);
        fleet.write("good");

        awaitChange("good");
        assertThat(mostRestarts).isEqualTo(3);
    }

    @Test
    void aChangeThatKillsHostsDoesNotGetTheirTurnsBackAfterTheirRemoval() {
        start(8, 1);
        fleet.write(FATAL);
        fleet.run(60_000);
        fleet.machines.stream().filter(each -> !each.isUp).forEach(Machine::remove);
        fleet.run(300_000);

        assertThat(fleet.count(Machine::serves)).isEqualTo(6);
        assertThat(fleet.machines.stream()
                        .filter(each -> each.isUp)
                        .flatMap(each -> each.daemon.all())
                        .flatMap(each -> each.waiting().stream())
                        .filter(each -> each.standstill().isPresent())
                        .map(TurnWait::describe))
                .singleElement()
                .asString()
                .matches("waiting for its turn: held by n\\d, n\\d");
    }

    private void setTimes(int drainSeconds, int confirmSeconds) {
        fleet.pacing = new Pacing(
                "shop",
                "25%",
                Duration.ofSeconds(drainSeconds),
                Duration.ofMinutes(5),
                Duration.ofSeconds(confirmSeconds),
                false);
    }

    @ParameterizedTest
    @CsvSource({"false, false, true", "false, true, true", "true, false, false", "true, true, true"})
    void aRemovalFreesATurnAfterAnEvictionOrBeforeTheReload(boolean hasReloaded, boolean isEvicted, boolean isFreed) {
        start(4, 1);
        setTimes(10, 10);
        fleet.write(hasReloaded ? FATAL : "good");
        Machine lost = await(Machine::isDrained);
        fleet.run(hasReloaded ? 15_000 : 3_000);
        lost.crash();
        fleet.run(60_000);
        assertThat(fleet.count(each -> !each.running.equals("first") && each != lost))
                .isZero();

        lost.isEvicted = isEvicted;
        lost.remove();
        fleet.run(60_000);

        assertThat(fleet.count(each -> !each.running.equals("first") && each != lost) > 0)
                .isEqualTo(isFreed);
    }

    @Test
    void aRemovalDuringTheDrainingOfARetryDoesNotFreeTheTurn() {
        start(4, 1);
        setTimes(10, 10);
        fleet.machines.forEach(each -> each.repairsBad = true);
        fleet.write(BAD);
        Machine lost = await(each -> each.step == Step.FAILED);
        await(each -> each.step == Step.WAIT && each.isDrained());
        fleet.run(3_000);
        lost.crash();
        fleet.run(60_000);

        lost.remove();
        fleet.run(60_000);

        assertThat(fleet.count(each -> each.running.equals("first"))).isEqualTo(3);
    }

    @Test
    void theLastHealthyInstanceWaitsAsLongAsAnotherMayNeedToStart() {
        start(2, 1);
        setTimes(1, 120);
        fleet.minStartMillis = 100_000;
        fleet.machines.getFirst().running = BAD;
        fleet.run(5_000);

        fleet.machines.forEach(each -> each.wanted = "fix");
        fleet.run(90_000);

        assertThat(fleet.machines.getLast().request().description()).endsWith("are starting on n0");
        fleet.onRestart = machine -> assertThat(machine.isDrained()).isTrue();
        awaitChange("fix");
    }

    @Test
    void theRetriesOfADownInstanceDoNotDelayTheLastHealthyOne() {
        start(2, 1);
        fleet.retryMillis = 0;
        fleet.onRestart = _ -> {}; // the retries take no turn, so the limit does not apply
        Machine broken = fleet.machines.getFirst();
        broken.isInMaintenance = true;
        broken.wanted = BAD;
        await(each -> each.step == Step.FAILED);

        fleet.machines.getLast().wanted = "other";

        await(each -> each.running.equals("other"));
    }

    @ParameterizedTest
    @CsvSource({"9, 60, 0", "10, 60, 1", "10, 400, 0"})
    void tenRestartsWithoutARestAreALoop(int restarts, int pauseSeconds, int loops) {
        start(2, 1);
        Machine first = fleet.machines.getFirst();
        for (int k = 0; k < restarts; k++) {
            fleet.run(pauseSeconds * 1_000L);
            fleet.write("value " + k);
            awaitChange("value " + k);
        }

        assertThat(first.daemon.loops().find(first.nanos())).hasSize(loops);
        fleet.run(400_000);
        assertThat(first.daemon.loops().find(first.nanos())).isEmpty();
    }

    @Test
    void aNewerChangeProceedsOneAtATimeWhileLostHostsFillTheLimit() {
        start(8, 1);
        fleet.write(FATAL);
        fleet.run(60_000);
        mostRestarts = 0;
        fleet.write("good");

        awaitAll(each -> !each.isUp || each.running.equals("good"));
        assertThat(mostRestarts).isEqualTo(1);
    }

    @Test
    void theDaemonEndsTheDrainingAndTheTurnOfADeadJob() {
        start(4, 1);
        fleet.write("good");
        Machine first = await(Machine::isDrained);
        first.hasJob = false;

        fleet.run(RestartRequest.LEASE.toMillis() - 1_000);
        assertThat(first.isDrained()).isTrue();
        fleet.run(2_000);
        assertThat(first.serves()).isTrue();
        awaitAll(each -> each == first || each.running.equals("good"));
    }

    @Test
    void aDeadJobThatHasLeftItsInstanceDownKeepsTheTurn() {
        start(4, 1);
        fleet.write(BAD);
        await(each -> each.running.equals(BAD)).hasJob = false;
        fleet.run(300_000);

        assertThat(fleet.count(Machine::serves)).isEqualTo(3);
    }

    @Test
    void anInstanceThatIsDownNeedsNoTurn() {
        start(4, 1);
        fleet.write(BAD);
        fleet.run(30_000);
        Machine waiting = await(Machine::serves);
        waiting.isInMaintenance = true;
        fleet.run(2_000);

        assertThat(waiting.running).isEqualTo(BAD);
        assertThat(waiting.turns()).isEmpty();
        assertThat(fleet.runUntil(() -> waiting.step == Step.FAILED))
                .as("its checks still count")
                .isTrue();
    }

    @Test
    void theChecksOfAnInstanceThatWasFailingDoNotFailAChange() {
        start(4, 1);
        Machine broken = fleet.machines.getFirst();
        broken.running = BAD;
        broken.wanted = BAD;
        fleet.run(5_000);

        assertThat(broken.step).isEqualTo(Step.DONE);
        assertThat(broken.turns()).noneMatch(Turn::isHeld);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLastHealthyInstanceWaitsALimitedTimeForTheRepairOfTheOthers(boolean isRepaired) {
        start(4, 1);
        Machine last = fleet.machines.getFirst();
        fleet.machines.stream().skip(1).forEach(each -> each.running = BAD);
        fleet.run(5_000);
        List<Boolean> drained = new ArrayList<>();
        fleet.onRestart = machine -> drained.add(machine.isDrained());
        fleet.machines.forEach(each -> each.wanted = isRepaired || each == last ? "fix" : BAD);
        fleet.run(40_000);

        assertThat(drained).containsExactly(isRepaired);
    }

    @Test
    void theRetriesOfAFailedChangeDoNotDelayAnotherOne() {
        start(4, 1);
        fleet.retryMillis = 0;
        Machine holder = fleet.machines.getFirst();
        holder.repairsBad = true;
        holder.wanted = BAD;
        await(each -> each.step == Step.FAILED);
        fleet.machines.stream().skip(1).forEach(each -> each.wanted = "other");

        awaitAll(each -> each == holder || each.running.equals("other"));
    }

    @Test
    void aFailedTurnOutlastsItsJobUntilTheJobIsRemoved() {
        start(4, 1);
        fleet.write(BAD);
        Machine holder = await(each -> each.step == Step.FAILED);
        holder.hasJob = false;
        holder.running = "first";
        fleet.run(300_000);
        assertThat(fleet.count(Machine::serves)).isEqualTo(4);
        assertThat(holder.turns()).hasSize(1);

        holder.daemon.forget("job");
        fleet.run(1_000);
        assertThat(holder.turns()).isEmpty();
    }

    @Test
    void aFurtherWriteGoesFirstToTheHostsOnWhichTheChangeHasFailed() {
        for (long seed = 0; seed < 20; seed++) {
            start(4, seed);
            fleet.write(BAD);
            Machine holder = await(each -> each.step == Step.FAILED);
            holder.running = "first";
            fleet.run(5_000);
            fleet.maxDelayMillis = 100;
            fleet.write("next");

            assertThat(await(each -> each.running.equals("next"))).isSameAs(holder);
        }
    }

    @Test
    void anOutdatedEntryDoesNotStopTheOthers() {
        start(4, 1);
        fleet.write("good");
        await(Machine::isDrained).canWrite = false;

        awaitChange("good");
    }

    @Test
    void anEmergencySkipsTheTurnsForOneMinute() {
        start(8, 1);
        List<Long> restarts = new ArrayList<>();
        fleet.onRestart = _ -> restarts.add(fleet.now);
        fleet.machines.forEach(each -> each.daemon.skip("shop"));
        fleet.write("urgent");
        awaitChange("urgent");
        assertThat(restarts).hasSize(8).allMatch(millis -> millis < 2_000);

        fleet.run(RestartRequest.SKIP_TIME.toMillis());
        fleet.onRestart = this::checkLimit;
        fleet.write("usual");
        awaitChange("usual");
    }
}
