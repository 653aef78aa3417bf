package dev.rumor.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.host.ProtocolNode;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// A node that gets little CPU time. The times are in milliseconds.
class InputDelaysTest {

    private static final long MILLISECOND = 1_000_000;
    private static final String PING = "{'type':'gossip','parts':[{'ping':{'number':1}}]}";
    private static final String BROADCAST = "{'type':'broadcast','msg_id':2,'message':1}";

    private final List<String> out = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final InputDelays delays = new InputDelays(new MaelstromHost(
            new MaelstromHost.Options(Optional.empty(), Duration.ZERO, Duration.ofSeconds(1), 3),
            1,
            settings -> new ProtocolNode(settings, new SplittableRandom(1)),
            out::add,
            log::add));

    InputDelaysTest() {
        receive("c0", "{'type':'init','msg_id':1,'node_id':'n1','node_ids':['n1','n2']}", 0, 0);
    }

    /// Returns the output.
    private String receive(String source, String body, long readAt, long now) {
        out.clear();
        String line = MaelstromCluster.line(source, "n1", body.replace('\'', '"'));
        delays.receive(line, readAt * MILLISECOND, now * MILLISECOND);
        return String.join("\n", out);
    }

    private void idleUntil(long time) {
        while (delays.nextTurn() <= time * MILLISECOND) {
            delays.idle(delays.nextTurn());
        }
    }

    @Test
    void oldGossipIsDroppedAndTheRequestBehindItIsAnswered() {
        assertThat(receive("n2", PING, 0, 900)).contains("pong");
        assertThat(receive("n2", PING, 0, 1_100)).isEmpty();
        assertThat(receive("c1", BROADCAST, 0, 1_100)).contains("broadcast_ok");
    }

    @Test
    void delaysInQuickSuccessionAreOneOverload() {
        assertThat(receive("n2", PING, 0, 400)).contains("pong").doesNotContain("overloads");
        assertThat(receive("n2", PING, 0, 600)).contains("\"overloads\":1");
        assertThat(receive("n2", PING, 100, 800)).contains("\"overloads\":1");
        idleUntil(6_000);
        assertThat(receive("n2", PING, 6_000, 6_600)).contains("\"overloads\":2");
        assertThat(log).hasSize(2).first().isEqualTo("overloaded: a message has waited up to 600 ms for this node");
    }

    @Test
    void aClientThatMaelstromMayHaveReplacedGetsNoReply() {
        assertThat(receive("c1", BROADCAST, 0, 3_900)).contains("broadcast_ok");
        assertThat(receive("c2", BROADCAST, 0, 4_100)).doesNotContain("c2");
        assertThat(log)
                .singleElement()
                .asString()
                .startsWith("no reply to 'broadcast' of c2: it has waited up to 4100");
    }

    @Test
    void aRequestCanHaveWaitedDuringAllOfAPause() {
        assertThat(receive("c1", BROADCAST, 8_000, 8_000)).isEmpty();
        assertThat(receive("c2", BROADCAST, 8_100, 8_100)).isEmpty();
        assertThat(receive("c3", BROADCAST, 8_300, 8_300)).contains("broadcast_ok");
    }

    @Test
    void onlyARequestThatStaysInTheQueueWaitsDuringTwoPauses() {
        delays.idle(3_000 * MILLISECOND);
        assertThat(receive("c1", BROADCAST, 3_000, 6_000)).isEmpty();
        assertThat(receive("c2", BROADCAST, 6_000, 6_000)).contains("broadcast_ok");
    }

    @Test
    void anIdleTimeIsNoPause() {
        idleUntil(60_000);
        assertThat(receive("c1", BROADCAST, 60_000, 60_000)).contains("broadcast_ok");
    }

    @Test
    void gossipFromAPauseIsHandled() {
        assertThat(receive("n2", PING, 8_000, 8_000)).contains("pong");
    }

    @Test
    void aLateReadOfBroadcastsIsAnsweredUnlessAnotherRequestOfItsClientFollows() {
        String read = "{'type':'read','msg_id':1}";
        receive("c0", "{'type':'topology','msg_id':1,'topology':{}}", 0, 0);
        assertThat(receive("c1", read, 12_000, 12_000)).isEmpty();
        assertThat(receive("c1", BROADCAST, 12_000, 12_000)).isEmpty();
        assertThat(receive("c2", read, 12_000, 12_000)).isEmpty();
        idleUntil(12_500);
        assertThat(out)
                .filteredOn(line -> line.contains("read_ok"))
                .singleElement()
                .asString()
                .contains("c2");
    }

    @Test
    void aLateReplyOfTheOwnerOfALogIsNotForwarded() {
        String send = "{'type':'send','msg_id':2,'key':'a','msg':1}";
        assertThat(receive("c1", send, 0, 0)).contains("\"dest\":\"n2\"");
        receive("c2", send, 0, 0);
        idleUntil(3_900);
        assertThat(receive("n2", "{'type':'send_ok','in_reply_to':1,'offset':0}", 3_900, 3_900))
                .contains("send_ok");
        assertThat(receive("n2", "{'type':'send_ok','in_reply_to':2,'offset':1}", 3_900, 4_100))
                .isEmpty();
    }

    @Test
    void theEndOfTheInputFollowsAFullQueue() throws InterruptedException {
        CompletableFuture<Thread> reader = new CompletableFuture<>();
        byte[] text = "line\n".repeat(LineQueue.MAX_QUEUED_LINES).getBytes(StandardCharsets.UTF_8);
        LineQueue lines = new LineQueue(
                new ByteArrayInputStream(text) {
                    @Override
                    public int read(byte[] to) {
                        reader.complete(Thread.currentThread());
                        return read(to, 0, to.length);
                    }
                },
                log::add);
        reader.join().join();
        int count = 0;
        while (lines.poll(0, TimeUnit.SECONDS) != null) {
            count++;
        }
        assertThat(count).isEqualTo(LineQueue.MAX_QUEUED_LINES);
        assertThat(lines.hasEnded()).isTrue();
    }
}
