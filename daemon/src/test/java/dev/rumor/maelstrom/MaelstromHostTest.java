package dev.rumor.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.StringNode;

class MaelstromHostTest {

    private final MaelstromCluster single = MaelstromCluster.of(1).init();

    @Test
    void initIsAnswered() {
        assertThat(MaelstromCluster.of(1).init("n1")).hasToString("{\"type\":\"init_ok\",\"in_reply_to\":1}");
    }

    @Test
    void echoReturnsTheValueUnchanged() {
        for (String value : List.of("'hello'", "7", "null", "{'b':[1,2.50],'a':{}}", "'\\ud83d\\ude42 \\\\'")) {
            JsonNode reply = single.request("n1", "{'type':'echo','echo':" + value + "}");
            assertThat(reply.get("type").asString()).isEqualTo("echo_ok");
            assertThat(reply.get("echo")).hasToString(value.replace('\'', '"').replace("\\ud83d\\ude42", "🙂"));
            assertThat(reply).hasSize(3);
        }
    }

    @Test
    void idsAreUniqueAcrossNodesAndRestarts() {
        Set<String> ids = new HashSet<>();
        for (int start = 1; start <= 2; start++) {
            MaelstromCluster two = MaelstromCluster.restarted(2, start).init();
            for (int k = 0; k < 100; k++) {
                ids.add(id(two, "n1"));
                ids.add(id(two, "n2"));
            }
        }
        assertThat(ids).hasSize(400).allMatch(each -> each.matches("n[12]~[0-9a-z]{6}/[0-9]+"));
    }

    private static String id(MaelstromCluster cluster, String name) {
        JsonNode reply = cluster.request(name, "{'type':'generate'}");
        assertThat(reply).hasSize(3);
        return reply.get("id").asString();
    }

    // --- broadcast

    @Test
    void aReadAfterATopologyReturnsMessages() {
        assertThat(single.request("n1", "{'type':'topology','topology':{'n1':[]}}"))
                .hasSize(2);
        assertThat(single.request("n1", "{'type':'read'}"))
                .hasToString("{\"type\":\"read_ok\",\"in_reply_to\":3,\"messages\":[]}");
    }

    @Test
    void aBroadcastValueIsReadImmediatelyAndOnce() {
        for (String value : List.of("1", "2", "1", "-9007199254740993", "123456789012345678901234567890")) {
            assertThat(single.request("n1", "{'type':'broadcast','message':" + value + "}"))
                    .hasSize(2)
                    .contains(new StringNode("broadcast_ok"));
        }
        assertThat(single.request("n1", "{'type':'read'}").get("messages"))
                .hasToString("[1,2,-9007199254740993,123456789012345678901234567890]");
    }

    @Test
    void anyJsonValueCanBeBroadcastAndEqualValuesAreMerged() {
        for (String value : List.of("'é'", "'\\u00e9'", "null", "{'b':1,'a':[true]}", "{'a':[true],'b':1}", "1.10")) {
            single.request("n1", "{'type':'broadcast','message':" + value + "}");
        }
        assertThat(raw("n1", "{\"type\":\"read\",\"msg_id\":1}"))
                .contains("\"messages\":[\"é\",null,{\"a\":[true],\"b\":1},1.10]");
    }

    private String raw(String name, String body) {
        return single.send(name, MaelstromCluster.line("c1", name, body)).toString();
    }

    // --- sets and counters

    @Test
    void anElementIsAddedToTheSet() {
        single.request("n1", "{'type':'add','element':1}");
        single.request("n1", "{'type':'add','element':'1'}");
        single.request("n1", "{'type':'add','element':1}");
        assertThat(single.request("n1", "{'type':'read'}"))
                .hasToString("{\"type\":\"read_ok\",\"in_reply_to\":5,\"value\":[1,\"1\"]}");
    }

    @Test
    void aDeltaIsAddedToACounterOfAnySize() {
        for (String delta : List.of("9223372036854775807", "9223372036854775807", "-5", "0")) {
            assertThat(single.request("n1", "{'type':'add','delta':" + delta + "}"))
                    .hasSize(2);
        }
        assertThat(single.request("n1", "{'type':'read'}").get("value")).hasToString("18446744073709551609");
    }

