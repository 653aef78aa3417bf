package dev.rumor.state.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.ReplicaEvent;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Runs a whole replica, whose commits wait until the test ends them.
class CommitPlannerTest {

    private static final Origin WRITER = new Origin("writer", 1);

    private final List<LoggedRecord> log = new ArrayList<>();
    private long last;
    private long nanos;

    private final TestReplicaHost host = new TestReplicaHost() {
        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            recordsRead(
                    read,
                    after + 1,
                    log.stream().filter(each -> each.number() == after + 1).toList());
        }

        @Override
        public Status status() {
            Member self = new Member(SELF, 1, true, 0, false, List.of(), "1");
            return new Status(
                    SELF,
                    true,
                    List.of(new Status.MemberStatus(self, Status.Reachability.CONNECTED)),
                    List.of(),
                    0,
                    0,
                    ClusterVersion.LOWEST,
                    List.of());
        }

        @Override
        public long nanos() {
            return nanos;
        }
    };

    @BeforeEach
    void start() {
        host.start();
        host.performed(new Effect.Ready(TestReplicaHost.SELF));
        host.isDiskHanging = true;
        assertThat(host.replica.phase()).isEqualTo(Phase.SERVING);
    }

    private void broadcast() {
        host.performed(new Effect.Deliver(WRITER, last, ++last));
    }

    private void write(String key, int bytes) {
        Change change = new Change(key, new byte[bytes], Lifetime.PERMANENT, new Writes(0, List.of()));
        log.add(new LoggedRecord(last + 1, last + 1, new StateRecord(last + 1, List.of(change)).encode()));
        broadcast();
    }

    private void trim() {
        host.performed(new Effect.Trim(List.of(new Effect.Removable(WRITER, last)), 0, 0));
    }

    private List<Long> trimmed() {
        return host.trims.stream()
                .map(each -> each.removable().getFirst().upTo())
                .toList();
    }

    private void update() {
        nanos += Duration.ofSeconds(5).toNanos();
        host.wake();
    }

    private void endCommit(boolean succeeds) {
        host.isDiskFull = !succeeds;
        host.handle(new ReplicaEvent.Committed(host.keys.commit(host.commits.remove())));
    }

    private StateMap saved() {
        StoredMap.Loaded loaded = new StoredMap(host.store).load(_ -> Long.MAX_VALUE);
        assertThat(loaded.isComplete()).isTrue();
        return new StateMap(loaded.map());
    }

    // --- times of commits

    @Test
    void small_changes_wait_for_the_next_update_and_an_idle_replica_commits_nothing() {
        write("a", 1);
        write("b", 1);
        assertThat(host.commits).isEmpty();
        update();
        endCommit(true);
        update();

        assertThat(host.commits).isEmpty();
        assertThat(saved().applied(WRITER)).isEqualTo(2);
    }

    @Test
    void many_new_origins_cause_one_commit() {
        for (int k = 0; k < 200; k++) {
            host.performed(new Effect.Deliver(new Origin("job", k), 0, 1));
        }
        update();
        endCommit(true);
        update();

        assertThat(host.commits).isEmpty();
        assertThat(saved().versionVector()).hasSize(200);
    }

    @Test
    void a_map_that_is_ahead_of_the_log_is_committed_once() {
        host.replica.map().skip(WRITER, 5);
        update();
        endCommit(true);
        update();

        assertThat(host.commits).isEmpty();
        assertThat(saved().applied(WRITER)).isEqualTo(5);
    }

    @Test
    void a_slow_commit_is_followed_by_one_commit_for_all_requests() {
        for (int k = 0; k < 3; k++) {
            write("a", 1);
            host.handle(ReplicaEvent.Signal.COMMIT_NEEDED);
            update();
        }
        assertThat(host.commits).hasSize(1);
        endCommit(true);
        endCommit(true);

        assertThat(host.commits).isEmpty();
        assertThat(saved().applied(WRITER)).isEqualTo(3);
    }

    @Test
    void the_changes_of_a_failed_commit_are_in_that_of_the_next_update() {
        write("a", 1);
        update();
        endCommit(false);
        write("b", 1);
        assertThat(host.commits).isEmpty();
        update();
        endCommit(false);
        update();
        endCommit(true);

        assertThat(saved().stream("").toList()).map(KeyEntry::key).containsExactly("a", "b");
    }

    @Test
    void the_map_pauses_while_a_commit_hangs() {
        for (int k = 0; k < 50; k++) {
            write("a", 200_000);
        }
        assertThat(host.commits).as("a large commit begins at once").hasSize(1);
        assertThat(host.replica.map().applied(WRITER)).isBetween(5L, 25L);

        host.isDiskHanging = false;
        host.finishCommits();
        assertThat(host.replica.map().applied(WRITER)).isEqualTo(50);
    }

    @Test
    void the_map_continues_on_a_full_disk() {
        host.isDiskHanging = false;
        host.isDiskFull = true;
        for (int k = 0; k < 50; k++) {
            write("a", 200_000);
        }
        assertThat(host.replica.map().applied(WRITER)).isEqualTo(50);
    }

    @Test
    void a_stop_commits_the_last_changes() {
        write("a", 1);
        update();
        write("b", 1);
        host.stop();

        assertThat(saved().stream("").toList()).hasSize(2);
    }

    // --- trims

    @Test
    void a_trim_waits_for_its_commit() {
        broadcast();
        trim();
        assertThat(trimmed()).isEmpty();
        endCommit(true);
        assertThat(trimmed()).containsExactly(1L);

        trim();
        assertThat(host.commits).isEmpty();
        assertThat(trimmed()).containsExactly(1L, 1L);
    }

    @Test
    void after_a_failed_commit_only_durable_records_are_trimmed() {
        write("a", 1);
        update();
        endCommit(true);
        write("a", 1);
        broadcast();
        trim();
        endCommit(false);
        trim();
        assertThat(trimmed()).containsOnly(1L);

        update();
        endCommit(true);
        trim();
        assertThat(trimmed()).last().isEqualTo(3L);
    }
}
