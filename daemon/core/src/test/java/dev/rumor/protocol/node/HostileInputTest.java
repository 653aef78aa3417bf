package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Peers can send anything that their messages can express. The node must not throw an exception, must not stop
/// without a documented reason, and must not use more memory than its limits allow.
class HostileInputTest extends BothVersions {

    private static final int SEEDS = 50;
    private static final int MESSAGES = 400;
    private static final Quorum TWO = Quorum.of(2);

    HostileInputTest(ClusterVersion version) {
        super(version);
    }

    // --- random messages

    @Test
    void random_messages_cause_no_exception() {
        Set<Class<?>> reached = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            sendRandomMessages(seed, reached);
        }
        assertThat(reached)
                .as("the messages reach all parts of the node")
                .contains(
                        Effect.Append.class,
                        Effect.Close.class,
                        Effect.Confirm.class,
                        Effect.MoveRecords.class,
                        Effect.SendRuns.class,
                        Effect.Skip.class,
                        Effect.Trim.class,
                        Message.Commits.class,
                        Message.Fetch.class,
                        Message.History.class,
                        Message.Receipts.class,
                        Message.Unavailable.class);
    }

    private void sendRandomMessages(int seed, Set<Class<?>> reached) {
        boolean canRise = version.isBefore(TestHost.NEWEST) && seed % 5 == 0;
        Settings mesh = TestHost.settings("victim", canRise ? TestHost.NEWEST : version)
                .withRetention(
                        new Settings.Retention(2_000, 8_000, Duration.ZERO, Settings.WhenFull.values()[seed % 3]));
        Settings settings = seed % 2 == 0 ? mesh : mesh.withTree(new Settings.Tree(3, 2));
        TestHost host = canRise ? TestHost.startedAtOldestVersion(settings) : TestHost.started(settings);
        RandomMessages messages = new RandomMessages(host, seed);
        long links = 0;
        List<Event> history = new ArrayList<>();
        for (int k = 0; k < MESSAGES; k++) {
            if (links < 3 || messages.random.nextInt(20) == 0) {
                host.handle(new Event.Connected(++links, messages.random.nextBoolean()));
                history.add(new Event.Received(links, messages.hello()));
            } else {
                history.add(event(messages, links));
            }
            try {
                host.handle(history.getLast());
                TestHost.pass(Duration.ofMillis(messages.random.nextInt(10) == 0 ? 3_000 : 1), host);
                host.node.status();
            } catch (RuntimeException | AssertionError exception) {
                throw new AssertionError("seed " + seed + ", event " + k + ": " + history.getLast(), exception);
            }
        }
        for (Effect effect : host.effects) {
            reached.add(effect instanceof Effect.Send send ? send.message().getClass() : effect.getClass());
        }
        assertThat(host.effects(Effect.Stop.class))
                .as("seed %s", seed)
                .allMatch(stop -> stop.reason().contains("another node has the name")
                        || stop.reason().contains("has refused the connection"));
    }

    private static Event event(RandomMessages messages, long links) {
        long link = links - messages.random.nextInt(3);
        return switch (messages.random.nextInt(40)) {
            case 0 -> new Event.Disconnected(link);
            case 1 -> new Event.SendBufferFull(link);
            case 2, 3 -> new Event.SendBufferDrained(link);
            case 4, 5, 6 ->
                new Event.BroadcastRequested(link, new Run.Draft(List.of(new byte[99])), TWO, TestHost.WALL_MILLIS);
            case 7 -> new Event.Received(link, messages.random.nextInt(5) == 0 ? messages.refusal() : messages.hello());
            default -> new Event.Received(link, messages.next());
        };
    }

    // --- single messages

    private final TestHost host = started("victim");

    /// Connects a peer that the node accepts.
    private void connect(long link, String name) {
        host.connectScripted(link, new Origin(name, 1));
    }

    private List<Effect> send(long link, Message message) {
        return host.handle(new Event.Received(link, message));
    }

    private void assertWorks() {
        int before = host.effects(Effect.Acknowledge.class).size();
        host.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ONE, TestHost.WALL_MILLIS));
        TestHost.pass(Duration.ofSeconds(3), host);
        assertThat(host.effects(Effect.Stop.class)).isEmpty();
        assertThat(host.effects(Effect.Acknowledge.class)).hasSize(before + 1);
    }

    @Test
    void a_message_before_the_hello_closes_the_connection_and_has_no_other_effect() {
        RandomMessages messages = new RandomMessages(host, 1);
        int entries = host.effects(Effect.SaveEntry.class).size();
        for (int link = 1; link <= 2_000; link++) {
            Message message = messages.next();
            boolean isAllowed = message instanceof Message.DirectoryQuery
                    || message instanceof Message.DirectoryStatus
                    || message instanceof Message.Hello;
            host.handle(new Event.Connected(link, false));
            if (!isAllowed) {
                assertThat(send(link, message)).hasAtLeastOneElementOfType(Effect.Close.class);
            }
        }
        assertThat(host.effects(Effect.SaveEntry.class)).hasSize(entries);
        assertThat(host.node.status().logs()).isEmpty();
        assertThat(host.effects(Effect.Accept.class)).isEmpty();
        assertWorks();
    }

    @Test
    void messages_on_unknown_connections_have_no_effect() {
        RandomMessages messages = new RandomMessages(host, 1);
        for (int k = 0; k < 1_000; k++) {
            assertThat(send(99, messages.next())).isEmpty();
        }
        assertThat(host.handle(new Event.Disconnected(99))).isEmpty();
        assertThat(host.handle(new Event.Sent(99, Position.START))).isEmpty();
        assertThat(host.handle(new Event.NotSent(99))).isEmpty();
    }

    @Test
    void a_node_whose_version_was_raised_to_the_limit_continues_with_a_new_tag() {
        connect(1, "peer");
        Origin origin = host.origin();
        send(1, entries(new Member(origin, Member.MAX_VERSION, true, 1, false, List.of(), "")));
        assertThat(host.origin()).isNotEqualTo(origin);
        assertWorks();
    }

    @Test
    void a_node_whose_record_numbers_were_raised_to_the_limit_continues_with_a_new_tag() {
        for (int k = 0; k < 3; k++) {
            connect(k, "peer");
            Origin origin = host.origin();
            Position last = new Position(Position.MAX_NUMBER, 1);
            send(
                    k,
                    switch (k) {
                        case 0 -> vector(new Message.Stored(origin, last, last, 1, 1));
                        case 1 ->
                            runs(TestHost.run(origin, Position.START, Position.MAX_NUMBER - 1, Long.MAX_VALUE, 1));
                        default -> entries(new Removal(origin, Removal.Reason.EVICTED, Long.MAX_VALUE, Long.MAX_VALUE));
                    });
            assertThat(host.origin()).isNotEqualTo(origin);
            assertWorks();
        }
    }

    @Test
    void clocks_of_records_do_not_change_the_clock_of_the_node() {
        connect(1, "peer");
        send(1, runs(TestHost.run(new Origin("peer", 1), Position.START, 1, Long.MAX_VALUE, 1)));
        assertWorks();
        long clock = host.effects(Effect.AppendOwn.class).getFirst().clock();
        assertThat(clock >> Run.CLOCK_COUNTER_BITS).isEqualTo(TestHost.WALL_MILLIS);
    }

    @Test
    void commits_for_records_that_do_not_exist_confirm_nothing() {
        connect(1, "peer");
        send(1, entries(new Member(new Origin("peer", 1), 1, true, 1, false, List.of(), "")));
        host.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ALL, TestHost.WALL_MILLIS));
        Position wrong = new Position(Position.MAX_NUMBER, 1);
        Position stored = new Position(host.runs(host.origin()).getFirst().end().number(), 1);
        for (Position each : List.of(wrong, stored, Position.START)) {
            send(1, new Message.Commits(List.of(new Message.Commit(host.origin(), each, Integer.MAX_VALUE, 1, true))));
            send(
                    1,
                    new Message.Receipts(List.of(
                            new Message.Receipt(new Origin("peer", 1), Long.MAX_VALUE, 1, host.origin(), each))));
        }
        assertThat(host.effects(Effect.Confirm.class)).isEmpty();
    }

    private static Message vector(Message.Stored... stored) {
        return new Message.Vector(List.of(stored), false, false, false);
    }

    private static Message runs(Run... runs) {
        return new Message.Runs(new Message.Delivery(true, true), List.of(runs));
    }

    private static Message entries(Entry... entries) {
        return new Message.Entries(List.of(entries), false);
    }

    // --- memory

    private int count(Class<?> type) {
        return Memory.find(host.node, type).size();
    }

    /// Returns this many values for messages with 1,000 values each.
    private static <T> List<List<T>> lists(int count, IntFunction<T> value) {
        return IntStream.range(0, count / 1_000)
                .mapToObj(k -> IntStream.range(1_000 * k, 1_000 * k + 1_000)
                        .mapToObj(value)
                        .toList())
                .toList();
    }

    private void sendEntries(int count, IntFunction<Entry> entry) {
        lists(count, entry).forEach(list -> send(1, new Message.Entries(list, false)));
        TestHost.pass(Duration.ofSeconds(1), host);
    }

    @Test
    void the_member_list_has_a_limit_for_each_kind_of_entry() {
        connect(1, "peer");
        sendEntries(21_000, k -> new Member(new Origin("m" + k, 1), 1, true, k, false, List.of(), ""));
        assertThat(count(Member.class)).isBetween(15_000, 20_100);
        sendEntries(21_000, k -> new Absence(new Origin("m" + k, 1), 5));
        assertThat(count(Absence.class)).isLessThanOrEqualTo(20_000);
        sendEntries(2_000, k -> new Branch(new Origin("b" + k, 1), new Position(1, k)));
        assertThat(count(Branch.class)).isLessThanOrEqualTo(1_000);
        sendEntries(11_000, k -> new Removal(new Origin("r" + k, 1), Removal.Reason.LEFT, k, 0));
        assertThat(count(Removal.class)).isLessThanOrEqualTo(10_000);
        assertWorks();
    }

    @Test
    void early_runs_use_at_most_four_megabytes() {
        connect(1, "peer");
        for (int k = 1; k < 1_000; k++) {
            Position previous = new Position(10L * k, 1);
            send(1, runs(TestHost.run(new Origin("o" + k % 7, 1), previous, 10L * k + 1, 1, 50_000)));
        }
        assertThat(Memory.find(host.node, Run.class).stream()
                        .mapToLong(Run::cost)
                        .sum())
                .isBetween(1L << 20, 4L << 20);
        assertWorks();
    }

    @Test
    void receipts_of_unknown_members_are_limited() {
        connect(1, "peer");
        assertWorks();
        Position end = host.runs(host.origin()).getFirst().end();
        Position next = new Position(end.number() + 1, 1);
        lists(20_000, k -> new Message.Receipt(new Origin("m" + k, 1), 1, k, host.origin(), next))
                .forEach(list -> send(1, new Message.Receipts(list)));
        assertThat(count(Message.Receipt.class)).isLessThan(10);
        assertWorks();
    }

    @Test
    void logs_and_requests_for_unknown_origins_are_limited() {
        connect(1, "peer");
        assertWorks();
        Position end = new Position(5, 5);
        lists(110_000, k -> new Message.Stored(new Origin("o" + k, 1), end, end, 1, 1))
                .forEach(list -> send(1, new Message.Vector(list, false, false, false)));
        List<Object> all = Memory.find(host.node, Object.class);
        assertThat(all.stream().filter(OriginLog.class::isInstance).count()).isLessThanOrEqualTo(65_536);
        assertThat(all.stream().filter(Origin.class::isInstance).count()).isLessThanOrEqualTo(100_100);
        assertWorks();
    }

    @Test
    void peers_that_have_disconnected_use_no_memory() {
        Position end = new Position(5, 5);
        for (int link = 1; link <= 2_000; link++) {
            connect(link, "peer-" + link);
            Message.Stored stored = new Message.Stored(new Origin("o", 1), end, end, 1, 1);
            send(link, new Message.Vector(List.of(stored), true, true, true));
            send(link, new Message.Fetch(List.of(new Message.Missing(host.origin(), Position.START, 5))));
            host.handle(new Event.Disconnected(link));
        }
        TestHost.pass(Duration.ofSeconds(3), host); // the failure detector ends its probe
        assertThat(count(Link.class)).isZero();
        assertWorks();
    }
}