    @Test
    void aGCounterRejectsNegativeDeltas() {
        MaelstromCluster counter = MaelstromCluster.of(1, Workload.G_COUNTER).init();
        assertThat(counter.request("n1", "{'type':'add','delta':3}").get("type").asString())
                .isEqualTo("add_ok");
        assertRefused(counter.request("n1", "{'type':'add','delta':-1}"), 12, "must not be negative: -1");
        assertThat(counter.request("n1", "{'type':'read'}").get("value")).hasToString("3");
    }

    // --- transactions

    @Test
    void aTransactionReadsCurrentValuesAndItsOwnWrites() {
        assertThat(transact(single, "n1", "[['r',1,null],['w',1,6],['r',1,null],['w',1,7],['w','1',[8]]]"))
                .isEqualTo("[['r',1,null],['w',1,6],['r',1,6],['w',1,7],['w','1',[8]]]");
        assertThat(transact(single, "n1", "[['r',1,null],['r','1',null],['r',2,null]]"))
                .isEqualTo("[['r',1,7],['r','1',[8]],['r',2,null]]");
        assertThat(transact(single, "n1", "[]")).isEqualTo("[]");
    }

    private static String transact(MaelstromCluster cluster, String name, String operations) {
        JsonNode reply = cluster.request(name, "{'type':'txn','txn':" + operations + "}");
        assertThat(reply.get("type").asString()).isEqualTo("txn_ok");
        assertThat(reply).hasSize(3);
        return reply.get("txn").toString().replace('"', '\'');
    }

    @Test
    void theLastWriteOfARegisterWinsOnAllNodes() {
        MaelstromCluster three = MaelstromCluster.of(3).init();
        three.dropIf(message -> true);
        transact(three, "n2", "[['w',1,1],['w',2,1]]");
        three.advance(Duration.ofMillis(1));
        transact(three, "n1", "[['w',1,2]]");
        three.dropIf(message -> false);
        three.advance(Duration.ofSeconds(10));
        three.names()
                .forEach(each -> assertThat(transact(three, each, "[['r',1,null],['r',2,null]]"))
                        .as(each)
                        .isEqualTo("[['r',1,2],['r',2,1]]"));
    }

    @Test
    void aTransactionReachesEachPeerAsOneRecord() {
        MaelstromCluster three = MaelstromCluster.of(3).init();
        transact(three, "n1", "[['r',1,null]]");
        assertThat(three.gossip()).isEmpty();
        transact(three, "n1", "[['w',2,7],['w',1,6]]");
        assertThat(three.gossip())
                .hasSize(2)
                .allSatisfy(message -> assertThat(message.findValue("records"))
                        .singleElement()
                        .extracting(JsonNode::asString)
                        .asString()
                        .startsWith("{\"write\":{\"1\":6,\"2\":7},\"timestamp\":"));
    }

    @Test
    void invalidTransactionsHaveNoEffect() {
        String write = "{'type':'txn','txn':[['w',1,6],";
        assertRefused(single.request("n1", write + "['append',1,7]]}"), 10, "the operation 'append' is not supported");
        assertRefused(single.request("n1", write + "['w',1]]}"), 12, "must be an array of 3 values");
        assertRefused(single.request("n1", write + "7]}"), 12, "must be an array of 3 values");
        assertRefused(single.request("n1", write + "[1,1,1]]}"), 12, "must be a string");
        assertRefused(single.request("n1", write + "['w','" + "x".repeat(600) + "',1]]}"), 12, "the limit is 512");
        assertThat(transact(single, "n1", "[['r',1,null]]")).isEqualTo("[['r',1,null]]");
    }

    // --- logs

    @Test
    void messagesHaveTheSameOffsetsOnAllNodes() {
        MaelstromCluster two = MaelstromCluster.of(2).init();
        for (int k = 0; k < 4; k++) {
            for (String log : List.of("a", "b")) {
                assertThat(two.request("n" + (1 + k % 2), "{'type':'send','key':'" + log + "','msg':'m" + k + "'}"))
                        .hasSize(3)
                        .contains(new IntNode(k));
            }
        }
        for (String each : two.names()) {
            assertThat(two.request(each, "{'type':'poll','offsets':{'a':2,'b':3,'c':0}}")
                            .get("msgs"))
                    .hasToString("{\"a\":[[2,\"m2\"],[3,\"m3\"]],\"b\":[[3,\"m3\"]]}");
        }
    }

