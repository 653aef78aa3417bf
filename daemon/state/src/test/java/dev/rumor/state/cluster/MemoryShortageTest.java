package dev.rumor.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.Replica;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Replicas with different capacities, in simulated time.
class MemoryShortageTest {

    private static final long SMALL = 20_000;
    private static final long LARGE = 1_000_000;

    /// 14 values of this size fill a small member.
    private static final int FOURTEENTH = 1_260;

    private final List<Node> nodes = new ArrayList<>();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean isSecure;
    private boolean isPartitioned;
    private int maxMemoryEighths = 16;
    private long nanos;

    private final class Node extends TestReplicaHost {
        final Origin origin;
        final long link = nodes.size() + 1;
        final List<LoggedRecord> log = new ArrayList<>();
        final List<String> warnings = new ArrayList<>();
        Details details = Details.NONE;
        boolean isAbsent;
        boolean isEphemeral;
        long diskCapacity = Limits.UNLIMITED;

        long maxMemory;

        /// All members have removed the records of this node up to this number.
        int trimmed;

        Node(String name, long capacity, String... ignored) {
            origin = new Origin(name, 1);
            nodes.add(this);
            start(new StateMap(), capacity, ignored);
        }

        void start(StateMap map, long capacity, String... ignored) {
            long memory = capacity * maxMemoryEighths / 8;
            Limits limits = new Limits(100_000, 1 << 30, 10_000, capacity, memory, List.of(ignored));
            details = Details.NONE;
            start(map.snapshot(), limits);
            nodes.forEach(each -> performed(new Effect.Deliver(each.origin, 0, each.log.size())));
            performed(new Effect.Ready(origin));
            for (Node other : nodes) {
                if (other != this) {
                    performed(new Effect.Accept(other.link, other.origin.name()));
                    other.performed(new Effect.Accept(link, origin.name()));
                }
            }
            run(6);
        }

        /// Returns the reason of a refusal, or an empty string.
        String write(Draft draft) {
            return write(draft, "");
        }

        String write(Draft draft, String message) {
            assertThat(replica.acceptsWrites()).isTrue();
            Preparation result = replica.prepare(List.of(draft), Attributes.NONE.withMessage(message));
            if (result instanceof Preparation.Ready(StateRecord record)) {
                append(record);
                run(0);
                return "";
            }
            return ((Preparation.Rejected) result).reason();
        }

        void put(String prefix, int count, int bytes) {
            for (int k = 0; k < count; k++) {
                assertThat(write(Draft.put(prefix + k, new byte[bytes]))).isEmpty();
            }
        }

        void delete(String prefix, int count) {
            for (int k = 0; k < count; k++) {
                assertThat(write(Draft.delete(prefix + k))).isEmpty();
            }
        }

        /// Whether the node removes records that it has not applied.
        boolean reliesOnOthers() {
            List<Effect.Removable> logs = nodes.stream()
                    .map(each -> new Effect.Removable(each.origin, each.log.size()))
                    .toList();
            performed(new Effect.Trim(logs, 0, 0));
            run(0);
            return trims.removeLast().removable().stream()
                    .anyMatch(each -> each.upTo() > replica.map().applied(each.origin()));
        }

        List<String> keys() {
            return replica.map().stream("").toList().stream().map(KeyEntry::key).toList();
        }

        @Override
        public void read(long read, Origin from, long after, long upTo) {
            Node writer = nodes.stream()
                    .filter(each -> each.origin.equals(from))
                    .findAny()
                    .orElseThrow();
            Replica reader = replica;
            long end = Math.min(upTo, after + 10);
            tasks.add(() -> {
                if (reader != replica) {
                    return;
                }
                if (after < writer.trimmed) {
                    recordsMissing(read, writer.trimmed);
                } else {
                    recordsRead(read, end, List.copyOf(writer.log.subList((int) after, (int) end)));
                }
            });
        }

        @Override
        public void append(StateRecord record) {
            log.add(new LoggedRecord(log.size() + 1, 0, record.encode()));
            tasks.add(this::deliver);
        }

        void deliver() {
            for (Node each : isPartitioned ? List.of(this) : nodes) {
                each.performed(new Effect.Deliver(origin, 0, log.size()));
            }
        }

        @Override
        public void send(long to, byte[] message) {
            if (!isPartitioned) {
                Effect received = new Effect.ReceiveState(link, new Message.StateSync(message));
                tasks.add(() -> nodes.get((int) to - 1).performed(received));
            }
        }

        @Override
        public void post(Event event) {
            if (event instanceof Event.DetailChanged(String name, String value)) {
                details = details.with(name, value);
            }
        }

