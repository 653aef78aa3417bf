package dev.rumor.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.records.RunCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The behaviour that a node expects from every host. [LinkedHostContract] adds the behaviour of links that
/// open and close.
public abstract class HostContract {

    private static final Origin OWN = new Origin("a", 1);
    private static final Origin OTHER = new Origin("b", 9);
    private static final long REFERENCE = 5;
    private static final long HOUR_NANOS = 3_600_000_000_000L;
    private static final long ALARM_DELAY_NANOS = 20_000_000L;

    private final List<Host> started = new ArrayList<>();

    /// A host under test.
    protected interface Host {

        /// Lets the node send its last messages, and returns when everything is closed.
        void stop();
    }

    /// Starts a host to which others can connect.
    protected abstract Host start(ProtocolNode node) throws Exception;

    /// Starts a host that opens a link to `target`. Hosts with permanent links report the link when both of them
    /// run.
    protected abstract Host start(ProtocolNode node, Host target) throws Exception;

    @AfterEach
    void stopAll() {
        started.reversed().forEach(Host::stop);
    }

    @Test
    void theFirstEventContainsTheStoredData() throws Exception {
        ScriptedNode node = ScriptedNode.of(event -> List.of());
        launch(node);
        await().until(() -> !node.events().isEmpty());
        assertThat(node.events().getFirst()).isInstanceOf(Event.Started.class);
    }

    @Test
    void messagesOnALinkArriveInOrder() throws Exception {
        List<Message> messages = LongStream.rangeClosed(1, 2_000)
                .mapToObj(k -> (Message) new Message.Ping(k))
                .toList();
        ScriptedNode receiver = ScriptedNode.of(this::accept);
        ScriptedNode sender = ScriptedNode.of(event -> acceptThen(
                event,
                link -> messages.stream()
                        .map(each -> (Effect) new Effect.Send(List.of(link), each))
                        .toList()));
        launch(sender, launch(receiver));
        await().until(() -> messagesOfCore(receiver).size() >= messages.size());
        assertThat(messagesOfCore(receiver)).containsExactlyElementsOf(messages);
    }

    /// The replica of the keys sends its own messages on each accepted link.
    private static List<Message> messagesOfCore(ScriptedNode receiver) {
        return receiver.events(Event.Received.class).stream()
                .map(Event.Received::message)
                .filter(message -> !(message instanceof Message.StateSync))
                .toList();
    }

    @Test
    void aMessageToSeveralLinksReachesEach() throws Exception {
        ScriptedNode first = ScriptedNode.of(event -> List.of());
        List<Long> links = new ArrayList<>();
        ScriptedNode sender = ScriptedNode.of(event -> {
            if (event instanceof Event.Connected connected) {
                links.add(connected.link());
                if (links.size() == 2) {
                    return List.of(new Effect.Send(List.copyOf(links), new Message.Ping(1)));
                }
            }
            return List.of();
        });
        Host found = launch(sender);
        ScriptedNode second = ScriptedNode.of(event -> List.of());
        launch(first, found);
        launch(second, found);
        await().until(() -> received(first, Message.Ping.class) == 1 && received(second, Message.Ping.class) == 1);
    }

    @Test
    void theAlarmFiresOnceAndNeverEarly() throws Exception {
        List<Long> alarms = new ArrayList<>();
        ScriptedNode node = new ScriptedNode((event, now) -> {
            if (alarms.size() == 5) {
                return List.of();
            }
            alarms.add(now + ALARM_DELAY_NANOS);
            return List.of(new Effect.SetAlarm(now + ALARM_DELAY_NANOS));
        });
        launch(node);
        await().until(() -> node.events(Event.AlarmExpired.class).size() == 5);
        List<Long> times = node.times();
        for (int k = 0; k < alarms.size(); k++) {
            assertThat(times.get(k + 1)).isGreaterThanOrEqualTo(alarms.get(k));
        }
        assertThat(node.events()).hasSize(6);
    }

    @Test
    void aNewAlarmReplacesThePreviousOne() throws Exception {
        ScriptedNode node = new ScriptedNode((event, now) -> switch (event) {
            case Event.Started started ->
                List.of(
                        new Effect.SetAlarm(now + ALARM_DELAY_NANOS),
                        new Effect.SetAlarm(now + HOUR_NANOS),
                        new Effect.SetAlarm(now + 2 * ALARM_DELAY_NANOS));
            default -> List.of();
        });
        launch(node);
        await().until(() -> !node.events(Event.AlarmExpired.class).isEmpty());
        assertThat(node.times().getLast() - node.times().getFirst()).isGreaterThanOrEqualTo(2 * ALARM_DELAY_NANOS);
        assertThat(node.events(Event.AlarmExpired.class)).hasSize(1);
    }

    @Test
    void timeNeverDecreases() throws Exception {
        ScriptedNode node = new ScriptedNode((event, now) -> List.of(new Effect.SetAlarm(now)));
        launch(node);
        await().until(() -> node.events().size() > 1_000);
        assertThat(node.times()).isSorted();
    }

