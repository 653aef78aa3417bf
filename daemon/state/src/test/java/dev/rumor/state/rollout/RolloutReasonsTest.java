package dev.rumor.state.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.rollout.JobRestarts.Progress;
import dev.rumor.state.rollout.RolloutNote.Step;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The facts in notes and ends have fields. Those of release 0.7 have only sentences.
class RolloutReasonsTest {

    private static byte[] encode(RolloutNote note) {
        return RolloutNote.encode(new TreeMap<>(Map.of("r", note)));
    }

    private static RolloutNote copy(RolloutNote note) throws InvalidStateException {
        return RolloutNote.decode(encode(note)).get("r");
    }

    private static RolloutEnd copy(Explanation explanation, HostProgress... hosts) {
        return RolloutEnd.decode(RolloutEnd.of(explanation, List.of(hosts), new BitSet(), new BitSet(), Map.of())
                .encode());
    }

    private static RolloutNote noteOfRelease07(Step step, String text) throws InvalidStateException {
        Encoder note = Encoder.begin(Format.TAGGED)
                .number(1)
                .text("r")
                .number(step.ordinal())
                .text(text);
        return RolloutNote.decode(
                        note.number(0).number(0).bytes(new byte[0]).number(0).toBytes())
                .get("r");
    }

    private static Explanation endOfRelease07(String text) {
        return RolloutEnd.decode(
                        new Encoder().text(text).bytes(new byte[0]).number(0).toBytes())
                .explanation();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        in other words          | secret
        the job 'a' failed: b'  | the job 'c' failed: secret
        \uD83D\uDE00 failed     | \uD83D\uDE00
        """)
    void the_wording_does_not_decide_where_the_output_begins(String summary, String output)
            throws InvalidStateException {
        Reason reason = new Reason(summary, output);
        HostProgress host = new HostProgress(new Origin("b", 1), 0, true, HostPhase.FAILED, reason, Role.USER);

        assertThat(copy(RolloutNote.failed(reason, List.of("gate"), true)).reason())
                .isEqualTo(reason);
        assertThat(copy(Explanation.of(reason)).explanation().reason()).isEqualTo(reason);
        assertThat(copy(Explanation.NONE, host).failures()).containsExactly(Map.entry("b", reason));
    }

    @Test
    void a_long_reason_loses_its_end_and_keeps_the_output_apart() throws InvalidStateException {
        for (int length = 290; length < 305; length++) {
            RolloutNote note = RolloutNote.failed(new Reason("s".repeat(length), "o".repeat(20)), List.of(), true);

            assertThat(copy(note)).isEqualTo(note);
            assertThat(note.reason().summary()).isEqualTo("s".repeat(Math.min(length, 300)));
            assertThat(note.reason().output()).isEqualTo("o".repeat(Math.max(0, 298 - length)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        the check 'db' failed: secret               | the check 'db' failed | secret
        the job 'a' failed: the job 'b' failed: x   | the job 'a' failed    | the job 'b' failed: x
        the command 'a' failed                      | the command 'a' failed | ""
        """)
    void the_decoder_divides_a_sentence_of_release_0_7(String text, String summary, String output)
            throws InvalidStateException {
        Reason reason = new Reason(summary, output);

        assertThat(noteOfRelease07(Step.GATE_FAILED, text).reason()).isEqualTo(reason);
        assertThat(endOfRelease07("b: " + text).reason()).isEqualTo(reason.ofMember("b"));
    }

    @ParameterizedTest
    @CsvSource({"WAITING, waiting for its turn", "RESTARTING, restarting", "RESTARTED, has restarted", "NONE, ''"})
    void both_releases_read_the_progress_of_a_restart(Progress progress, String text) throws InvalidStateException {
        RolloutNote note = RolloutNote.of(Step.SOAKING, "").withRestart(progress);
        Decoder start = Decoder.begin(encode(note));
        start.number();
        start.text();
        start.number();

        assertThat(start.text()).isEqualTo(text);
        assertThat(copy(note)).isEqualTo(note);
        assertThat(noteOfRelease07(Step.SOAKING, text)).isEqualTo(note);
        assertThat(noteOfRelease07(Step.WITHDRAWN, text).restart()).isEqualTo(Progress.NONE);
    }

    @Test
    void an_end_keeps_the_client_that_has_promoted_the_rollout() {
        for (Attributes by : List.of(Attributes.NONE, by("ada", true), by("ada", false))) {
            Explanation promotion = Explanation.ofPromotion(by);

            assertThat(copy(promotion).explanation()).isEqualTo(promotion);
            assertThat(endOfRelease07(promotion.reason().text())).isEqualTo(promotion);
        }
        Explanation misleading = Explanation.ofPromotion(by("ada (unverified)", true));
        assertThat(copy(misleading).explanation()).isEqualTo(misleading);
        assertThat(endOfRelease07("").promotion()).isEmpty();
    }

    private static Attributes by(String name, boolean isVerified) {
        return Attributes.NONE.withAuthor(new Attributes.Author(name, isVerified));
    }

    @Test
    void an_end_keeps_that_a_read_was_missing() {
        Explanation missed = new Explanation(Reason.of("in other words"), Optional.empty(), true);
        String start = "the deadline has passed while waiting for ";

        assertThat(copy(missed).explanation()).isEqualTo(missed);
        assertThat(endOfRelease07(start + "a read of k on a").hasMissedRead()).isTrue();
        assertThat(endOfRelease07(start + "a report from a").hasMissedRead()).isFalse();
    }
}
