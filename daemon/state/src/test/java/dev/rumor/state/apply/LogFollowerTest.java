package dev.rumor.state.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Where a restarted node continues to read a log.
class LogFollowerTest {

    private static final Origin WRITER = new Origin("writer", 1);

    private final StateMap map = new StateMap();
    private final Host host = new Host();
    private final List<LoggedRecord> log = new ArrayList<>();
    private final List<Long> reads = new ArrayList<>();

    private final class Host extends TestReplicaHost {

        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            reads.add(after);
            recordsRead(
                    read,
                    upTo,
                    log.stream().filter(each -> each.number() > after).toList());
        }
    }

    private void start(long... numbers) {
        host.start(map.snapshot(), TestNode.LIMITS);
        openLog(numbers);
    }

    private void openLog(long... numbers) {
        for (long number : numbers) {
            Change change = new Change("k" + number, new byte[1], Lifetime.PERMANENT, new Writes(0, List.of()));
            log.add(new LoggedRecord(number, number, new StateRecord(number, List.of(change)).encode()));
        }
        List<Position> ends =
                log.stream().map(each -> new Position(each.number(), 1)).toList();
        Event.StoredLog stored = new Event.StoredLog(WRITER, Position.START, ends, List.of(), List.of());
        host.occurred(new Event.Started(Optional.empty(), 0, List.of(stored), 0, List.of(), 1));
    }

    /// The saved map has this number from a copy, whose source had followed another continuation of the log.
    @ParameterizedTest
    @ValueSource(longs = {15, 25})
    void a_number_that_the_log_lacks_hides_no_record(long copied) {
        map.skip(WRITER, copied);
        start(10, 20);
        assertThat(host.replica.map().stream("").toList())
                .extracting(KeyEntry::key)
                .containsExactly("k10", "k20");
    }

    @Test
    void applied_records_are_not_read_again() {
        map.skip(WRITER, 10);
        start(10, 20);
        assertThat(reads).containsExactly(10L);
    }

    /// The log stores the records after the commit of the copy, and the process ends before the next commit.
    @ParameterizedTest
    @ValueSource(longs = {0, 10})
    void copied_records_are_read_once_after_a_crash(long read) {
        host.start();
        if (read > 0) {
            openLog(read);
        }
        host.replica.map().skip(WRITER, 30);
        host.stop();
        reads.clear();

        host.start(TestNode.LIMITS);
        openLog(20, 30);
        host.stop();
        host.start(TestNode.LIMITS);
        openLog();

        assertThat(reads).containsExactly(read);
    }

    /// The other log waits for the own one, whose next record is damaged.
    @Test
    void an_unreadable_own_log_is_not_read_in_a_loop() {
        ArrayDeque<Runnable> answers = new ArrayDeque<>();
        Change change = new Change("k", new byte[1_000], Lifetime.PERMANENT, new Writes(0, List.of()));
        List<LoggedRecord> large = List.of(new LoggedRecord(1, 1, new StateRecord(1, List.of(change)).encode()));
        TestReplicaHost small = new TestReplicaHost() {
            @Override
            public void read(long read, Origin origin, long after, long upTo) {
                answers.add(() ->
                        recordsRead(read, origin.equals(SELF) ? after : upTo, origin.equals(SELF) ? List.of() : large));
            }
        };
        small.start(map.snapshot(), new Limits(100, 1 << 20, 1_000, 1_000, 2_000, List.of()));
        small.performed(new Effect.Deliver(new Origin("other", 1), 0, 1));
        small.performed(new Effect.Deliver(TestReplicaHost.SELF, 0, 1));
        small.performed(new Effect.Ready(TestReplicaHost.SELF));
        for (int k = 0; k < 100 && !answers.isEmpty(); k++) {
            answers.remove().run();
        }
        assertThat(answers).isEmpty();
        assertThat(small.replica.map().get("k")).isNotNull();
    }
}