    @Test
    void offsetsAreCommittedForAllNodes() {
        MaelstromCluster two = MaelstromCluster.of(2).init();
        assertThat(two.request("n1", "{'type':'commit_offsets','offsets':{'a':2,'b':3}}"))
                .hasSize(2);
        JsonNode reply = two.request("n2", "{'type':'list_committed_offsets','keys':['b','c']}");
        assertThat(reply).hasSize(3);
        assertThat(reply.get("offsets")).hasToString("{\"b\":3}");
    }

    // --- inferring the workload

    @Test
    void aReadBeforeTheFirstWriteReturnsTheEmptyValue() {
        assertThat(MaelstromCluster.of(1, Workload.G_SET).init().request("n1", "{'type':'read'}"))
                .hasToString("{\"type\":\"read_ok\",\"in_reply_to\":2,\"value\":[]}");
        for (Workload counter : List.of(Workload.G_COUNTER, Workload.PN_COUNTER)) {
            assertThat(MaelstromCluster.of(1, counter).init().request("n1", "{'type':'read'}"))
                    .hasToString("{\"type\":\"read_ok\",\"in_reply_to\":2,\"value\":0}");
        }
        assertThat(single.request("n1", "{'type':'read'}").get("value"))
                .as("of an unknown workload")
                .hasToString("0");
    }

    @Test
    void theWorkloadIsFoundInTheCommandLineOfMaelstrom() {
        String start = "-Djava.awt.headless=true -jar /opt/maelstrom/lib/maelstrom.jar test";
        assertThat(requested(start + " -w g-set --bin ./rumor -- maelstrom")).contains(Workload.G_SET);
        assertThat(requested(start + " --rate 5 --workload pn-counter")).contains(Workload.PN_COUNTER);
        assertThat(requested(start + " -w lin-kv")).isEmpty();
        assertThat(requested(start + " -- maelstrom --workload g-set")).isEmpty();
        assertThat(requested("-w")).isEmpty();
    }

    private static Optional<Workload> requested(String commandLine) {
        return Workload.requestedBy(commandLine.split(" "));
    }

    @Test
    void aReadOfLinKvIsNotSupported() {
        assertRefused(
                single.request("n1", "{'type':'read','key':1}"), 10, "'read' with a key (lin-kv) is not supported");
    }

    @Test
    void theWorkloadIsInferredFromRecordsOfPeers() {
        MaelstromCluster two = MaelstromCluster.of(2).init();
        two.request("n1", "{'type':'add','element':5}");
        two.advance(Duration.ofSeconds(3));
        assertThat(two.request("n2", "{'type':'read'}").get("value")).hasToString("[5]");
    }

