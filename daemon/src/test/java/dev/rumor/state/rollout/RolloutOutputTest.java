package dev.rumor.state.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.RolloutReport;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.requests.RolloutViews;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.rollout.RolloutCluster.Host;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.time.Duration;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The output of a gate can quote any key, so only a client that may get all keys sees it.
class RolloutOutputTest {

    private static final String SECRET = "hunter2";
    private static final String SUMMARY = "the check 'db' failed";

    /// Release 0.7 has encoded these two. The check `db` of the member `b` has failed, and its output is the secret.
    private static final byte[] REPORT_OF_0_7 = HexFormat.of()
            .parseHex("02010172021e74686520636865636b2027646227206661696c65643a2068756e7465723200010e74686520636865636b"
                    + "20276462270001");

    private static final byte[] END_OF_0_7 = HexFormat.of()
            .parseHex("21623a2074686520636865636b2027646227206661696c65643a2068756e746572320103010162"
                    + "1e74686520636865636b2027646227206661696c65643a2068756e746572320100000000");

    private final RolloutCluster cluster = new RolloutCluster("a", "b");
    private final Host starter = cluster.hosts.getFirst();
    private final Host canary = cluster.hosts.getLast();

    private void start() {
        List<Draft> changes = List.of(Draft.put("k", new byte[1]));
        RolloutRequest request = new RolloutRequest(changes, List.of("tag:b"), Duration.ofHours(1), 0, Attributes.NONE);
        starter.submit(starter.engine().start("r", request));
        cluster.run(2);
    }

    private RolloutReport report(String rule) {
        Rights rights = new Rights("client", Rights.parseRules(List.of(rule.split(" "))));
        return RolloutViews.list(starter.replica, rights).getFirst();
    }

    private void assertHidesOutput(String summary) {
        RolloutReport limited = report("get k");
        RolloutReport whole = report("get *");

        assertThat(Wrapping.message(limited).toByteString().toStringUtf8())
                .contains(summary)
                .doesNotContain(SECRET);
        assertThat(whole.hosts().getFirst().reason()).isEqualTo(summary + ": " + SECRET);
        assertThat(RolloutJson.withValues(whole, new HiddenValues(List.of("other")))
                        .toString())
                .contains(summary + ": " + HiddenValues.DETAILS)
                .doesNotContain(SECRET);
    }

    @Test
    void theNameOfAGateDoesNotMatter() {
        canary.gates.add(Gate.check("probe", Verdict.PASSING, "", "", Duration.ofSeconds(1)));
        start();
        canary.gates.set(0, Gate.check("probe", Verdict.FAILING, SECRET, "", Duration.ofSeconds(1)));
        cluster.run(5);

        assertThat(report("get *").reason()).isEqualTo("b: probe failed: " + SECRET);
        assertHidesOutput("probe failed");
    }

    @Test
    void aMemberOfRelease07CannotRevealTheOutput() {
        start();
        canary.write(Draft.put(RolloutKeys.reports("b"), REPORT_OF_0_7));
        starter.receive(canary);

        assertThat(report("get *").state()).isEqualTo(RolloutReport.State.RUNNING);
        assertHidesOutput(SUMMARY);
        Preparation.Rejected refusal = (Preparation.Rejected) starter.engine().promote("r", Attributes.NONE);
        assertThat(refusal.reason()).endsWith("b: " + SUMMARY);

        cluster.cut(canary);
        cluster.run(5);

        assertThat(report("get *").reason()).isEqualTo("b: " + SUMMARY + ": " + SECRET);
        assertHidesOutput(SUMMARY);
    }

    @Test
    void anEndThatRelease07HasStoredCannotRevealTheOutput() {
        start();
        starter.write(Draft.put(RolloutKeys.end("r", RolloutEnd.Cause.FAILED), END_OF_0_7));
        cluster.run(1);

        assertThat(report("get *").reason()).isEqualTo("b: " + SUMMARY + ": " + SECRET);
        assertHidesOutput(SUMMARY);
    }

    /// A member of release 0.7 ignores the rest, and finds the output by the words before it.
    @Test
    void newEntriesBeginWithTheBytesOfRelease07() throws InvalidStateException {
        Reason reason = new Reason(SUMMARY, SECRET);
        HostProgress host = new HostProgress(canary.origin, 0, true, HostPhase.FAILED, reason, Role.MEMBER);
        RolloutEnd end = RolloutEnd.of(
                Explanation.of(reason.ofMember("b")), List.of(host), new BitSet(), new BitSet(), Map.of());

        assertThat(RolloutNote.encode(RolloutNote.decode(REPORT_OF_0_7))).startsWith(REPORT_OF_0_7);
        assertThat(end.encode()).startsWith(END_OF_0_7);
    }
}
