package dev.rumor.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.history.Revision;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeletionWarningsTest {

    private static final long START = 1_800_000_000_000L;

    private final TestNode writer = new TestNode("writer");
    private final ArrayDeque<byte[]> requests = new ArrayDeque<>();
    private Duration elapsed = Duration.ZERO;

    private final TestReplicaHost host = new TestReplicaHost() {
        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            recordsRead(
                    read,
                    upTo,
                    writer.log.stream()
                            .filter(each ->
                                    each.id().number() > after && each.id().number() <= upTo)
                            .map(each -> new LoggedRecord(
                                    each.id().number(),
                                    each.clock(),
                                    each.record().encode()))
                            .toList());
        }

        @Override
        public void send(long link, byte[] message) {
            requests.add(message);
        }

        @Override
        public Status status() {
            Member self = new Member(SELF, 1, true, 0, false, List.of(), "1");
            return new Status(
                    SELF,
                    true,
                    List.of(new Status.MemberStatus(self, Status.Reachability.SELF)),
                    List.of(),
                    0,
                    0,
                    ClusterVersion.LOWEST,
                    List.of());
        }

        @Override
        public long nanos() {
            return elapsed.toNanos();
        }

        @Override
        public long wallMillis() {
            return START + elapsed.toMillis();
        }
    };

    /// A map from a release that has forgotten all deletions so far.
    private static StateMap upgraded() {
        TestNode node = new TestNode("old");
        node.now = START;
        node.delete("k");
        node.removeTombstones();
        return TestNode.withoutDeletions(node.map);
    }

    /// A map that has dropped a deletion of this age. All its deleted keys belong to one bucket.
    private static StateMap atLimit(Duration age) throws InvalidStateException {
        StateMap map = new StateMap();
        map.skip(new Origin("old", 1), 1);
        for (long key = 1; map.deletions().horizon().deleted() == 0; key++) {
            long timestamp = (START - age.toMillis()) << Run.CLOCK_COUNTER_BITS;
            byte[] one =
                    new Encoder().fixed(key).fixed(timestamp).bytes(new byte[1]).toBytes();
            map.mergeDeletions(Map.of(0, Bucket.decode(0, one)), List.of(), map.progress());
        }
        return map;
    }

    private void start(StateMap map) {
        host.start(map.snapshot(), TestNode.LIMITS);
        open();
    }

    private void open() {
        deliver();
        host.performed(new Effect.Ready(TestReplicaHost.SELF));
    }

    private void restart() {
        host.stop();
        host.start(TestNode.LIMITS);
        open();
    }

    private void deliver() {
        host.performed(new Effect.Deliver(writer.origin, 0, writer.map.applied(writer.origin)));
    }

    private void pass(Duration time) {
        elapsed = elapsed.plus(time);
        host.wake();
    }

    private void compare() throws InvalidStateException {
        host.performed(new Effect.Accept(1, "writer"));
        pass(Duration.ofMinutes(1));
        while (!requests.isEmpty()) {
            host.performed(new Effect.ReceiveState(
                    1,
                    new Message.StateSync(
                            TestNode.answer(requests.remove(), writer.map).encode())));
        }
    }

    private DeletionWarnings warnings() {
        return host.replica.deletionWarnings();
    }

    private List<Revision> history(String key) {
        return host.keys.query(
                host.replica.history().select(key, false),
                key,
                false,
                () -> {},
                view -> view.next().all());
    }

    @Test
    void late_writes_are_reported_once_and_shown_for_a_day_across_restarts() {
        start(upgraded());
        writer.put("k", "old");
        writer.put("other", "old");
        writer.now = START + 1;
        writer.put("k", "new");
        deliver();
        pass(Duration.ofHours(23));
        restart();

        assertThat(host.lateKeys).containsExactly("k", "other");
        assertThat(history("k")).map(Revision::isLate).containsExactly(true, false);
        assertThat(warnings().recentLateWrites()).isEqualTo(2);
        pass(Duration.ofHours(1));
        assertThat(warnings().recentLateWrites()).isZero();
    }

    @Test
    void a_crash_before_the_commit_loses_no_mark() {
        start(upgraded());
        host.isDiskHanging = true;
        writer.put("k", "old");
        deliver();
        host.isDiskHanging = false;
        host.start(TestNode.LIMITS);
        open();

        assertThat(history("k")).map(Revision::isLate).containsExactly(true);
        assertThat(warnings().recentLateWrites()).isOne();
    }

    @Test
    void a_copied_write_is_marked_and_its_record_is_not_reported_again() throws InvalidStateException {
        start(upgraded());
        writer.put("k", "old");
        compare();
        assertThat(history("k")).map(Revision::isLate).containsExactly(true);

        deliver();
        assertThat(history("k")).map(Revision::isLate).containsExactly(true);
        assertThat(host.lateKeys).containsExactly("k");
    }

    @Test
    void a_map_that_was_lost_reads_its_log_without_marks() {
        host.start(upgraded().snapshot(), TestNode.LIMITS);
        StoredMap rows = new StoredMap(host.store);
        rows.clear();
        rows.finish(StoredMap.Head.EMPTY);
        host.store.commit();
        writer.put("had", "old");
        host.start(TestNode.LIMITS);
        open();
        pass(Duration.ofSeconds(5));
        assertThat(history("had")).map(Revision::isLate).containsExactly(false);

        writer.put("k", "old");
        deliver();
        assertThat(host.lateKeys).containsExactly("k");
    }

    @Test
    void the_limit_causes_a_warning_on_one_day_of_the_month() throws InvalidStateException {
        start(atLimit(Duration.ofDays(3)));
        pass(Duration.ofHours(23));
        restart();
        assertThat(warnings().isRecentlyShortened()).isTrue();

        for (int day = 4; day < 40; day++) {
            pass(Duration.ofDays(1));
            restart();
            assertThat(warnings().isRecentlyShortened()).isFalse();
            assertThat(warnings().remembered().toDays()).isEqualTo(Math.min(day, 30));
        }
        assertThat(warnings().saved()).isEqualTo(DeletionWarnings.Saved.NONE);
    }

    @Test
    void an_upgrade_and_old_deletions_cause_no_warning() throws InvalidStateException {
        for (StateMap map : List.of(upgraded(), atLimit(Duration.ofDays(31)))) {
            start(map);
            assertThat(warnings().isRecentlyShortened()).isFalse();
            assertThat(warnings().remembered()).hasDays(30);
        }
    }
}
