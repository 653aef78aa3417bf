package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.detection.Property;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmIT {

    private static final int SEEDS = Integer.getInteger("swarm.seeds", 220);
    private static final Path TRACES = Path.of("target/swarm");
    private static final Path RECORDED_HASHES = Path.of("src/test/resources/simulation-hashes.txt");
    private static final int RECORDED_SEEDS = 12;

    @Test
    void clustersConvergeAfterRandomFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1, 1 + SEEDS, Set.of(), TRACES);
        swarm.run(2, () -> false);
        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.completed()).isEqualTo(SEEDS);
        assertThat(swarm.checks()).isGreaterThan(1_000L * SEEDS);
        assertThat(swarm.recordsRead()).isGreaterThan(100L * SEEDS);
    }

    @Test
    void clustersConvergeAfterUpgradesDuringFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1_001, 1_001 + SEEDS / 2, Set.of(Feature.UNIFORM, Feature.DATAGRAMS), TRACES);
        swarm.run(2, () -> false);
        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.completed()).isEqualTo(SEEDS / 2);
    }

    @Test
    void deepTreesConvergeAfterRandomFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1, 1 + SEEDS / 10, Set.of(Feature.MESH, Feature.DATAGRAMS), TRACES);
        swarm.run(2, () -> false);
        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.completed()).isEqualTo(SEEDS / 10);
    }

    @Test
    void rolloutsKeepTheirGuaranteesDuringFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1, 1 + SEEDS / 2, Set.of(Feature.UNSTAGED), TRACES);

        swarm.run(2, () -> false);

        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.rollouts())
                .containsKeys("failed", "aborted", "superseded", "paused", "resumed", "promoted", "undone");
        assertThat(swarm.rollouts().get("completed"))
                .isGreaterThan(2 * swarm.rollouts().get("promoted"));
    }

    @Test
    void theChecksOfTheDetectorFindViolationsInRelease03() {
        Set<Property> inMesh = EnumSet.noneOf(Property.class);
        Set<Property> inTree = EnumSet.noneOf(Property.class);

        for (long seed = 1; seed <= 110; seed++) {
            Scenario scenario = Scenario.of(seed, Set.of(Feature.DETECTOR, Feature.DATAGRAMS));
            Set<Property> violated = scenario.hosts() > scenario.tree().minMembers() ? inTree : inMesh;
            ScenarioRun run = new ScenarioRun(scenario);
            run.detectorChecker().reportTo((property, text) -> violated.add(property));
            run.run();
        }

        assertThat(inMesh).contains(Property.ACCURACY, Property.COMPLETENESS, Property.STABILITY);
        assertThat(inTree).contains(Property.ACCURACY, Property.COMPLETENESS, Property.STABILITY);
    }

    @Test
    void twoPairsOfMembersWithDifferentKeysConverge() {
        assertThat(Swarm.findViolation(24_076_220)).isNull();
    }

    @Test
    void aSecondBranchDuringAWriteDoesNotBlockTheFirstOne() {
        assertThat(Swarm.findViolation(24_014_352)).isNull();
    }

    @Test
    void aForkAtTheEndOfLostRecordsIsResolved() {
        assertThat(Swarm.findViolation(26_056_366)).isNull();
    }

    @Test
    void aNodeWithSilentLinksWaitsWithItsVerdict() {
        assertThat(Swarm.findViolation(6_007_244)).isNull();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "11011886, gaps that cannot be committed do not make comparisons frequent",
        "11014748, the receipts of a new member are repeated when the tree changes",
        "11018249, a collector asks for receipts after the active members have changed",
        "13014330, the youngest member does not join the tree again"
    })
    void aConstantClusterBecomesIdle(long seed, String behaviour) {
        assertThat(Swarm.findViolation(seed)).as(behaviour).isNull();
    }

    @Test
    void aLeavingMemberPassesOnWhatAnotherOneHasHandedOver() {
        assertThat(Swarm.findViolation(13_013_489)).isNull();
    }

    @Test
    void aMemberCanBeRemovedAtTheMomentOfItsVerdict() {
        assertThat(Swarm.findViolation(14_018_441)).isNull();
    }

    @Test
    void theDigestOfANewMemberDoesNotHideItsGap() {
        assertThat(Swarm.findViolation(1_003_733)).isNull();
    }

    @Test
    void halvesOfASecureClusterAgreeOnTheEndOfAClosedLog() {
        assertThat(Swarm.findViolation(1_007_223)).isNull();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "300284, a hidden value does not return after a crash has lost the removal of its writer",
        "306894, a late record of a divided log resets the watchers of all members",
        "332068, a run that arrives again while it moves to a branch counts as stored there",
        "1027768, a map does not wait for the records before a branch",
        "2001294, old records do not replace a copied deletion",
        "2015162, full logs do not block a cluster without active members",
        "2033097, the first node remains synchronised after it has left",
        "2040134, a restart reads a divided log again",
        "2046527, secure members do not wait forever for the values in a gap",
        "2066948, members report lost records before the cluster version has risen",
        "2072202, an expiry survives a restart after the time of the cluster has gone back",
        "2076628, a deleted value does not replace a late write",
        "2084748, a tombstone waits for the value that it has deleted",
        "2087786, a copied expiry survives a restart with a slow clock",
        "3032042, a fetch does not keep the long timeout of a slow network",
        "3032976, the map does not read records that are moving to a branch",
        "3048437, a while-up value returns after its record was repaired",
        "3060225, a closed log does not show which members have its records",
        "3069218, an expiry that a comparison has found survives a restart",
        "3070570, a root keeps its children after the cluster was small for a moment",
        "3088832, a repair on one node resets the watchers of the others",
        "4004528, a peer with a gap does not repair a log with another continuation",
        "4032504, while-up values return after a removal was undone",
        "4049154, a delayed message does not set the time of the cluster back",
        "4049338, a tree announces the last commits of a flood without delay",
        "6000386, delayed requests after a restart do not bring back an expired value",
        "6017270, a map that has skipped the last record of a member removes its tombstones",
        "9009152, a copy from a member that does not know a branch yet deletes no value",
        "10002825, the digest of a member that has just become active does not hide its gap",
        "10016716, a watcher that has crossed a fork is reset although the maps have the same values",
        "12015458, secure members agree on a key whose while-up value has ended and whose record is lost"
    })
    void keysSurviveRareCombinationsOfFaults(long seed, String behaviour) {
        assertThat(Swarm.findViolation(seed)).as(behaviour).isNull();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "1738, an older stable value does not hide a staged one",
        "1953, a member does not soak while clients cannot read",
        "2629, a copy of a map shows that a final write has lost",
        "2856, a member that has lost a definition does not return to its values",
        "5197, a report does not count for an earlier directory of its member",
        "5244, a member leaves all staged values after a plain write of one key",
        "8814, a member that is cut off does not become healthy by removing the others",
        "12948, an undo does not leave the value of another undone rollout",
        "44615, a rollout pauses if the value that it replaces is lost",
        "45301, the vector of a dead clone does not block commits in a tree",
        "55741, a secure member does not wait for the lost record of an ended report",
        "128511, an undo restores a deleted key in a map without room for tombstones",
        "136460, a member does not mix a rollout with its predecessor",
        "145992, a secure member passes a gap although other records do not arrive",
        "210098, a racing write ends a rollout whose final value was replaced",
        "238009, a final write loses against the undo of a rival",
        "240701, the commit of a removed member does not confirm a majority"
    })
    void rolloutsSurviveRareCombinationsOfFaults(long seed, String behaviour) {
        assertThat(Swarm.findViolation(seed, true)).as(behaviour).isNull();
    }

    /// After an intended change of the protocol or the simulator, record new hashes with
    /// -Dsimulation.hashes.update=true.
    @Test
    void aSeedGivesTheSameSimulationOnEveryJvm() throws IOException {
        List<String> hashes = new ArrayList<>();
        for (long seed = 1; seed <= RECORDED_SEEDS; seed++) {
            hashes.add(hash(seed));
        }
        if (Boolean.getBoolean("simulation.hashes.update")) {
            Files.write(RECORDED_HASHES, hashes);
        }
        assertThat(hashes).isEqualTo(Files.readAllLines(RECORDED_HASHES));
    }

    private static String hash(long seed) {
        MessageDigest hash = sha256();
        ScenarioRun run = new ScenarioRun(
                Scenario.of(seed, Set.of()),
                simulation -> List.of(new EventTrace(simulation, line -> update(hash, line))));
        long events = run.run().events();
        return "seed " + seed + ": " + events + " events, " + HexFormat.of().formatHex(hash.digest());
    }

    /// The descriptions of faults are left out, because their wording can change.
    private static void update(MessageDigest hash, String line) {
        if (!line.contains(" " + EventTrace.FAULT + " ")) {
            hash.update((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
