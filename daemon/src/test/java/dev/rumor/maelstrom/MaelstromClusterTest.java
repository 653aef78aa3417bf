package dev.rumor.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MaelstromClusterTest {

    @Test
    void initEchoAndGenerateSendNothingToPeers() {
        MaelstromCluster five = MaelstromCluster.of(5).init();
        five.names().forEach(each -> {
            five.request(each, "{'type':'echo','echo':1}");
            five.request(each, "{'type':'generate'}");
            five.request(each, "{'type':'topology','topology':{}}");
        });
        five.advance(Duration.ofMinutes(1));
        assertThat(five.gossip()).isEmpty();
    }

    @Test
    void aBroadcastReachesEachPeerWithOneMessage() {
        MaelstromCluster five = MaelstromCluster.of(5).init();
        five.request("n3", "{'type':'broadcast','message':17}");
        assertThat(five.gossip())
                .hasSize(4)
                .extracting(each -> each.get("src").asString())
                .containsOnly("n3");
        assertAllRead(five, "[17]");
    }

    @Test
    void allPeersReceiveTheSameRecords() {
        MaelstromCluster five = MaelstromCluster.of(5).init();
        five.request("n3", "{'type':'broadcast','message':17}");
        assertThat(five.gossip())
                .extracting(each -> each.findValue("runs"))
                .containsOnly(five.gossip().getFirst().findValue("runs"));
    }

    @Test
    void comparisonsAreSentTogetherWithRecords() {
        MaelstromCluster five = MaelstromCluster.of(5).init();
        for (int k = 0; k < 20; k++) {
            five.request("n" + (1 + k % 5), "{'type':'broadcast','message':" + k + "}");
            five.advance(Duration.ofMillis(100));
        }
        assertThat(five.gossip())
                .as("4 each")
                .hasSize(80)
                .allSatisfy(
                        message -> assertThat(message.get("body").get("parts").findValues("run"))
                                .hasSize(1));
        assertThat(five.gossip())
                .anySatisfy(
                        message -> assertThat(message.get("body").get("parts").findValues("digest"))
                                .hasSize(1));
    }

    @Test
    void lostMessagesAreRepaired() {
        MaelstromCluster three = MaelstromCluster.of(3).init();
        three.dropIf(message -> message.get("dest").asString().equals("n2"));
        IntStream.range(0, 5).forEach(k -> three.request("n1", "{'type':'add','element':" + k + "}"));
        assertThat(three.request("n2", "{'type':'read'}").get("value").asInt()).isZero();
        three.dropIf(message -> false);
        three.advance(Duration.ofSeconds(10));
        three.names()
                .forEach(each -> assertThat(
                                three.request(each, "{'type':'read'}").get("value"))
                        .as(each)
                        .hasSize(5));
    }

    @Test
    void aDeliveryBudgetIsKeptAndSavesMessages() {
        MaelstromCluster five = MaelstromCluster.of(5, Duration.ofMillis(600)).init();
        for (int k = 0; k < 100; k++) {
            five.request("n" + (1 + k % 5), "{'type':'broadcast','message':" + k + "}");
            five.advance(Duration.ofMillis(20));
        }
        five.advance(Duration.ofMillis(600));
        five.names()
                .forEach(
                        each -> assertThat(five.request(each, "{'type':'read'}").get("messages"))
                                .as(each)
                                .hasSize(100));
        assertThat(five.gossip()).as("4 each without a budget").hasSizeLessThan(150);
    }

    @Test
    void theHubSendsTheRecordsOfAllMembersInOnePart() {
        MaelstromCluster five = MaelstromCluster.of(5, Duration.ofMillis(600)).init();
        five.request("n2", "{'type':'broadcast','message':1}");
        five.request("n3", "{'type':'broadcast','message':2}");
        five.advance(Duration.ofMillis(600));
        assertThat(five.gossip())
                .filteredOn(message -> message.get("dest").asString().equals("n5"))
                .singleElement()
                .satisfies(message -> {
                    assertThat(message.findValues("forwarded")).hasSize(1);
                    assertThat(message.findValues("run")).hasSize(2);
                });
    }

    @Test
    void anOverloadedHubGivesUpItsRoleAndDoesNotTakeItBack() {
        MaelstromCluster five = MaelstromCluster.of(5, Duration.ofMillis(600)).init();
        five.reportDelay("n1", Duration.ofMillis(700));
        five.request("n3", "{'type':'broadcast','message':1}");
        five.advance(Duration.ofMillis(600));
        five.reportDelay("n1", Duration.ZERO);
        five.advance(Duration.ofMinutes(1));
        five.gossip().clear();

        five.request("n1", "{'type':'broadcast','message':2}");
        five.request("n4", "{'type':'broadcast','message':3}");

        assertThat(five.gossip())
                .extracting(each -> each.get("dest").asString())
                .containsExactly("n2", "n2");
        five.advance(Duration.ofMillis(600));
        assertThat(five.request("n5", "{'type':'read'}").get("messages")).hasSize(3);
    }

    @Test
    void aFormerHubStillCollectsTheRecordsThatItForwards() {
        MaelstromCluster five = MaelstromCluster.of(5, Duration.ofMillis(600)).init();
        five.reportDelay("n1", Duration.ofMillis(700));
        five.request("n3", "{'type':'broadcast','message':1}");
        five.request("n4", "{'type':'broadcast','message':2}");
        five.advance(Duration.ofMillis(600));
        assertThat(five.gossip())
                .filteredOn(message -> message.get("dest").asString().equals("n5"))
                .singleElement()
                .satisfies(message -> assertThat(message.findValues("run")).hasSize(2));
    }

    @Test
    void requestsForMissingRecordsBackOff() {
        MaelstromCluster two = MaelstromCluster.of(2).init();
        two.dropIf(message -> true);
        two.request("n1", "{'type':'broadcast','message':1}");
        two.dropIf(message -> false);
        two.request("n1", "{'type':'broadcast','message':2}");
        two.dropIf(message -> true);
        two.advance(Duration.ofSeconds(20));
        assertThat(two.gossip())
                .filteredOn(message -> message.findValue("fetch") != null)
                .as("after 0.2 s, 1.2 s, and then every 2 s")
                .hasSize(11);
    }

    @Test
    void invalidMessagesOfAPeerAreLoggedAndNotAnswered() {
        MaelstromCluster two = MaelstromCluster.of(2).init();
        for (String body : new String[] {
            "{}",
            "{\"type\":\"gossip\"}",
            "{\"type\":\"gossip\",\"parts\":[7]}",
            "{\"type\":\"gossip\",\"parts\":[{\"nonsense\":{}}]}",
            "{\"type\":\"gossip\",\"parts\":[],\"overloads\":\"many\"}",
            "{\"type\":\"echo\",\"echo\":1,\"msg_id\":1}"
        }) {
            assertThat(two.send("n1", MaelstromCluster.line("n2", "n1", body))).isNull();
        }
        assertThat(two.log()).hasSize(6);
        assertThat(two.gossip()).isEmpty();
    }

    private static void assertAllRead(MaelstromCluster cluster, String messages) {
        cluster.names()
                .forEach(each -> assertThat(
                                cluster.request(each, "{'type':'read'}").get("messages"))
                        .as(each)
                        .hasToString(messages));
    }
}
