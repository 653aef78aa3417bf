package dev.rumor.state.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.fuzz.FuzzTarget;
import dev.rumor.protocol.log.Origin;
import dev.rumor.requests.RolloutViews;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.rollout.RolloutCluster.Host;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutNote.Step;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Role;
import dev.rumor.state.usage.Use;
import dev.rumor.wire.rollouts.RolloutMapper;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// A member writes the input as an entry of a rollout. The members then run the rollout, list it and restart. See
/// [FuzzTarget].
class RolloutFuzzTest {

    private static final String ID = "r1";
    private static final String PLAN = RolloutKeys.definition(ID);

    private static final RolloutRequest PLAIN = new RolloutRequest(
            List.of(Draft.put("k", new byte[] {2})), List.of("1", "all"), Duration.ofMillis(100), 0, Attributes.NONE);

    private static final RolloutRequest DEPLOYMENT = new RolloutRequest(
            List.of(Draft.put("k", new byte[] {2}), Draft.put("same", new byte[] {1}), Draft.put("new", new byte[0])),
            List.of("tag:a", "100%"),
            Duration.ofMillis(100),
            1,
            Attributes.NONE.withMessage("message"),
            Map.of("a", Collections.nCopies(3, Use.COMMAND), "b", Collections.nCopies(3, Use.COMMAND)),
            List.of(),
            new RolloutRequest.Deployment(false, Duration.ofMinutes(1), List.of(0), true));

    private static final FuzzTarget PLANS =
            new FuzzTarget(100).binary("plan", RolloutFuzzTest::runPlan, plan(PLAIN), plan(DEPLOYMENT));

    private static final FuzzTarget NOTES = notes();

    static Stream<byte[]> plans() {
        return PLANS.samples();
    }

    @MethodSource("plans")
    @FuzzTest
    void anyPlanRunsOrIsIgnored(byte[] input) {
        PLANS.run(input);
    }

    static Stream<byte[]> notesAndSteps() {
        return NOTES.samples();
    }

    @MethodSource("notesAndSteps")
    @FuzzTest
    void anyNoteOrStepCountsOrIsIgnored(byte[] input) {
        NOTES.run(input);
    }

    private static FuzzTarget notes() {
        BitSet bits = BitSet.valueOf(new byte[] {5});
        RolloutNote healthy =
                new RolloutNote(Step.HEALTHY, Reason.NONE, List.of("job"), List.of(), bits, true).withJobs(bits, true);
        Reason failure = new Reason("job failed", "exit code 1");
        RolloutNote failed = RolloutNote.failed(failure, List.of("job"), true);
        var host = new HostProgress(new Origin("a", 1), 0, true, HostPhase.FAILED, failure, Role.USER);
        Attributes by = Attributes.NONE.withAuthor(new Attributes.Author("ci", true));
        byte[] end = RolloutEnd.of(Explanation.ofPromotion(by), List.of(host), bits, bits, Map.of("a", List.of("job")))
                .withCoverage(List.of(Coverage.TESTED, Coverage.UNUSED))
                .encode();
        return new FuzzTarget(12)
                .binary(
                        "notes",
                        RolloutFuzzTest::runNotes,
                        RolloutNote.encode(new TreeMap<>(Map.of(ID, healthy))),
                        RolloutNote.encode(new TreeMap<>(Map.of(ID, failed, "r0", healthy))))
                .binary("completion", step(RolloutKeys.end(ID, RolloutEnd.Cause.COMPLETED)), end)
                .binary("failure", step(RolloutKeys.end(ID, RolloutEnd.Cause.FAILED)), end)
                .binary("stage", step(RolloutKeys.stage(ID, 1)), bits.toByteArray())
                .binary("takeover", step(RolloutKeys.takeover(ID)), new byte[] {1})
                .binary("wave", step(SystemKeys.of(RolloutKeys.waves(ID) + "0-a")), new byte[] {1, 1, 2, 1, 5})
                .binary("substitute", step(SystemKeys.of(RolloutKeys.substitutes(ID) + "0-1")), new byte[] {1, 0});
    }

    private static RolloutCluster cluster() {
        RolloutCluster cluster = new RolloutCluster("a", "b");
        for (Host each : cluster.hosts) {
            each.limits = new Limits(10_000, 10 << 20, 1 << 20);
            each.isReading = true;
            each.gates.add(Gate.command("job", Verdict.PASSING, "", List.of("k", "new")));
        }
        cluster.hosts.getFirst().write(Draft.put("k", new byte[] {1}), Draft.put("same", new byte[] {1}));
        return cluster;
    }

    private static RolloutCluster started(RolloutRequest request) {
        RolloutCluster cluster = cluster();
        Host starter = cluster.hosts.getFirst();
        starter.submit(starter.engine().start(ID, request));
        return cluster;
    }

    private static byte[] plan(RolloutRequest request) {
        return started(request).hosts.getFirst().replica.map().find(PLAN).value();
    }

    private static boolean runPlan(byte[] value) {
        try {
            RolloutDefinition.decode(value).encode();
        } catch (InvalidStateException refused) {
            return false;
        }
        return run(cluster(), PLAN, value);
    }

    private static boolean runNotes(byte[] value) {
        try {
            RolloutNote.encode(RolloutNote.decode(value));
        } catch (InvalidStateException refused) {
            return false;
        }
        return run(started(DEPLOYMENT), RolloutKeys.reports("a"), value);
    }

    /// Any value is a valid step.
    private static FuzzTarget.Check step(String key) {
        return value -> run(started(DEPLOYMENT), key, value);
    }

    /// Returns false if the value is too large for a record.
    private static boolean run(RolloutCluster cluster, String key, byte[] value) {
        Host writer = cluster.hosts.getFirst();
        Host other = cluster.hosts.getLast();
        if (!submit(writer, writer.replica.prepare(List.of(Draft.put(key, value)), Attributes.NONE))) {
            return false;
        }
        other.receive(writer);
        list(other);
        cluster.run(1);
        submit(other, other.engine().approve(ID, Attributes.NONE));
        other.restart();
        cluster.run(1);
        list(other);
        submit(other, other.engine().promote(ID, Attributes.NONE));
        submit(other, other.engine().abort(ID, Attributes.NONE));
        submit(other, other.engine().undo(ID, Attributes.NONE));
        other.engine().preview(PLAIN);
        other.write(Draft.put("k", new byte[] {3}));
        cluster.run(1);
        list(writer);
        assertThat(cluster.values("k")).as("a plain write still wins").containsOnly("\3");
        return true;
    }

    private static boolean submit(Host host, Preparation preparation) {
        if (preparation instanceof Preparation.Ready) {
            host.submit(preparation);
        }
        return preparation instanceof Preparation.Ready;
    }

    private static void list(Host host) {
        for (RolloutReport each : RolloutViews.list(host.replica)) {
            RolloutMapper.toProtobuf(each, true);
            RolloutJson.withValues(each, HiddenValues.NONE);
        }
    }
}