        @Override
        public Status status() {
            List<Status.MemberStatus> members = nodes.stream()
                    .map(each -> new Status.MemberStatus(
                            new Member(each.origin, 1, !each.isEphemeral, 0, each.isEphemeral, List.of(), "0.8.0")
                                    .withDetails(each.details),
                            each.isAbsent ? Reachability.ABSENT : Reachability.CONNECTED))
                    .toList();
            return new Status(origin, true, members, List.of(), 0, 0, ClusterVersion.LOWEST, List.of());
        }

        @Override
        public void changed(List<StateEvent> events) {
            maxMemory = Math.max(maxMemory, replica.map().entries().memory());
        }

        @Override
        public long diskCapacity() {
            return diskCapacity;
        }

        @Override
        public boolean verifiesCopies() {
            return isSecure;
        }

        @Override
        public void warn(String text) {
            warnings.add(text);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public long wallMillis() {
            return 1_000_000 + nanos / 1_000_000;
        }
    }

    private void run(int seconds) {
        for (int k = 0; k <= seconds; k++) {
            if (k > 0) {
                nanos += Duration.ofSeconds(1).toNanos();
                nodes.forEach(each -> each.wake());
            }
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }
    }

    @Test
    void a_writer_considers_only_present_members_that_it_does_not_ignore() {
        Node large = new Node("large", LARGE);
        Node ignoring = new Node("ignoring", LARGE, "small");
        Node small = new Node("small", SMALL);
        run(6);
        large.put("k", 14, FOURTEENTH);
        assertThat(large.write(Draft.put("more", new byte[FOURTEENTH]))).contains("the member small");
        assertThat(ignoring.write(Draft.put("more", new byte[FOURTEENTH]))).isEmpty();
        small.isAbsent = true;
        run(6);
        large.put("later", 1, 1_000);
    }

    @Test
    void a_full_disk_limits_only_its_own_node() {
        Node writer = new Node("writer", LARGE);
        Node full = new Node("full", LARGE);
        full.diskCapacity = SMALL;
        run(12);

        writer.put("k", 20, 1_000);

        assertThat(full.write(Draft.put("more", new byte[1])))
                .as("the memory at which these keys fill the disk")
                .contains("this node has a capacity of 16162", "its disk is too full")
                .doesNotContain("heap");
    }

    private Node startLargeMembers(int count) {
        for (int k = 0; k < count; k++) {
            new Node("large" + k, LARGE);
        }
        return nodes.getLast();
    }

    @ParameterizedTest
    @CsvSource({"1, 8, true", "1, 9, false", "2, 17, true", "2, 18, false"})
    void heaps_limit_a_writer_only_if_more_than_a_tenth_cannot_hold_the_write(int small, int large, boolean refuses) {
        List<String> names = List.of("a", "b").subList(0, small);
        names.forEach(name -> new Node(name, SMALL));
        new Node("absent", LARGE).isAbsent = true;
        Node writer = startLargeMembers(large);
        writer.put("k", 14, FOURTEENTH);

        String refusal = writer.write(Draft.put("more", new byte[FOURTEENTH]));
        run(20);

        assertThat(refusal.contains("has a capacity")).isEqualTo(refuses);
        assertThat(writer.warnings)
                .hasSize(refuses ? 0 : 1)
                .allMatch(each -> each.contains("capacity of " + String.join(", ", names) + ";"));
    }

    @Test
    void growing_keys_do_not_stop_one_tenth_of_the_members_after_the_other() {
        Node small = new Node("small", SMALL);
        new Node("medium", 3 * SMALL);
        Node writer = startLargeMembers(9);
        writer.put("k", 42, FOURTEENTH);
        run(12);

        assertThat(small.replica.phase().isTooSmall()).isTrue();
        assertThat(writer.write(Draft.put("more", new byte[FOURTEENTH]))).contains("the member medium");
    }

    @ParameterizedTest
    @CsvSource({"false, false, 1000", "false, true, 10", "true, false, 10", "true, true, 1000"})
    void a_small_member_stops_and_recovers_after_deletions(boolean secure, boolean trims, int bytes) {
        isSecure = secure;
        Node large = new Node("large", LARGE, "small");
        Node other = new Node("other", LARGE);
        Node small = new Node("small", SMALL);
        large.put("k", 300, bytes);
        run(100);
        assertThat(small.replica.isReady()).isFalse();
        assertThat(small.maxMemory).isLessThanOrEqualTo(2 * SMALL);
        assertThat(small.replica.map().applied(large.origin))
                .isEqualTo(small.keys().size());
        assertThat(small.details.has(Details.TOO_SMALL)).isTrue();
        assertThat(small.replica.usage().neededMemory())
                .isGreaterThanOrEqualTo(large.replica.map().entries().memory());
        assertThat(small.reliesOnOthers()).isTrue();
        assertThat(other.write(Draft.put("not limited", new byte[bytes]))).isEmpty();
        assertThat(large.keys()).hasSize(301);

        large.trimmed = trims ? large.log.size() : 0;
        large.delete("k", 295);
        run(60);
        assertThat(small.replica.isReady()).isTrue();
        assertThat(small.replica.phase().isUnloaded()).isFalse();
        assertThat(small.details.has(Details.TOO_SMALL)).isFalse();
        run(100);
        assertThat(nodes).allSatisfy(each -> assertThat(each.keys()).hasSize(6));
    }