    @Test
    void aReadFailsIfThereAreRecordsOfTwoWorkloads() {
        single.request("n1", "{'type':'add','element':5}");
        single.request("n1", "{'type':'broadcast','message':5}");
        assertRefused(single.request("n1", "{'type':'read'}"), 11, "this node has records of broadcast and g-set");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type':'broadcast','message':1}",
                "{'type':'add','delta':1}",
                "{'type':'txn','txn':[]}",
                "{'type':'poll'}"
            })
    void aConfiguredWorkloadRejectsTheOthers(String other) {
        assertRefused(
                MaelstromCluster.of(1, Workload.G_SET).init().request("n1", other),
                10,
                "this node was started for g-set");
    }

    @Test
    void someWorkloadsHaveNoRead() {
        for (Workload workload : List.of(Workload.ECHO, Workload.TXN_RW_REGISTER)) {
            assertRefused(
                    MaelstromCluster.of(1, workload).init().request("n1", "{'type':'read'}"),
                    10,
                    "the workload " + workload + " has no 'read'");
        }
    }

    // --- errors

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type':'echo'}",
                "{'type':'topology'}",
                "{'type':'broadcast'}",
                "{'type':'add'}",
                "{'type':'txn'}",
                "{'type':'send','key':1,'msg':1}",
                "{'type':'poll','offsets':[]}",
                "{'type':'add','element':1,'delta':1}",
                "{'type':'add','delta':1.0}",
                "{'type':'add','delta':'1'}",
                "{'type':'add','delta':null}",
                "{'type':7}",
                "{}"
            })
    void aMalformedBodyReturnsError12(String body) {
        assertRefused(single.request("n1", body), 12, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonsense", "write", "error", "init_ok", "gossip"})
    void anUnknownRequestReturnsError10(String type) {
        assertRefused(single.request("n1", "{'type':'" + type + "'}"), 10, "'" + type + "' is not supported");
    }

    @Test
    void aRequestBeforeInitAndASecondInitFail() {
        MaelstromCluster uninitialized = MaelstromCluster.of(1);
        assertRefused(uninitialized.request("n1", "{'type':'echo','echo':1}"), 11, "has not received 'init' yet");
        uninitialized.init();
        assertRefused(uninitialized.init("n1"), 22, "already initialized as n1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type':'init'}",
                "{'type':'init','node_id':1,'node_ids':['n1']}",
                "{'type':'init','node_id':'n1','node_ids':'n1'}",
                "{'type':'init','node_id':'n1','node_ids':[1]}",
                "{'type':'init','node_id':'n1','node_ids':['n2']}",
                "{'type':'init','node_id':'n 1','node_ids':['n 1']}",
                "{'type':'init','node_id':'n1','node_ids':['n1','n 2']}"
            })
    void aMalformedInitFailsAndCanBeRepeated(String init) {
        MaelstromCluster uninitialized = MaelstromCluster.of(1);
        assertRefused(uninitialized.request("n1", init), 12, "");
        assertThat(uninitialized.init("n1").get("type").asString()).isEqualTo("init_ok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nonsense",
                "[]",
                "{\"src\":\"c1\"",
                "{\"src\":\"c1\",\"dest\":\"n1\"}",
                "{\"src\":1,\"dest\":\"n1\",\"body\":{\"type\":\"echo\",\"echo\":1}}",
                "{\"dest\":\"n1\",\"body\":{\"type\":\"echo\",\"echo\":1}}",
                "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":7}",
                "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"echo\",\"echo\":1}} {}",
                "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"error\",\"in_reply_to\":1,\"code\":0}}"
            })
    void aLineWithoutAValidSenderIsLoggedAndIgnored(String line) {
        assertThat(single.send("n1", line)).isNull();
        assertThat(single.log()).hasSize(1);
        assertThat(single.request("n1", "{'type':'echo','echo':1}")).isNotNull();
    }

    @Test
    void aDeeplyNestedLineIsIgnored() {
        assertThat(single.send("n1", "[".repeat(1_000_000))).isNull();
        assertThat(single.log()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'one'", "1.5", "true", "null"})
    void anInvalidMessageIdReturnsError12WithoutInReplyTo(String number) {
        JsonNode reply = single.send(
                "n1",
                MaelstromCluster.line("c1", "n1", "{'type':'echo','echo':1,'msg_id':" + number + "}")
                        .replace('\'', '"'));
        assertThat(reply.get("code").asInt()).isEqualTo(12);
        assertThat(reply.has("in_reply_to")).isFalse();
    }

    @Test
    void aTooLargeOperationReturnsError12() {
        String large = "'" + "x".repeat(1 << 20) + "'";
        assertRefused(
                single.request("n1", "{'type':'broadcast','message':" + large + "}"), 12, "at most 1048576 bytes");
    }

    @Test
    void aRequestWithoutAnIdGetsAReplyWithoutInReplyTo() {
        assertThat(raw("n1", "{\"type\":\"echo\",\"echo\":1}")).isEqualTo("{\"type\":\"echo_ok\",\"echo\":1}");
    }

    private static void assertRefused(JsonNode reply, int code, String text) {
        assertThat(reply.get("type").asString()).isEqualTo("error");
        assertThat(reply.get("code").asInt()).isEqualTo(code);
        assertThat(reply.get("text").asString()).contains(text);
    }
}
