package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// With security, one peer has closed the log of a former member. That is too few for this node to close it too.
class SecuredClosedLogsTest extends BothVersions {

    private static final long LINK = 1;

    private final TestHost node = secured("node");
    private final TestHost peer = secured("peer");
    private final TestHost former = secured("former");
    private final TestHost stopped = secured("stopped");
    private final TestHost other = secured("other");

    private Run run;
    private Removal removal;

    SecuredClosedLogsTest(ClusterVersion version) {
        super(version);
    }

    private TestHost secured(String name) {
        return TestHost.secured(settings(name), new TestSignatures(name, false));
    }

    /// Only this node gets the record of the former member.
    @BeforeEach
    void writeAndLeave() {
        List<TestHost> peers = List.of(peer, former, stopped, other);
        peers.forEach(each -> TestHost.connect(LINK + peers.indexOf(each), each, node));
        TestHost.pass(Duration.ofSeconds(5), node, peer, former, stopped, other);
        former.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ONE, TestHost.WALL_MILLIS));
        run = former.runs(former.origin()).getFirst();
        TestHost.settle(node);
        Removal unsigned = new Removal(former.origin(), Removal.Reason.LEFT, 1, 0, former.signatures.sign(""));
        removal = unsigned.withProof(former.signatures.sign(unsigned.statement("test")));
        List.of(2L, 3L, 4L).forEach(node::disconnect);
        receiveRemoval(0);
        assertThat(node.runs(run.origin())).containsExactly(run);
        node.effects.clear();
    }

    private void receiveRemoval(long storedUpTo) {
        node.handle(new Event.Received(LINK, new Message.Entries(List.of(removal.withStoredUpTo(storedUpTo)), false)));
        TestHost.pass(Duration.ofSeconds(1), node);
    }

    @Test
    void a_node_fetches_the_records_up_to_the_end_that_the_peer_states() {
        long end = run.end().number() + 5;

        receiveRemoval(end);

        assertThat(node.sent(Message.Fetch.class))
                .flatMap(Message.Fetch::missing)
                .contains(new Message.Missing(run.origin(), run.end(), end));
    }

    @Test
    void a_closed_log_does_not_show_that_the_peer_has_its_records() {
        receiveRemoval(run.end().number());

        node.handle(new Event.Received(LINK, new Message.Vector(List.of(), true, true, true)));

        assertThat(node.sent(Message.Vector.class).getLast().stored())
                .filteredOn(each -> each.origin().equals(run.origin()))
                .extracting(Message.Stored::skippedByAny)
                .containsExactly(run.end().number());
    }
}