    @Test
    void storedRecordsAreReported() throws Exception {
        Effect.AppendOwn own = new Effect.AppendOwn(OWN, Position.START, 8, 1, List.of(draft(3), draft(2)));
        Run other = run(Position.START, 1, 40);
        ScriptedNode node = ScriptedNode.of(event -> switch (event) {
            case Event.Started started -> List.of(new Effect.OpenOrigin(OWN));
            case Event.OriginOpened opened -> List.of(own, new Effect.Append(other));
            default -> List.of();
        });
        launch(node);
        await().until(() -> node.events(Event.Stored.class).size() == 2);
        Position end = RunCodec.encode(own).end();
        assertThat(end.number()).isEqualTo(12);
        assertThat(node.events(Event.Stored.class))
                .containsExactly(
                        new Event.Stored(OWN, Position.START, end),
                        new Event.Stored(OTHER, Position.START, other.end()));
    }

    @Test
    void storedRunsAreSentUnchanged() throws Exception {
        Run first = run(Position.START, 1, 5_000);
        Run second = run(first.end(), 7_000, 10);
        ScriptedNode receiver = ScriptedNode.of(this::accept);
        ScriptedNode sender = ScriptedNode.of(event -> switch (event) {
            case Event.Started started -> List.of(new Effect.Append(first), new Effect.Append(second));
            default -> acceptThen(event, link -> List.of(send(link, second.end(), 16 << 20)));
        });
        launch(sender, launch(receiver));
        await().until(() -> !sender.events(Event.Sent.class).isEmpty());
        await().until(() -> received(receiver, Message.Runs.class) == 1);
        assertThat(sender.events(Event.Sent.class)).containsExactly(new Event.Sent(REFERENCE, second.end()));
        Message.Runs message = (Message.Runs) messagesOfCore(receiver).getFirst();
        assertThat(message.delivery()).isEqualTo(new Message.Delivery(true, false));
        assertThat(message.runs()).containsExactly(first, second);
        assertThat(message.runs().getFirst().bytes()).isEqualTo(first.bytes());
    }

    @Test
    void atLeastOneRunIsSentDespiteASmallerLimit() throws Exception {
        Run first = run(Position.START, 1, 1_000);
        Run second = run(first.end(), 1_001, 1);
        ScriptedNode receiver = ScriptedNode.of(this::accept);
        ScriptedNode sender = ScriptedNode.of(event -> switch (event) {
            case Event.Started started -> List.of(new Effect.Append(first), new Effect.Append(second));
            default -> acceptThen(event, link -> List.of(send(link, second.end(), 1)));
        });
        launch(sender, launch(receiver));
        await().until(() -> !sender.events(Event.Sent.class).isEmpty());
        assertThat(sender.events(Event.Sent.class)).containsExactly(new Event.Sent(REFERENCE, first.end()));
    }

    @Test
    void missingRecordsAreReported() throws Exception {
        ScriptedNode receiver = ScriptedNode.of(this::accept);
        ScriptedNode sender =
                ScriptedNode.of(event -> acceptThen(event, link -> List.of(send(link, new Position(9, 9), 1 << 20))));
        launch(sender, launch(receiver));
        await().until(() -> !sender.events(Event.NotSent.class).isEmpty());
        assertThat(sender.events(Event.NotSent.class)).containsExactly(new Event.NotSent(REFERENCE));
    }

    @Test
    void aStoppingNodeCanSendLastMessages() throws Exception {
        ScriptedNode receiver = ScriptedNode.of(this::accept);
        List<Long> links = new ArrayList<>();
        ScriptedNode sender = ScriptedNode.of(event -> switch (event) {
            case Event.StopRequested stopping -> List.of(new Effect.Send(List.copyOf(links), new Message.Ping(1)));
            default ->
                acceptThen(event, link -> {
                    links.add(link);
                    return List.of();
                });
        });
        Host stoppingHost = launch(sender, launch(receiver));
        await().until(() -> isLinked(receiver) && isLinked(sender));
        stoppingHost.stop();
        await().until(() -> received(receiver, Message.Ping.class) == 1);
    }

    // --- helpers

    /// Starts a host that is stopped after the test.
    final Host launch(ProtocolNode node) throws Exception {
        Host host = start(node);
        started.add(host);
        return host;
    }

    final Host launch(ProtocolNode node, Host target) throws Exception {
        Host host = start(node, target);
        started.add(host);
        return host;
    }

    interface LinkScript {
        List<Effect> onLink(long link);
    }

    List<Effect> accept(Event event) {
        return acceptThen(event, link -> List.of());
    }

    static List<Effect> acceptThen(Event event, LinkScript then) {
        if (!(event instanceof Event.Connected connected)) {
            return List.of();
        }
        List<Effect> effects = new ArrayList<>();
        effects.add(new Effect.Accept(connected.link(), "peer-" + connected.link()));
        effects.addAll(then.onLink(connected.link()));
        return effects;
    }

    static boolean isLinked(ScriptedNode node) {
        return !node.events(Event.Connected.class).isEmpty();
    }

    static long received(ScriptedNode node, Class<? extends Message> kind) {
        return node.events(Event.Received.class).stream()
                .filter(each -> kind.isInstance(each.message()))
                .count();
    }

    private static Effect send(long link, Position upTo, int maxBytes) {
        Message.Delivery delivery = new Message.Delivery(true, false);
        return new Effect.SendRuns(REFERENCE, List.of(link), delivery, OTHER, Position.START, upTo, maxBytes);
    }

    private static Run.Draft draft(int count) {
        return new Run.Draft(IntStream.range(0, count)
                .mapToObj(k -> ("record " + k).repeat(20).getBytes(StandardCharsets.UTF_8))
                .toList());
    }

    private static Run run(Position previous, long first, int count) {
        return RunCodec.encode(new Effect.AppendOwn(OTHER, previous, first, 1, List.of(draft(count))));
    }
}
