package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.Replica;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.sync.SyncMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A key is deleted while a watcher is disconnected. The other members remove tombstones at once.
class ResumeTest {

    private final TestNode writer = new TestNode("writer");
    private final TestNode other = new TestNode("other");
    private final TestNode own = new TestNode("own");
    private final List<TestNode> members = List.of(writer, other, own);
    private final ArrayDeque<Effect> answers = new ArrayDeque<>();
    private final List<String> problems = new ArrayList<>();
    private final Host host = new Host();
    private Replica replica;
    private Map<Origin, Long> cursor;
    private boolean isSecure;
    private long nanos;

    private final class Host extends TestReplicaHost {

        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            recordsMissing(read, upTo);
        }

        @Override
        public void send(long link, byte[] message) {
            try {
                SyncMessage answer = TestNode.answer(message, members.get((int) link).map);
                answers.add(new Effect.ReceiveState(link, new Message.StateSync(answer.encode())));
            } catch (InvalidStateException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public Status status() {
            List<Status.MemberStatus> all = members.stream()
                    .map(node -> new Member(node.origin, 1, true, 0, false, List.of("host:1"), "1"))
                    .map(member -> new Status.MemberStatus(member, Status.Reachability.CONNECTED))
                    .toList();
            return new Status(own.origin, true, all, List.of(), 0, 0, ClusterVersion.LOWEST, List.of());
        }

        @Override
        public boolean verifiesCopies() {
            return isSecure;
        }

        @Override
        public void append(StateRecord record) {
            record.changes().forEach(change -> problems.add("repeated " + change.key()));
        }

        @Override
        public void warn(String text) {
            problems.add(text);
        }

        @Override
        public void changed(List<StateEvent> events) {}

        @Override
        public void post(Event event) {}

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public long wallMillis() {
            return own.now;
        }
    }

    @BeforeEach
    void watchAValue() {
        own.receive(writer.put("key", "1"));
        cursor = own.map.versionVector();
    }

    private void deleteEverywhere() {
        writer.delete("key");
        members.forEach(node -> node.receiveAll(writer));
        writer.removeTombstones();
        other.removeTombstones();
        assertThat(writer.map.find("key")).isNull();
    }

    private void start(StateMap map, Limits limits) {
        replica = host.start(map.snapshot(), limits);
        if (map == own.map) {
            own.use(replica.map());
        }
        host.performed(new Effect.Accept(0, writer.origin.name()));
        host.performed(new Effect.Accept(1, other.origin.name()));
        host.performed(new Effect.Ready(own.origin));
    }

    private void run(int seconds) {
        for (int k = 0; k < seconds; k++) {
            nanos += Duration.ofSeconds(1).toNanos();
            host.wake();
            while (!answers.isEmpty()) {
                host.performed(answers.remove());
            }
        }
    }

    private void assertResumesWithTheDeletion() {
        Snapshot snapshot = replica.map().snapshot();
        assertThat(snapshot.canResume(cursor)).as("can resume").isTrue();
        assertThat(snapshot.changesSince(cursor, "")).singleElement().matches(KeyEntry::isTombstone);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_removable_tombstone_remains_for_a_minute(boolean secure) {
        isSecure = secure;
        deleteEverywhere();
        start(own.map, TestNode.LIMITS);
        run(59);
        assertResumesWithTheDeletion();

        run(11);
        assertThat(own.map.entries().hash()).isEqualTo(writer.map.entries().hash());
        assertThat(own.map.snapshot().canResume(cursor)).isFalse();
        assertThat(writer.map.entries().size()).isZero();
        assertThat(problems).isEmpty();
    }

    @Test
    void the_minute_begins_again_after_a_restart() {
        cursor = own.map.snapshot().cursor();
        deleteEverywhere();
        start(own.map, TestNode.LIMITS);
        run(50);
        start(new StateMap(own.map.snapshot()), TestNode.LIMITS);
        run(59);
        assertResumesWithTheDeletion();
    }

    @Test
    void the_minute_begins_again_after_another_deletion() {
        deleteEverywhere();
        start(own.map, TestNode.LIMITS);
        run(50);
        writer.put("key", "2");
        deleteEverywhere();
        run(59);
        assertResumesWithTheDeletion();
    }

    @Test
    void a_map_near_a_limit_removes_the_tombstone_at_once() {
        deleteEverywhere();
        for (Limits limits : List.of(
                new Limits(2, 1 << 20, 100), new Limits(1_000, own.map.entries().cost(), 100))) {
            start(new StateMap(own.map.snapshot()), limits);
            run(5);
            assertThat(replica.map().entries().size()).isZero();
        }
    }

    @Test
    void age_alone_removes_no_tombstone() {
        own.receive(writer.delete("key"));
        start(own.map, TestNode.LIMITS);
        run(300);
        assertResumesWithTheDeletion();
    }

    /// @param isSkipped whether the node has given up the record of the deletion
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_deletion_that_was_copied_without_its_tombstone_needs_a_reset(boolean isSkipped) {
        writer.delete("key");
        writer.removeTombstones();
        if (isSkipped) {
            own.map.skip(writer.origin, writer.map.applied(writer.origin));
        }
        own.syncFrom(writer);
        assertThat(own.get("key")).isNull();
        assertThat(own.map.snapshot().canResume(cursor)).isFalse();
    }
}
