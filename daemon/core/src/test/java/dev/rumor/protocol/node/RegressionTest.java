package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Defects of earlier versions, caused by hostile peers or by rare sequences of events.
class RegressionTest extends BothVersions {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Origin PEER = new Origin("peer", 1);

    private TestHost host = started("victim");

    RegressionTest(ClusterVersion version) {
        super(version);
    }

    private void connect() {
        host.connectScripted(1, PEER);
    }

    private List<Effect> send(Message message) {
        return host.handle(new Event.Received(1, message));
    }

    private static Member member(Origin origin) {
        return new Member(origin, 1, true, 1, false, List.of(origin.name() + ":1"), TestHost.SOFTWARE);
    }

    private void broadcast() {
        host.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ONE, TestHost.WALL_MILLIS));
    }

    private void assertWorks() {
        int before = host.effects(Effect.Acknowledge.class).size();
        broadcast();
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Acknowledge.class)).hasSize(before + 1);
    }

    @Test
    void an_answer_that_goes_backwards_is_ignored() {
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        send(new Message.Runs(new Message.Delivery(false, false), List.of(run)));
        Position target = new Position(20, 1);
        send(new Message.Vector(List.of(new Message.Stored(PEER, target, target, 1, 1)), false, false, false));
        send(new Message.Unavailable(PEER, run.end(), new Position(5, 1), true));
        TestHost.pass(SECOND, host);
        assertWorks();
    }

    @Test
    void a_peer_cannot_advance_the_log_of_this_node() {
        connect();
        assertWorks();
        Position last = host.runs(host.origin()).getLast().end();
        send(new Message.Unavailable(host.origin(), last, new Position(Position.MAX_NUMBER, 1), true));
        TestHost.pass(SECOND, host);
        assertWorks();
    }

    @Test
    void a_node_whose_record_numbers_are_exhausted_continues_with_a_new_tag() {
        Origin origin = new Origin("victim", 7);
        Position last = new Position(Position.MAX_NUMBER, 99);
        Event.StoredLog log = new Event.StoredLog(origin, Position.START, List.of(last), List.of(), List.of());
        host = new TestHost(settings("victim"));
        host.start(new Event.Started(Optional.of(origin), 1, List.of(log), 150, List.of(), TestHost.WALL_MILLIS));
        assertWorks();
        assertThat(host.origin()).isNotEqualTo(origin);
    }

    @Test
    void a_node_can_write_after_a_peer_has_sent_too_many_origins() {
        connect();
        Position end = new Position(5, 5);
        for (int k = 0; k < 101; k++) {
            List<Message.Stored> stored = new ArrayList<>();
            for (int j = 0; j < 1_000; j++) {
                stored.add(new Message.Stored(new Origin("o" + k + "-" + j, 1), end, end, 1, 1));
            }
            send(new Message.Vector(stored, false, false, false));
        }
        assertWorks();
    }

    @Test
    void an_absence_with_an_impossible_version_does_not_cause_endless_announcements() {
        connect();
        send(new Message.Entries(List.of(new Absence(host.origin(), Member.MAX_VERSION)), false));
        TestHost.pass(SECOND, host);
        int before = host.effects(Effect.SaveEntry.class).size();
        for (int k = 0; k < 100; k++) {
            send(new Message.Ping(k));
        }
        assertThat(host.effects(Effect.SaveEntry.class).size() - before).isLessThan(5);
    }

    @Test
    void records_that_are_written_while_their_log_is_divided_remain_readable() {
        connect();
        assertWorks();
        assertWorks();
        Origin origin = host.origin();
        host.isDiskBlocked = true;
        broadcast();
        send(new Message.Entries(
                List.of(new Branch(origin, host.runs(origin).get(1).end())), false));
        host.isDiskBlocked = false;
        TestHost.pass(SECOND, host);
        for (Status.LogStatus log : host.node.status().logs()) {
            List<Run> runs = host.runs(log.origin());
            assertThat(runs.isEmpty() ? log.begin() : runs.getLast().end()).isEqualTo(log.stored());
        }
    }

    @Test
    void records_are_moved_to_a_branch_that_peers_have_offered_during_a_write() {
        connect();
        assertWorks();
        Origin origin = host.origin();
        Branch branch = new Branch(origin, host.runs(origin).getFirst().end());
        host.isDiskBlocked = true;
        broadcast();
        send(new Message.Entries(List.of(branch), false));
        send(new Message.Receipts(List.of(new Message.Receipt(PEER, 1, 1, branch.target(), branch.first()))));
        host.isDiskBlocked = false;
        TestHost.pass(SECOND, host);
        assertThat(host.runs(branch.target())).hasSize(2);
    }

    @Test
    void a_client_waits_for_its_records_after_they_were_moved_to_a_branch() {
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        Origin origin = host.origin();
        host.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ALL, TestHost.WALL_MILLIS));
        Position written = host.runs(origin).getFirst().end();
        Branch branch = new Branch(origin, written);
        send(new Message.Entries(List.of(branch), false));
        connect(); // the node has closed the connection, because it has a new origin
        int members = (int) (Hash.of(origin) + Hash.of(PEER));
        Run other = TestHost.run(origin, Position.START, written.number() + 1, 1, 5);
        send(new Message.Runs(new Message.Delivery(false, false), List.of(other)));
        send(new Message.Commits(List.of(new Message.Commit(origin, other.end(), 2, members, true))));
        assertThat(host.effects(Effect.Confirm.class)).isEmpty();
        send(new Message.Commits(List.of(new Message.Commit(branch.target(), written, 2, members, true))));
        assertThat(host.effects(Effect.Confirm.class)).hasSize(1);
    }

    @Test
    void all_connected_peers_get_a_branch_before_its_records() {
        host = TestHost.started(settings("victim").withTree(new Settings.Tree(2, 2)));
        for (int link = 1; link <= 4; link++) {
            Origin peer = new Origin("peer" + link, 1);
            host.connectScripted(link, peer);
            host.handle(new Event.Received(link, new Message.Entries(List.of(member(peer)), false)));
        }
        TestHost.pass(SECOND, host);
        Branch branch = new Branch(PEER, new Position(5, 5));
        List<Effect.Send> sent = TestHost.only(send(new Message.Entries(List.of(branch), false)), Effect.Send.class);
        assertThat(sent)
                .contains(new Effect.Send(List.of(1L, 2L, 3L, 4L), new Message.Entries(List.of(branch), false)));
    }

    @Test
    void a_node_receives_the_first_run_of_a_branch_from_a_peer_that_does_not_know_the_branch() {
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        Branch branch = new Branch(PEER, run.end());
        send(new Message.Entries(List.of(branch), false));
        send(new Message.Runs(new Message.Delivery(false, false), List.of(run)));
        assertThat(host.runs(branch.target())).containsExactly(run.withOrigin(branch.target()));
    }

    @Test
    void the_vector_of_a_peer_that_was_still_joining_is_not_complete() {
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        send(new Message.Vector(List.of(), true, false, false));
        assertThat(host.node.status().isCaughtUp()).isFalse();
        send(new Message.Vector(List.of(), true, false, true));
        assertThat(host.node.status().isCaughtUp()).isTrue();
    }

    @Test
    void a_leaving_member_waits_for_a_slow_confirmation_of_its_removal() {
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        host.handle(new Event.LeaveRequested(7, SECOND.multipliedBy(30)));
        send(new Message.Vector(List.of(), true, false, true));
        Message.Ping ping = host.sent(Message.Ping.class).getLast();
        TestHost.pass(SECOND.multipliedBy(5), host);
        send(new Message.Pong(ping.number()));
        assertThat(host.effects(Effect.Reject.class)).isEmpty();
        assertThat(host.effects(Effect.Complete.class)).containsExactly(new Effect.Complete(7));
    }

    @Test
    void a_member_remains_if_its_only_peer_ends_before_it_confirms_the_removal() {
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        host.handle(new Event.LeaveRequested(7, SECOND.multipliedBy(30)));
        send(new Message.Vector(List.of(), true, false, true));
        host.handle(new Event.Disconnected(1));
        assertThat(host.effects(Effect.Complete.class)).isEmpty();
        assertThat(host.effects(Effect.Reject.class).getFirst().reason()).contains("no other member has confirmed");
        assertThat(host.node.status().members()).hasSize(2);
    }

    @Test
    void an_idle_member_can_leave() {
        TestHost one = started("a");
        TestHost other = started("b");
        TestHost.connect(1, one, other);
        TestHost.pass(SECOND.multipliedBy(3), one, other);
        one.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ONE, TestHost.WALL_MILLIS));
        TestHost.pass(SECOND.multipliedBy(60), one, other);
        one.handle(new Event.LeaveRequested(7, SECOND.multipliedBy(30)));
        TestHost.pass(SECOND.multipliedBy(40), one, other);
        assertThat(one.effects(Effect.Reject.class)).isEmpty();
        assertThat(one.effects(Effect.Complete.class)).hasSize(1);
    }

    @Test
    void members_stop_to_exchange_receipts_for_the_records_of_an_absent_origin() {
        TestHost[] hosts = {started("a"), started("b"), started("c")};
        TestHost.connect(1, hosts[0], hosts[1]);
        TestHost.connect(2, hosts[0], hosts[2]);
        TestHost.connect(3, hosts[1], hosts[2]);
        TestHost.pass(SECOND.multipliedBy(3), hosts);
        hosts[2].handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ALL, TestHost.WALL_MILLIS));
        TestHost.settle(hosts);
        hosts[2].disconnect(2);
        hosts[2].disconnect(3);
        TestHost.pass(SECOND.multipliedBy(10), hosts);
        assertThat(hosts[0].sent(Message.Receipts.class)).hasSizeLessThan(10);
    }

    @Test
    void members_are_asked_twice_for_each_damaged_range_before_it_is_skipped() {
        TestHost one = started("a");
        TestHost other = started("b");
        TestHost.connect(1, one, other);
        TestHost.pass(SECOND.multipliedBy(3), one, other);
        for (int request = 1; request <= 3; request++) {
            one.handle(new Event.BroadcastRequested(
                    request, new Run.Draft(List.of(new byte[9])), Quorum.ONE, TestHost.WALL_MILLIS));
        }
        TestHost.pass(SECOND, one, other);
        List<Run> runs = one.runs(one.origin());
        for (Run run : List.of(runs.get(0), runs.get(2))) {
            one.handle(new Event.Damaged(run.origin(), new Gap(run.previous(), run.end())));
            other.handle(new Event.Damaged(run.origin(), new Gap(run.previous(), run.end())));
        }
        TestHost.pass(SECOND.multipliedBy(20), one, other);
        assertThat(one.effects(Effect.Skip.class)).hasSize(2);
        assertThat(one.sent(Message.Fetch.class).stream()
                        .flatMap(fetch -> fetch.missing().stream())
                        .map(Message.Missing::after))
                .containsExactly(
                        runs.get(0).previous(),
                        runs.get(0).previous(),
                        runs.get(2).previous(),
                        runs.get(2).previous());
    }

    /// Damages the only record of this node, and lets time pass until it asks the peer for it.
    private Message.Unavailable requestDamagedRecord() {
        connect();
        assertWorks();
        Run run = host.runs(host.origin()).getFirst();
        host.handle(new Event.Damaged(run.origin(), new Gap(run.previous(), run.end())));
        TestHost.pass(SECOND, host);
        assertThat(host.sent(Message.Fetch.class)).hasSize(1);
        return new Message.Unavailable(run.origin(), run.previous(), Position.START, false);
    }

    @Test
    void an_answer_that_arrives_twice_counts_once() {
        Message answer = requestDamagedRecord();
        send(answer);
        TestHost.pass(SECOND, host);
        send(answer);
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Skip.class)).isEmpty();
        TestHost.pass(SECOND, host);
        send(answer);
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Skip.class)).hasSize(1);
    }

    @Test
    void records_are_not_skipped_before_members_that_are_not_active_were_asked() {
        Message answer = requestDamagedRecord();
        Member joining = new Member(new Origin("c", 1), 1, false, 1, false, List.of("c:1"), TestHost.SOFTWARE);
        send(new Message.Entries(List.of(joining), false));
        for (int round = 0; round < 5; round++) {
            send(answer);
            TestHost.pass(SECOND.multipliedBy(3), host);
        }
        assertThat(host.effects(Effect.Skip.class)).isEmpty();
    }

    @Test
    void an_answer_for_other_records_does_not_count() {
        connect();
        assertWorks();
        assertWorks();
        List<Run> runs = host.runs(host.origin());
        for (Run run : runs.reversed()) {
            host.handle(new Event.Damaged(run.origin(), new Gap(run.previous(), run.end())));
            TestHost.pass(SECOND.multipliedBy(3), host);
            send(new Message.Unavailable(run.origin(), run.previous(), Position.START, false));
            TestHost.pass(SECOND, host);
        }
        assertThat(host.effects(Effect.Skip.class)).isEmpty();
    }

    @Test
    void a_member_is_asked_again_after_it_has_started_again() {
        Member unreachable = member(new Origin("c", 1));
        Message answer = requestDamagedRecord();
        send(new Message.Entries(List.of(member(PEER), unreachable), false));
        send(answer);
        TestHost.pass(SECOND.multipliedBy(3), host);
        assertThat(host.sent(Message.Fetch.class)).hasSize(1);
        send(new Message.Entries(List.of(member(PEER).withVersion(2, true)), false));
        TestHost.pass(SECOND.multipliedBy(3), host);
        assertThat(host.sent(Message.Fetch.class)).hasSizeGreaterThan(1);
    }

    private void receive(Run... runs) {
        send(new Message.Runs(new Message.Delivery(false, false), List.of(runs)));
    }

    @Test
    void records_that_wait_for_earlier_ones_are_used_after_a_gap() {
        connect();
        Run first = TestHost.run(PEER, Position.START, 10, 1, 5);
        Run second = TestHost.run(PEER, first.end(), 11, 1, 5);
        receive(second);
        send(new Message.Unavailable(PEER, Position.START, first.end(), true));
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Skip.class)).hasSize(1);
        assertThat(host.runs(PEER)).containsExactly(second);
    }

    @Test
    void records_that_wait_for_earlier_ones_can_belong_to_a_branch() {
        connect();
        Run common = TestHost.run(PEER, Position.START, 10, 1, 5);
        Run branched = TestHost.run(PEER, common.end(), 20, 1, 5);
        receive(branched);
        send(new Message.Entries(List.of(new Branch(PEER, branched.end())), false));
        receive(common);
        assertThat(host.runs(PEER)).containsExactly(common);
    }

    @Test
    void damaged_records_are_not_replaced_by_those_of_another_continuation() {
        connect();
        Run damaged = TestHost.run(PEER, Position.START, 10, 1, 5, 5);
        Run other = TestHost.run(PEER, Position.START, 9, 1, 5);
        receive(damaged);
        host.handle(new Event.Damaged(PEER, new Gap(Position.START, damaged.end())));
        TestHost.pass(SECOND, host);
        receive(other);
        assertThat(host.runs(PEER)).containsExactly(damaged);
        assertThat(host.sent(Message.History.class)).hasSize(1);
    }

    @Test
    void records_are_removed_only_if_the_current_members_have_stored_them() {
        host = TestHost.started(settings("victim")
                .withRetention(new Settings.Retention(0, 1 << 20, Duration.ZERO, Settings.WhenFull.REFUSE)));
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        receive(run);
        int own = (int) Hash.of(host.origin());
        int replaced = own + (int) Hash.of(new Origin("peer", 2));
        send(new Message.Commits(List.of(new Message.Commit(PEER, run.end(), 2, replaced, true))));
        TestHost.pass(SECOND, host);
        assertThat(host.runs(PEER)).containsExactly(run);
        int current = own + (int) Hash.of(PEER);
        send(new Message.Commits(List.of(new Message.Commit(PEER, run.end(), 2, current, true))));
        TestHost.pass(SECOND, host);
        assertThat(host.runs(PEER)).isEmpty();
    }

    @Test
    void a_log_that_grows_fast_is_trimmed_without_a_pause() {
        host = TestHost.started(settings("victim")
                .withRetention(new Settings.Retention(0, 4 << 20, Duration.ZERO, Settings.WhenFull.REFUSE)));
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        Run first = TestHost.run(PEER, Position.START, 10, 1, 600_000);
        Run second = TestHost.run(PEER, first.end(), 20, 1, 600_000);
        receive(first);
        int members = (int) Hash.of(host.origin()) + (int) Hash.of(PEER);
        send(new Message.Commits(List.of(new Message.Commit(PEER, first.end(), 2, members, true))));
        receive(second);
        assertThat(host.runs(PEER)).containsExactly(second);
    }

    @Test
    void damaged_records_are_repaired_although_the_log_is_full() {
        host = TestHost.started(settings("victim")
                .withRetention(new Settings.Retention(0, 100, Duration.ZERO, Settings.WhenFull.REFUSE)));
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 200);
        Message.Stored stored = new Message.Stored(PEER, run.end(), run.end(), 1, 1);
        send(new Message.Vector(List.of(stored), false, false, false));
        TestHost.pass(SECOND, host);
        receive(run);
        Position later = new Position(20, 1);
        send(new Message.Vector(
                List.of(new Message.Stored(new Origin("a", 1), later, Position.START, 0, 0)), false, false, false));
        host.handle(new Event.Damaged(PEER, new Gap(Position.START, run.end())));
        TestHost.pass(SECOND, host);
        assertThat(host.sent(Message.Fetch.class).stream()
                        .flatMap(fetch -> fetch.missing().stream())
                        .map(Message.Missing::origin))
                .containsExactly(PEER, new Origin("a", 1), PEER);
    }

    @Test
    void an_answer_does_not_count_after_its_records_were_moved_to_a_branch() {
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        send(new Message.Runs(new Message.Delivery(false, false), List.of(run)));
        Position first = new Position(20, 1);
        send(new Message.Vector(List.of(new Message.Stored(PEER, first, first, 1, 1)), false, false, false));
        TestHost.pass(SECOND, host);
        host.handle(new Event.Received(1, new Message.Unavailable(PEER, run.end(), first, true)));
        send(new Message.Entries(List.of(new Branch(PEER, first)), false));
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Skip.class)).isEmpty();
    }

    @Test
    void a_gap_does_not_end_with_records_that_were_moved_to_a_branch() {
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        send(new Message.Entries(List.of(new Branch(PEER, run.end())), false));
        Message.Stored stored = new Message.Stored(PEER, run.end(), run.end(), 1, 1);
        send(new Message.Vector(List.of(stored), false, false, false));
        TestHost.pass(SECOND, host);
        send(new Message.Unavailable(PEER, Position.START, run.end(), true));
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Skip.class)).isEmpty();
    }

    @Test
    void commits_are_announced_although_their_records_were_removed() {
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        assertWorks();
        assertWorks();
        Position committed = host.runs(host.origin()).getFirst().end();
        Position last = host.runs(host.origin()).getLast().end();
        send(new Message.Receipts(List.of(new Message.Receipt(PEER, 1, 1, host.origin(), committed))));
        host.handle(new Event.Trimmed(List.of(new Event.LogBegin(host.origin(), last)), 0));
        TestHost.pass(SECOND.multipliedBy(6), host);
        assertThat(host.sent(Message.Commits.class)
                        .getFirst()
                        .commits()
                        .getFirst()
                        .upTo())
                .isEqualTo(committed);
    }

    @Test
    void a_member_whose_clock_is_ahead_counts_in_comparisons() {
        connect();
        TestHost.pass(Duration.ofMillis(1_100), host); // the peer has time to answer the list of the handshake
        long ahead = TestHost.WALL_MILLIS + Duration.ofHours(1).toMillis();
        long cutoff = TestHost.WALL_MILLIS << Run.CLOCK_COUNTER_BITS;
        host.effects.clear();
        send(new Message.Digest(cutoff, 0, 0, 0));
        assertThat(host.sent(Message.Summary.class)).isEmpty();
        send(new Message.Entries(List.of(member(PEER).withVersion(ahead, true)), false));
        send(new Message.Digest(cutoff, 0, 0, 0));
        assertThat(host.sent(Message.Summary.class)).hasSize(1);
    }

    /// Another process with a copy of the directory can have sent a receipt with a version between the two.
    @Test
    void the_receipt_of_a_member_that_has_started_again_is_forwarded() {
        connect();
        Origin absent = new Origin("absent", 1);
        Origin member = new Origin("member", 1);
        for (int version = 1; version <= 2; version++) {
            Message.Receipt receipt = new Message.Receipt(member, version, 1, absent, new Position(5, 5));
            send(new Message.Receipts(List.of(receipt)));
            TestHost.pass(SECOND, host);
            assertThat(host.sent(Message.Receipts.class).getLast().receipts()).contains(receipt);
        }
    }

    @Test
    void records_are_not_confirmed_because_members_have_stored_those_of_a_copy() {
        connect();
        Origin origin = host.origin();
        send(new Message.Entries(List.of(member(PEER)), false));
        host.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ALL, TestHost.WALL_MILLIS));
        Position last = host.runs(origin).getLast().end();
        Position other = new Position(last.number() + 10, 1);
        Message.Vector vector =
                new Message.Vector(List.of(new Message.Stored(origin, other, other, 2, 1)), true, false, true);
        send(vector); // the node gets a new origin and closes the connection
        connect();
        send(vector);
        TestHost.pass(SECOND, host);
        send(new Message.Unavailable(origin, last, other, true));
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Skip.class)).isNotEmpty();
        send(vector);
        assertThat(host.effects(Effect.Confirm.class)).isEmpty();
        host.handle(new Event.Trimmed(List.of(new Event.LogBegin(origin, other)), 9));
        send(vector);
        assertThat(host.effects(Effect.Confirm.class)).isEmpty();
    }

    /// The clock of the peer was ahead before, so the entry of its former directory has a higher version.
    @Test
    void a_late_message_of_a_process_with_a_removed_directory_does_not_stop_its_successor() {
        connect();
        Origin former = new Origin("peer", 9);
        send(new Message.Entries(List.of(new Removal(former, Removal.Reason.REPLACED, 1, 0)), false));
        host.handle(new Event.Connected(2, false));
        Message hello =
                new Message.Hello("test", Message.PROTOCOL, former, 2, 5, true, 0, TestHost.SOFTWARE, version, null);
        host.handle(new Event.Received(2, hello));
        send(new Message.Pong(2));
        assertThat(host.effects(Effect.Close.class))
                .extracting(Effect.Close::link)
                .containsExactly(2L);
    }

    @Test
    void records_are_removed_although_the_host_has_kept_them_at_first() {
        Settings.Retention retention = new Settings.Retention(100, 1_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        host = TestHost.started(settings("victim").withRetention(retention));
        host.isKeepingRecords = true;
        broadcast();
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Trim.class)).isNotEmpty();
        assertThat(host.storedBytes()).isPositive();
        host.isKeepingRecords = false;
        TestHost.pass(SECOND.multipliedBy(10), host);
        assertThat(host.storedBytes()).isZero();
    }

    /// The peer cannot divide its log any more, so all members have to continue at the same position.
    @Test
    void a_log_continues_after_trimmed_records_that_include_the_begin_of_a_branch() {
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        Branch branch = new Branch(PEER, new Position(20, 1));
        Run later = TestHost.run(branch.target(), Position.START, 25, 1, 5);
        send(new Message.Entries(List.of(branch), false));
        send(new Message.Runs(new Message.Delivery(false, false), List.of(run, later)));
        send(new Message.Unavailable(PEER, run.end(), later.end(), true));
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Skip.class))
                .containsExactly(new Effect.Skip(PEER, new Gap(run.end(), later.end())));
    }

    @Test
    void the_branch_of_a_branch_can_arrive_first() {
        connect();
        Run first = TestHost.run(PEER, Position.START, 10, 1, 5);
        Run second = TestHost.run(PEER, first.end(), 20, 1, 5);
        receive(first, second);
        Branch outer = new Branch(PEER, first.end());
        Branch inner = new Branch(outer.target(), second.end());
        send(new Message.Entries(List.of(inner), false));
        send(new Message.Entries(List.of(outer), false));
        assertThat(host.runs(outer.target())).containsExactly(first.withOrigin(outer.target()));
        assertThat(host.runs(inner.target())).containsExactly(second.withOrigin(inner.target()));
    }

    @Test
    void damaged_records_are_not_skipped_while_their_repair_is_written() {
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        receive(run);
        host.handle(new Event.Damaged(PEER, new Gap(Position.START, run.end())));
        host.isDiskBlocked = true;
        receive(run);
        send(new Message.Unavailable(PEER, Position.START, run.end(), true));
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Skip.class)).isEmpty();
    }

    @Test
    void a_closed_log_is_not_announced_as_stored_by_later_members() {
        Origin removed = new Origin("removed", 1);
        Position end = new Position(10, 1);
        Event.StoredLog log = new Event.StoredLog(removed, end, List.of(), List.of(), List.of());
        Removal removal = new Removal(removed, Removal.Reason.LEFT, 1, end.number());
        host = new TestHost(settings("collector"));
        host.start(new Event.Started(
                Optional.empty(), 0, List.of(log), 0, List.of(member(PEER), removal), TestHost.WALL_MILLIS));
        connect();
        TestHost.pass(SECOND.multipliedBy(6), host);
        assertThat(host.sent(Message.Commits.class)).isEmpty();
    }

    @Test
    void records_are_committed_again_although_the_receipt_of_a_new_member_was_lost() {
        assertWorks();
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        TestHost.pass(SECOND.multipliedBy(10), host);
        send(host.sent(Message.Digest.class).getLast());
        Message.Vector question = host.sent(Message.Vector.class).getLast();
        assertThat(question.isAnswerRequired()).isTrue();
        send(new Message.Vector(question.stored(), true, false, true));
        TestHost.pass(SECOND.multipliedBy(6), host);
        assertThat(host.sent(Message.Commits.class).getLast().commits())
                .extracting(Message.Commit::members)
                .containsExactly(2);
    }

    @Test
    void logs_are_divided_if_they_differ_at_the_last_trimmed_record() {
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        receive(run);
        host.handle(new Event.Trimmed(List.of(new Event.LogBegin(PEER, run.end())), run.cost()));
        Position other = new Position(10, -1);
        List<Effect> effects = send(new Message.History(PEER, List.of(Position.START, other), List.of()));
        assertThat(effects).contains(new Effect.SaveEntry(new Branch(PEER, other)));
    }

    @Test
    void logs_are_divided_if_they_begin_to_differ_in_a_gap_of_the_peer() {
        connect();
        Run first = TestHost.run(PEER, Position.START, 10, 1, 5);
        Run second = TestHost.run(PEER, first.end(), 20, 1, 5);
        receive(first, second);
        Gap gap = new Gap(Position.START, new Position(15, 1));
        List<Position> positions = List.of(gap.after(), gap.upTo(), new Position(30, 1));
        List<Effect> effects = send(new Message.History(PEER, positions, List.of(gap)));
        assertThat(effects).contains(new Effect.SaveEntry(new Branch(PEER, second.end())));
    }

    @Test
    void records_are_not_reported_as_lost_while_their_repair_is_written() {
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5);
        receive(run);
        host.handle(new Event.Damaged(PEER, new Gap(Position.START, run.end())));
        host.isDiskBlocked = true;
        receive(run);
        send(new Message.Fetch(List.of(new Message.Missing(PEER, Position.START, 10))));
        assertThat(host.sent(Message.Unavailable.class)).isEmpty();
    }

    @Test
    void a_node_gets_a_new_tag_if_its_map_has_more_of_its_records_than_its_log() {
        assertWorks();
        Origin origin = host.origin();
        long last = host.runs(origin).getLast().end().number();
        host.handle(new Event.ChangesApplied(origin, last));
        assertThat(host.origin()).isEqualTo(origin);
        host.handle(new Event.ChangesApplied(origin, last + 1));
        assertThat(host.origin()).isNotEqualTo(origin);
    }

    @Test
    void a_log_does_not_grow_beyond_its_reserve_if_the_map_has_stopped() {
        Settings.Retention retention = new Settings.Retention(100, 1_000, Duration.ZERO, Settings.WhenFull.MAJORITY);
        host = TestHost.started(settings("victim").withRetention(retention));
        host.isKeepingRecords = true;
        connect();
        Run run = TestHost.run(PEER, Position.START, 10, 1, 5_000);
        receive(run);
        host.handle(new Event.ChangesPending(PEER, 0, 10));
        send(new Message.Commits(List.of(new Message.Commit(PEER, run.end(), 2, 0, false))));
        TestHost.pass(SECOND.multipliedBy(5), host);
        Message.Stored more = new Message.Stored(PEER, new Position(20, 1), Position.START, 0, 0);
        send(new Message.Vector(List.of(more), false, false, false));
        TestHost.pass(SECOND.multipliedBy(5), host);
        assertThat(host.sent(Message.Fetch.class)).isEmpty();

        host.handle(new Event.ChangesApplied(PEER, 10));
        TestHost.pass(SECOND, host);
        assertThat(host.sent(Message.Fetch.class)).isNotEmpty();
    }

    @Test
    void a_full_node_does_not_let_a_peer_wait_for_an_early_run() {
        Settings.Retention retention = new Settings.Retention(100, 1_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        host = TestHost.started(settings("victim").withRetention(retention));
        host.isKeepingRecords = true;
        connect();
        Position missing = new Position(20, 1);
        Message fetch = new Message.Fetch(List.of(new Message.Missing(PEER, missing, 30)));
        receive(TestHost.run(PEER, missing, 30, 1, 5));
        send(fetch);
        assertThat(host.sent(Message.Unavailable.class)).isEmpty();

        receive(TestHost.run(PEER, Position.START, 10, 1, 5_000));
        send(fetch);
        assertThat(host.sent(Message.Unavailable.class))
                .containsExactly(new Message.Unavailable(PEER, missing, Position.START, false));
    }

    @Test
    void small_requests_share_their_turn_in_a_full_log() {
        host = TestHost.started(settings("victim")
                .withRetention(new Settings.Retention(0, 100_000, Duration.ZERO, Settings.WhenFull.REFUSE)));
        connect();
        send(new Message.Entries(List.of(member(PEER)), false));
        Run first = TestHost.run(PEER, Position.START, 10, 1, 1_000);
        receive(first, TestHost.run(PEER, first.end(), 20, 1, 99_000));
        for (int k = 0; k < 5; k++) {
            broadcast();
        }
        assertThat(host.effects(Effect.Acknowledge.class)).isEmpty();

        int members = (int) (Hash.of(host.origin()) + Hash.of(PEER));
        send(new Message.Commits(List.of(new Message.Commit(PEER, first.end(), 2, members, true))));
        TestHost.pass(SECOND, host);
        assertThat(host.effects(Effect.Acknowledge.class)).hasSize(5);
    }

    @Test
    void a_full_node_requests_the_rest_of_records_that_were_committed_without_it() {
        Settings.Retention retention = new Settings.Retention(100, 1_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        host = new TestHost(settings("victim").withRetention(retention));
        Event.StoredLog log =
                new Event.StoredLog(PEER, Position.START, List.of(new Position(10, 1)), List.of(), List.of());
        host.start(new Event.Started(
                Optional.empty(), 0, List.of(log), 2_000, List.of(member(PEER)), TestHost.WALL_MILLIS));
        connect();
        Position end = new Position(20, 1);
        send(new Message.Vector(List.of(new Message.Stored(PEER, end, end, 1, 1)), true, false, true));
        TestHost.pass(SECOND, host);
        assertThat(host.sent(Message.Fetch.class)).isNotEmpty();
    }

    @Test
    void records_that_wait_for_earlier_ones_are_not_reported_as_lost() {
        connect();
        Position after = new Position(5, 1);
        receive(TestHost.run(PEER, after, 10, 1, 5));
        send(new Message.Fetch(List.of(new Message.Missing(PEER, after, 10))));
        assertThat(host.sent(Message.Unavailable.class)).isEmpty();
    }
}