    @Test
    void a_small_member_recovers_if_no_key_remains() {
        isSecure = true;
        Node large = new Node("large", LARGE, "small");
        new Node("other", LARGE);
        Node small = new Node("small", SMALL);
        large.put("k", 300, 10);
        large.delete("k", 300);
        run(60);
        assertThat(small.replica.isReady()).isTrue();
        assertThat(small.keys()).isEmpty();
    }

    @Test
    void small_members_do_not_rely_on_each_other() {
        List.of("a", "b", "c").forEach(name -> new Node(name, SMALL));
        isPartitioned = true;
        nodes.forEach(each -> each.put(each.origin.name(), 14, 1_000));
        isPartitioned = false;
        nodes.forEach(Node::deliver);
        run(200);
        assertThat(nodes).allSatisfy(each -> {
            assertThat(each.replica.phase().isTooSmall()).isTrue();
            assertThat(each.reliesOnOthers()).isFalse();
            assertThat(each.keys()).contains(each.origin.name() + 13);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletions_of_unknown_keys_make_no_member_too_small(boolean isWriterLarge) {
        maxMemoryEighths = 9;
        Node writer = new Node("writer", isWriterLarge ? LARGE : SMALL);
        new Node("small", SMALL);
        new Node("absent", SMALL).isAbsent = true;
        run(6);
        writer.put("k", 14, FOURTEENTH);
        String refusal = "";
        for (int k = 0; k < 100 && refusal.isEmpty(); k++) {
            refusal = writer.write(Draft.delete("unknown" + k));
            assertThat(nodes).noneMatch(each -> each.replica.phase().isTooSmall());
        }
        assertThat(refusal).contains(isWriterLarge ? "the member small" : "this node", "does not exist");
        writer.delete("k", 14);
        assertThat(nodes).allSatisfy(each -> assertThat(each.keys()).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_copy_stops_at_the_limit_and_succeeds_with_more_memory(boolean secure) {
        isSecure = secure;
        Node large = new Node("large", 10 * LARGE);
        new Node("other", 10 * LARGE);
        large.put("k", 1_000, 1_000);
        large.trimmed = large.log.size();
        Node small = new Node("small", 200_000);
        run(100);
        assertThat(small.replica.phase().isTooSmall()).isTrue();
        assertThat(small.maxMemory).isLessThan(400_000 + 270_000);
        assertThat(small.warnings).noneMatch(each -> each.contains("lost"));
        assertThat(large.keys()).hasSize(1_000);

        // Two unconfirmed copies would not fit if they did not share their entries.
        small.start(new StateMap(small.replica.map().snapshot()), LARGE);
        assertThat(small.replica.isReady()).isTrue();
        assertThat(small.keys()).isEqualTo(large.keys());
    }

    @Test
    void no_member_gives_up_the_keys_of_a_saved_map_that_is_too_large() {
        Node first = new Node("first", LARGE);
        first.put("k", 100, 1_000);
        first.trimmed = first.log.size();
        Snapshot saved = first.replica.map().snapshot();
        first.start(first.replica.map(), SMALL);
        Node second = new Node("second", LARGE);
        run(200);
        assertThat(first.replica.phase().isUnloaded()).isTrue();
        assertThat(first.reliesOnOthers()).isFalse();
        assertThat(first.replica.acceptsWrites()).isFalse();
        assertThat(second.replica.isReady()).isFalse();

        first.start(new StateMap(saved), LARGE);
        run(100);
        assertThat(nodes).allSatisfy(each -> assertThat(each.keys()).hasSize(100));
    }

    @Test
    void small_keys_count_with_their_compact_size() {
        Node writer = new Node("writer", LARGE);
        new Node("other", SMALL);
        run(6);
        for (int k = 0; k < 133; k++) {
            assertThat(writer.write(Draft.put("k" + (100 + k), new byte[6]))).isEmpty();
        }
        assertThat(writer.write(Draft.put("last", new byte[6]))).contains("the member other has a capacity");
        assertThat(writer.write(Draft.delete("k100"))).isEmpty();
    }

    @Test
    void values_beyond_the_capacity_do_not_prevent_the_deletion_of_an_unknown_key() {
        List.of("a", "b").forEach(name -> new Node(name, SMALL));
        run(6);
        isPartitioned = true;
        nodes.forEach(each -> each.put(each.origin.name(), 10, 1_858));
        isPartitioned = false;
        nodes.forEach(Node::deliver);
        run(6);
        assertThat(nodes).allMatch(each -> each.replica.writeLimits().memory() == 2 * SMALL);
        for (int k = 0; k < 20; k++) {
            nodes.getFirst().delete("unknown" + k, 1);
            assertThat(nodes).allMatch(each -> each.replica.isReady());
            run(15);
        }
    }

    private void startSmallMembers(int count) {
        IntStream.range(0, count).forEach(k -> new Node("n" + k, SMALL));
        run(6);
    }

    /// Returns the number of keys that the first member accepts.
    private int fill(int bytes) {
        int count = 0;
        while (nodes.getFirst().write(Draft.put("k" + count, new byte[bytes])).isEmpty()) {
            count++;
        }
        return count;
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 16})
    void further_writers_leave_room_for_the_deletion_of_all_keys(int eighths) {
        maxMemoryEighths = eighths;
        startSmallMembers(6);
        int count = fill(1);

        String refusal = "";
        for (int k = count; k < 5 * count; k++) {
            refusal = nodes.get(k / count).write(Draft.put("k" + k % count, new byte[1]));
            assertThat(nodes).noneMatch(each -> each.replica.phase().isTooSmall());
        }

        assertThat(refusal).contains("this node can hold " + SMALL * eighths / 8, "further writer");
        nodes.getFirst().put("k", count, 1);
        nodes.getLast().delete("k", count);
        assertThat(nodes).allMatch(each -> each.keys().isEmpty() && each.maxMemory <= SMALL * eighths / 8);
    }

    @Test
    void a_full_map_accepts_a_value_of_the_same_size_with_another_writer_or_a_lifetime() {
        startSmallMembers(2);
        nodes.getLast().put("k", fill(1), 1);

        Draft expiring = Draft.put("k0", new byte[1]).with(Lifetime.until(9_000_000));
        assertThat(nodes.getFirst().write(expiring)).isEmpty();
    }

    @Test
    void only_the_message_of_a_deletion_is_refused() {
        startSmallMembers(2);
        int count = fill(1);

        String refusal = "";
        for (int k = 0; k < count; k++) {
            refusal = nodes.getLast().write(Draft.delete("k" + k), "m".repeat(150));
            if (!refusal.isEmpty()) {
                assertThat(k).isGreaterThan(count / 3);
                assertThat(nodes.getLast().write(Draft.delete("k" + k))).isEmpty();
            }
        }

        assertThat(refusal).contains("omit the message");
        assertThat(nodes).allMatch(each -> each.keys().isEmpty() && each.maxMemory <= 2 * SMALL);
    }

    @Test
    void the_messages_of_deletions_do_not_exhaust_the_heap_of_an_ignored_member() {
        Node large = new Node("large", LARGE, "small");
        Node small = new Node("small", SMALL);
        large.put("k", 100, 1);

        IntStream.range(0, 100).forEach(k -> large.write(Draft.delete("k" + k), "m".repeat(1_000)));
        run(100);

        assertThat(small.maxMemory).isLessThanOrEqualTo(2 * SMALL + Limits.tombstoneReserve(2 * SMALL));
        assertThat(nodes).allMatch(each -> each.replica.isReady() && each.keys().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(longs = {SMALL / 2, LARGE})
    void small_keys_count_with_their_full_size_against_the_disk(long heap) {
        Node node = new Node("node", heap);
        node.diskCapacity = SMALL;
        run(6);

        assertThat(fill(7)).isEqualTo(48);
        assertThat(node.write(Draft.put("more", new byte[7]))).contains("its disk is too full");
        assertThat(100 * node.replica.usage().memory() / node.replica.usage().capacity())
                .isEqualTo(98);
    }

    private void makeThreeMembersTooSmall() {
        List.of("a", "b", "c").forEach(name -> new Node(name, SMALL));
        isPartitioned = true;
        nodes.forEach(each -> each.put(each.origin.name(), 14, 1_000));
        isPartitioned = false;
        nodes.forEach(Node::deliver);
        run(20);
    }

    @Test
    void a_member_that_restarts_with_too_many_records_applies_its_own_and_accepts_deletions() {
        makeThreeMembersTooSmall();
        Node last = nodes.getLast();
        last.start(new StateMap(), SMALL);
        run(20);
        last.delete("c", 14);
        last.delete("a", 14);
        run(100);
        assertThat(nodes).allSatisfy(each -> assertThat(each.keys()).hasSize(14).allMatch(key -> key.startsWith("b")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_small_member_with_a_disk_keeps_records_whose_keys_only_ephemeral_members_have(boolean hasDisk) {
        Node large = new Node("large", LARGE, "small");
        Node small = new Node("small", SMALL);
        large.isEphemeral = true;
        small.isEphemeral = !hasDisk;
        large.put("k", 300, 1_000);
        run(100);

        assertThat(small.replica.phase().isTooSmall()).isTrue();
        assertThat(small.reliesOnOthers()).isEqualTo(!hasDisk);

        large.delete("k", 295);
        run(600);
        assertThat(small.replica.isReady()).isTrue();
        assertThat(small.keys()).isEqualTo(large.keys());
    }

    @Test
    void clients_can_delete_keys_if_all_members_are_too_small() {
        makeThreeMembersTooSmall();
        assertThat(nodes).noneMatch(each -> each.replica.isReady() || each.reliesOnOthers());

        nodes.getFirst().delete("a", 14);
        nodes.getFirst().delete("b", 14);
        run(100);
        assertThat(nodes).allSatisfy(each -> {
            assertThat(each.replica.isReady()).isTrue();
            assertThat(each.keys()).hasSize(14).allMatch(key -> key.startsWith("c"));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_member_that_was_too_small_serves_no_keys_before_its_trimmed_records(boolean wasTooSmall) {
        Origin writer = new Origin("writer", 1);
        StateMap saved = new StateMap();
        saved.skip(writer, 1);
        List<Event> posted = new ArrayList<>();
        TestReplicaHost host = new TestReplicaHost() {
            @Override
            public void post(Event event) {
                posted.add(event);
            }
        };
        host.start(saved.snapshot(), TestNode.LIMITS);
        Member own = new Member(TestReplicaHost.SELF, 1, true, 0, false, List.of(), "0.7.0")
                .withDetails(Details.NONE.with(Details.TOO_SMALL, wasTooSmall ? MemberCapacities.LOADED : ""));
        Event.StoredLog trimmed = new Event.StoredLog(writer, new Position(5, 0), List.of(), List.of(), List.of());
        host.occurred(new Event.Started(
                Optional.of(own.origin()), 0, List.of(trimmed), 0, List.of(own), 1, ClusterVersion.V0_7));
        host.performed(new Effect.Ready(own.origin()));
        assertThat(host.replica.isReady()).isEqualTo(!wasTooSmall);
        assertThat(posted.contains(new Event.DetailChanged(Details.TOO_SMALL, MemberCapacities.LOADED)))
                .as("the next restart must know it too")
                .isEqualTo(wasTooSmall);
    }

    @Test
    void a_member_that_cannot_save_its_copy_remembers_this_but_is_not_too_small() {
        Node large = new Node("large", LARGE, "small");
        Node small = new Node("small", SMALL);
        large.put("k", 100, 1_000);
        run(100);
        small.isDiskFull = true;
        large.delete("k", 100);
        run(100);
        assertThat(small.replica.isReady()).isTrue();
        assertThat(small.details.has(Details.TOO_SMALL)).isFalse();
        assertThat(small.details.has(Details.UNSAVED)).isTrue();
        small.isDiskFull = false;
        run(10);
        assertThat(small.details.has(Details.UNSAVED)).isFalse();
        assertThat(small.details.has(Details.TOO_SMALL)).isFalse();
    }

    @Test
    void the_history_has_a_gap_when_an_empty_copy_replaces_a_saved_map_that_is_too_large() {
        Node large = new Node("large", LARGE, "small");
        Node small = new Node("small", LARGE);
        StateMap saved = new StateMap();
        for (int k = 1; k <= 100; k++) {
            saved.apply(
                    new StateRecordId(new Origin("gone", 1), k),
                    0,
                    new StateRecord(
                            k,
                            List.of(new Change(
                                    "k" + k, new byte[1_000], Lifetime.PERMANENT, Writes.NONE, Attributes.NONE)),
                            Attributes.NONE));
        }
        small.start(saved, SMALL);
        run(100);
        assertThat(small.replica.isReady()).isTrue();
        assertThat(small.keys()).isEqualTo(large.keys()).isEmpty();
        assertThat(small.replica.history().select("", true).horizon()).isPositive();
    }
}
