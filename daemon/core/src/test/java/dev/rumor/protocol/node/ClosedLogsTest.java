package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The log of a removed member, in a cluster whose records never reach the limits for size and age.
class ClosedLogsTest extends BothVersions {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration LONG = Duration.ofMinutes(25);
    private static final Origin FORMER = new Origin("job", 1);
    private static final Run RUN = TestHost.run(FORMER, Position.START, 1, 1, 10);

    private final TestHost one = started("a");
    private final TestHost other = started("b");

    ClosedLogsTest(ClusterVersion version) {
        super(version);
    }

    @BeforeEach
    void connect() {
        TestHost.connect(1, one, other);
        TestHost.pass(MINUTE, one, other);
    }

    private static List<Entry> laterRemovals(int count) {
        return IntStream.range(0, count)
                .<Entry>mapToObj(tag -> new Removal(new Origin("x", tag), Removal.Reason.LEFT, 2 + tag, 0))
                .toList();
    }

    private void receive(Message message, Duration time) {
        one.handle(new Event.Received(1, message));
        other.handle(new Event.Received(1, message));
        TestHost.pass(time, one, other);
    }

    private void writeAndLeave() {
        receive(new Message.Entries(List.of(new Removal(FORMER, Removal.Reason.LEFT, 1, 0)), false), MINUTE);
        receive(new Message.Runs(new Message.Delivery(false, false), List.of(RUN)), MINUTE);
    }

    private void removeOthers(int count, Duration time) {
        receive(new Message.Entries(laterRemovals(count), false), time);
    }

    private void assertDeliveredAndForgottenOnce() {
        for (TestHost host : List.of(one, other)) {
            assertThat(host.effects(Effect.Forget.class)).containsExactly(new Effect.Forget(FORMER));
            assertThat(host.effects(Effect.Deliver.class)).containsOnlyOnce(new Effect.Deliver(FORMER, 0, 1));
            assertThat(host.effects(Effect.Skip.class)).isEmpty();
            assertThat(host.node.status().logs()).noneMatch(log -> log.origin().equals(FORMER));
        }
    }

    @Test
    void a_log_is_trimmed_before_its_removal_leaves_the_list() {
        Run.Draft draft = new Run.Draft(List.of(new byte[1]));
        one.handle(new Event.BroadcastRequested(1, draft, Quorum.ONE, TestHost.WALL_MILLIS));
        writeAndLeave();
        removeOthers(8_999, MINUTE);
        assertThat(one.runs(FORMER)).hasSize(1);
        removeOthers(9_000, MINUTE);
        assertThat(one.runs(FORMER)).isEmpty();
        assertThat(one.effects(Effect.Forget.class)).isEmpty();
        removeOthers(Removal.MAX_KEPT, MINUTE);
        assertDeliveredAndForgottenOnce();
        assertThat(other.runs(one.origin())).hasSize(1);
    }

    @Test
    void closing_a_log_causes_no_receipt() {
        writeAndLeave();
        int before = one.sent(Message.Receipts.class).size()
                + other.sent(Message.Receipts.class).size();
        Removal closing = new Removal(FORMER, Removal.Reason.LEFT, 1, RUN.end().number());
        receive(new Message.Entries(List.of(closing), false), MINUTE);
        assertThat(one.sent(Message.Receipts.class).size()
                        + other.sent(Message.Receipts.class).size())
                .isEqualTo(before);
    }

    @Test
    void a_log_that_has_outlived_its_removal_remains_as_a_gap_and_is_then_forgotten() {
        writeAndLeave();
        removeOthers(Removal.MAX_KEPT, MINUTE.multipliedBy(5));
        assertThat(one.runs(FORMER)).isEmpty();
        assertThat(one.effects(Effect.Forget.class)).isEmpty();
        TestHost.pass(LONG, one, other);
        assertDeliveredAndForgottenOnce();
    }

    @Test
    void records_remain_until_all_members_have_stored_them() {
        other.isDiskBlocked = true;
        writeAndLeave();
        removeOthers(9_000, MINUTE);
        removeOthers(Removal.MAX_KEPT, LONG);
        assertThat(one.runs(FORMER)).hasSize(1);
        other.isDiskBlocked = false;
        TestHost.pass(LONG, one, other);
        assertDeliveredAndForgottenOnce();
    }

    @Test
    void a_restarted_node_forgets_an_empty_log_without_a_removal() {
        TestHost host = new TestHost(settings("c"));
        Event.StoredLog log = new Event.StoredLog(FORMER, RUN.end(), List.of(), List.of(), List.of());
        host.start(new Event.Started(
                Optional.empty(), 1, List.of(log), 0, laterRemovals(Removal.MAX_KEPT), TestHost.WALL_MILLIS));
        TestHost.pass(LONG, host);
        assertThat(host.effects(Effect.Forget.class)).containsExactly(new Effect.Forget(FORMER));
    }
}
