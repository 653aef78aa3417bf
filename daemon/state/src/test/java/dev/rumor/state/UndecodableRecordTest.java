package dev.rumor.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.sync.MapSync;
import dev.rumor.state.sync.SyncMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// A newer member writes a record that this node cannot decode.
class UndecodableRecordTest {

    private static final Origin OWN = new Origin("older", 1);
    private static final Origin NEWER = new Origin("newer", 1);
    private static final byte UNKNOWN_FORMAT = 99;

    private final StateMap newerMap = new StateMap();
    private final List<LoggedRecord> log = new ArrayList<>();
    private final Host host = new Host();
    private final Replica replica = host.start();
    private final List<String> reports = new ArrayList<>();
    private final ArrayDeque<byte[]> answers = new ArrayDeque<>();
    private UnaryOperator<byte[]> answerFormat = UnaryOperator.identity();
    private List<Origin> origins = List.of(NEWER, OWN);
    private boolean isTrimmed;
    private boolean isDiskStalled;
    private long nanos;

    private final class Host extends TestReplicaHost {

        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            if (isTrimmed) {
                recordsMissing(read, upTo);
            } else if (!isDiskStalled) {
                recordsRead(read, upTo, log.subList((int) after, (int) upTo));
            }
        }

        @Override
        public void send(long link, byte[] message) {
            try {
                if (SyncMessage.decode(message) instanceof SyncMessage.Request request) {
                    answers.add(
                            answerFormat.apply(MapSync.answer(request, newerMap).encode()));
                }
            } catch (InvalidStateException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public Status status() {
            List<Status.MemberStatus> members = origins.stream()
                    .map(origin -> new Member(origin, 1, true, 0, false, List.of(), "1"))
                    .map(member -> new Status.MemberStatus(member, Status.Reachability.CONNECTED))
                    .toList();
            return new Status(OWN, true, members, List.of(), 0, 0, ClusterVersion.LOWEST, List.of());
        }

        @Override
        public void warn(String text) {
            reports.add(text);
        }

        @Override
        public long nanos() {
            return nanos;
        }
    }

    private Effect.Trim limit(Effect.Trim trim) {
        host.performed(trim);
        return host.trims.removeLast();
    }

    private static byte[] inUnknownFormat(byte[] bytes) {
        bytes[0] = UNKNOWN_FORMAT;
        return bytes;
    }

    /// The newer member writes three keys. The second one has an unknown format.
    private void receiveRecords() {
        for (String key : List.of("before", "unknown", "after")) {
            long number = log.size() + 1;
            Change change = new Change(key, key.getBytes(UTF_8), Lifetime.PERMANENT, new Writes(0, List.of()));
            StateRecord record = new StateRecord(number, List.of(change));
            newerMap.apply(new StateRecordId(NEWER, number), number, record);
            log.add(new LoggedRecord(number, number, number == 2 ? inUnknownFormat(record.encode()) : record.encode()));
        }
        host.performed(new Effect.Deliver(NEWER, 0, log.size()));
        host.performed(new Effect.Ready(OWN));
    }

    private void runWithTheNewerMember(int seconds) {
        host.performed(new Effect.Accept(1, NEWER.name()));
        for (int k = 0; k < seconds; k++) {
            nanos += Duration.ofSeconds(1).toNanos();
            host.wake();
            while (!answers.isEmpty()) {
                host.performed(new Effect.ReceiveState(1, new Message.StateSync(answers.remove())));
            }
        }
    }

    private static List<String> keys(StateMap map) {
        return map.stream("").toList().stream().map(KeyEntry::key).toList();
    }

    @Test
    void the_node_stops_before_the_record_and_reports_it() {
        receiveRecords();
        assertThat(replica.map().applied(NEWER)).isEqualTo(1);
        assertThat(keys(replica.map())).containsExactly("before");
        assertThat(replica.isReady()).isTrue();
        assertThat(reports.getFirst()).contains(NEWER.recordId(2), "format 99", "update Rumor on this host");
    }

    @Test
    void the_newer_member_loses_no_key_when_it_compares_the_maps() throws InvalidStateException {
        receiveRecords();
        MapSync sync = new MapSync(newerMap, 1, false);
        SyncMessage next = sync.start(SyncMessage.ProgressMode.ALWAYS);
        while (next != null) {
            next = TestNode.exchange(sync, next, replica.map(), new ArrayList<>());
        }
        assertThat(keys(newerMap)).containsExactly("after", "before", "unknown");
    }

    @Test
    void the_node_repeats_the_report_until_it_has_copied_the_change() {
        receiveRecords();
        answerFormat = UndecodableRecordTest::inUnknownFormat;
        reports.clear();
        runWithTheNewerMember(60);
        assertThat(reports).anyMatch(each -> each.contains(NEWER.recordId(2)));
        assertThat(replica.map().applied(NEWER)).isEqualTo(1);

        answerFormat = UnaryOperator.identity();
        runWithTheNewerMember(60);
        assertThat(keys(replica.map())).containsExactly("after", "before", "unknown");
        reports.clear();
        runWithTheNewerMember(60);
        assertThat(reports).isEmpty();
    }

    @Test
    void an_invalid_record_of_release_0_2_is_reported_and_skipped() {
        Change overflow = new Change("k", new byte[0], Lifetime.until(-1), new Writes(0, List.of()));
        log.add(new LoggedRecord(1, 1, new StateRecord(1, List.of(overflow)).encode()));
        host.performed(new Effect.Deliver(NEWER, 0, 1));
        assertThat(replica.map().applied(NEWER)).isEqualTo(1);
        assertThat(reports).singleElement().asString().contains("is invalid, and no node applies it");
    }

    @Test
    void the_record_remains_in_the_log_until_its_origin_is_removed() {
        receiveRecords();
        Effect.Trim trim = new Effect.Trim(List.of(new Effect.Removable(NEWER, 3)), 0, 0);
        assertThat(limit(trim).removable()).containsExactly(new Effect.Removable(NEWER, 1));
        origins = List.of(OWN);
        assertThat(limit(trim)).isEqualTo(trim);
    }

    /// The source of the copy can have given these records up, so this log can be the last one with their changes.
    @Test
    void records_that_a_copy_covers_remain_in_the_log_until_they_were_read() {
        isDiskStalled = true;
        receiveRecords();
        runWithTheNewerMember(60);
        assertThat(replica.map().applied(NEWER)).isEqualTo(3);
        Effect.Trim trim = new Effect.Trim(List.of(new Effect.Removable(NEWER, 3)), 0, 0);
        assertThat(limit(trim).removable()).allMatch(each -> each.upTo() == 0);
    }

    @Test
    void trimmed_records_are_not_given_up_while_a_member_answers_in_an_unknown_format() {
        isTrimmed = true;
        answerFormat = UndecodableRecordTest::inUnknownFormat;
        receiveRecords();
        runWithTheNewerMember(120);
        assertThat(replica.map().applied(NEWER)).isZero();
        assertThat(reports).anyMatch(each -> each.contains("update Rumor on this host"));
    }
}
