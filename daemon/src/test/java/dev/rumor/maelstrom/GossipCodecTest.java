package dev.rumor.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RunCodec;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GossipCodecTest {

    private static final Origin ORIGIN = new Origin("n-1.x", 35);
    private static final Position FIRST = new Position(36, -1);
    private static final Position LAST = new Position(Position.MAX_NUMBER, 7);
    private static final List<Message> MESSAGES = List.of(
            new Message.Ping(-1),
            new Message.Pong(Long.MAX_VALUE),
            new Message.Entries(
                    List.of(
                            new Member(ORIGIN, 5, true, 6, true, List.of("a:1", "b:2"), "rumor é"),
                            new Absence(ORIGIN, 8),
                            new Removal(ORIGIN, Removal.Reason.LEFT, 9, 36),
                            new Branch(ORIGIN, LAST)),
                    true),
            new Message.Runs(
                    new Message.Delivery(true, false),
                    List.of(run(new Operation.Add(new JsonValue.Text("\"é\ud83d\ude42\ud800\n"))))),
            new Message.Fetch(List.of(new Message.Missing(ORIGIN, FIRST, 99))),
            new Message.Unavailable(ORIGIN, FIRST, LAST, true),
            new Message.Digest(Long.MAX_VALUE, Long.MIN_VALUE, 0, -1),
            new Message.Vector(List.of(new Message.Stored(ORIGIN, LAST, FIRST, 25, -7)), true, false, false),
            new Message.History(ORIGIN, List.of(FIRST, LAST), List.of(new Gap(FIRST, LAST))),
            new Message.Receipts(List.of(new Message.Receipt(new Origin("n2", 0), 3, 4, ORIGIN, LAST))),
            new Message.Commits(List.of(
                    new Message.Commit(ORIGIN, FIRST, 25, -7, true), new Message.Commit(ORIGIN, LAST, 13, 0, false))),
            new Message.StatusQuery(6, ORIGIN, 36),
            new Message.StatusAnswer(6, true, 2, List.of("n3")));

    private static final List<Class<?>> UNSUPPORTED = List.of(
            Message.DirectoryQuery.class,
            Message.DirectoryStatus.class,
            Message.Hello.class,
            Message.Refusal.class,
            Message.Attach.class,
            Message.Subscribe.class,
            Message.InTransit.class,
            Message.Query.class,
            Message.QueryAnswer.class,
            Message.AccessSync.class,
            Message.Claim.class,
            Message.Relayed.class,
            Message.Checkpoint.class,
            Message.CheckpointReceipts.class,
            Message.Summary.class,
            Message.Heartbeat.class,
            Message.Reports.class,
            Message.ReportIds.class,
            Message.EntryIds.class,
            Message.StateSync.class);

    private static Run run(Operation... operations) {
        List<byte[]> records = Stream.of(operations).map(Operation::encode).toList();
        return RunCodec.encode(new Effect.AppendOwn(ORIGIN, FIRST, 72, -1L << 50, List.of(new Run.Draft(records))));
    }

    @Test
    void thereIsASampleOfEverySupportedMessage() {
        List<Class<?>> all = new ArrayList<>(List.of(Message.class.getPermittedSubclasses()));
        all.removeAll(UNSUPPORTED);
        assertThat(MESSAGES)
                .extracting(message -> (Object) message.getClass())
                .containsExactlyInAnyOrder(all.toArray());
    }

    @Test
    void supportedMessagesAreEncodedAndDecoded() throws MalformedException {
        assertThat(decode(encode(MESSAGES))).isEqualTo(MESSAGES);
    }

    @Test
    void messagesForConnectionsAreRejected() {
        assertThatThrownBy(() -> GossipEncoder.part(new Message.Attach(Message.TreeLink.CHILD), new HashMap<>()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void recordsAreDecodedWithoutChanges() throws MalformedException {
        List<Operation> operations = List.of(
                new Operation.Broadcast(JsonValue.read("{\"b\":1.10,\"a\":[1e400,-0,null,\"\\ud800\"]}")),
                new Operation.Add(JsonValue.read("12345678901234567890123")),
                new Operation.Count(new BigInteger("-99999999999999999999")),
                Operation.parse("{\"write\":{\"\\\"é\\\"\":{\"b\":1.10},\"1\":null},\"timestamp\":9007199254740993}"),
                new Operation.Append("k1", JsonValue.read("{\"b\":1.10}")));
        Run run = run(operations.toArray(Operation[]::new));
        Message.Runs message = new Message.Runs(new Message.Delivery(false, false), List.of(run));
        Message.Runs decoded = (Message.Runs) decode(encode(List.of(message))).getFirst();
        assertThat(Operation.records(decoded.runs().getFirst()))
                .containsExactlyElementsOf(Operation.records(run).toList());
        for (int k = 0; k < operations.size(); k++) {
            assertThat(Operation.parse(Operation.records(run).toList().get(k))).isEqualTo(operations.get(k));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        "number":-1         | "number":"9"      | 'number' must be an integer
        "number":-1         | "number":99999999999999999999 | 'number' must fit in 64 bits
        "version":5         | "version":0       | the version of a member is 1 to 2^50
        "reason":"LEFT"     | "reason":"lost"   | No enum constant
        "complete":true     | "complete":1      | 'complete' must be true or false
        "after":"10 f       | "after":"10f      | 'after' must have 2 words
        "after":"10 f       | "after":"-1 f     | a record number is between
        "origin":"n-1.x~00000z"| "origin":"n-1.x"  | an origin must be name~tag
        "origin":"n-1.x~00000z" | "origin":"n 1~00000z" | a name has 1 to 64 characters
        "run":"n-1.x~00000z 10 | "run":"n-1.x~00000z 20 | invalid run
        \\"add\\"           | \\"abb\\"         | does not match its records
        {"ping":{"number":-1}} | {"ping":{"number":-1},"pong":{}} | a part must have exactly one field
        {"ping":{           | {"pang":{         | unknown part 'pang'
        {"ping":{           | {"hello":{        | unknown part 'hello'
        "cutoff":"7f        | "cutoff":"xy      | For input string
        """)
    void invalidMessagesAreRejected(String valid, String invalid, String error) {
        String body = encode(MESSAGES);
        assertThat(body).contains(valid);
        assertThatThrownBy(() -> decode(body.replace(valid, invalid)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(error);
    }

    private static String encode(List<Message> messages) {
        return GossipEncoder.body(messages.stream().map(each -> GossipEncoder.part(each, new HashMap<>())), 0)
                .write();
    }

    private static List<Message> decode(String body) throws MalformedException {
        return GossipDecoder.parts(JsonValue.fieldsOf("a body", JsonValue.read(body)));
    }
}
