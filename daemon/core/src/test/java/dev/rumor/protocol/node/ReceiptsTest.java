package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Skipped;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Confirmations and status answers count only the members that are known to have stored the record.
class ReceiptsTest extends BothVersions {

    // The tag of a peer is also the number of its link.
    private static final Origin A = new Origin("a", 1);
    private static final Origin B = new Origin("b", 2);
    private static final Origin C = new Origin("c", 3);
    private static final Origin B_REJOINED = new Origin("b", 9);

    private TestHost host = started("writer");

    ReceiptsTest(ClusterVersion version) {
        super(version);
    }

    private void connect(Origin peer) {
        host.connectScripted(peer.tag(), peer);
    }

    private void send(Origin peer, Message message) {
        host.handle(new Event.Received(peer.tag(), message));
    }

    private void merge(Entry... entries) {
        send(A, new Message.Entries(List.of(entries), false));
    }

    private static Member active(Origin origin) {
        return new Member(origin, 2, true, 1, false, List.of(origin.name() + ":1"), TestHost.SOFTWARE);
    }

    private static Member joining(Origin origin) {
        return new Member(origin, 1, false, 1, false, List.of(origin.name() + ":1"), TestHost.SOFTWARE);
    }

    private void startWith(Entry... others) {
        connect(A);
        merge(active(A));
        merge(others);
    }

    /// The root of the tree is [#A].
    private void startTreeWith(Entry... others) {
        host = TestHost.started(settings("writer").withTree(new Settings.Tree(2, 4)));
        startWith(others);
        TestHost.pass(Duration.ofMillis(2_200), host); // the better candidates do not answer
        assertThat(host.sent(Message.Attach.class))
                .extracting(Message.Attach::use)
                .contains(Message.TreeLink.CHILD);
    }

    private void startWithAbsent(Member member) {
        startWith(member);
        TestHost.pass(Duration.ofMinutes(1), host);
    }

    private Position writeForAll() {
        return write(Quorum.ALL);
    }

    private Position write(Quorum quorum) {
        host.handle(new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), quorum, TestHost.WALL_MILLIS));
        return host.runs(host.origin()).getLast().end();
    }

    private void commit(Position upTo, long skippedByAny, Origin... members) {
        int hash = Arrays.stream(members).mapToInt(each -> (int) Hash.of(each)).sum();
        send(
                A,
                new Message.Commits(
                        List.of(new Message.Commit(host.origin(), upTo, members.length, hash, true, skippedByAny))));
    }

    private void receipt(Origin member, Position upTo, Skipped skipped) {
        send(A, new Message.Receipts(List.of(new Message.Receipt(member, 2, 1, host.origin(), upTo, skipped))));
    }

    private boolean isConfirmed() {
        return !host.effects(Effect.Confirm.class).isEmpty();
    }

    private Message.StatusAnswer status(Position record) {
        host.handle(new Event.StatusRequested(2, host.origin(), record.number()));
        return host.effects(Effect.ReportStatus.class).getLast().status();
    }

    @Test
    void a_commit_of_as_many_other_members_does_not_confirm_all() {
        startTreeWith(active(B));
        Position end = writeForAll();
        commit(end, 0, host.origin(), A, C);
        assertThat(isConfirmed()).isFalse();
        commit(end, 0, host.origin(), A, B);
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void a_commit_of_an_unknown_member_list_does_not_confirm_a_majority() {
        startTreeWith(active(B));
        Position end = write(Quorum.MAJORITY);

        commit(end, 0, C, B_REJOINED);
        assertThat(isConfirmed()).isFalse();

        commit(end, 0, host.origin(), A, B);
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void a_commit_does_not_include_a_member_that_was_joining() {
        startTreeWith(active(B), joining(C));
        Position end = writeForAll();
        commit(end, 0, host.origin(), A, B);
        merge(active(C), new Removal(B, Removal.Reason.EVICTED, 1, 0));
        assertThat(isConfirmed()).isFalse();
        commit(end, 0, host.origin(), A, C);
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void a_commit_does_not_include_a_member_that_has_replaced_one_of_its_members() {
        startTreeWith(active(B));
        Position end = writeForAll();
        merge(active(C), new Removal(B, Removal.Reason.EVICTED, 1, 0));
        commit(end, 0, host.origin(), A, B);
        assertThat(isConfirmed()).isFalse();
        commit(end, 0, host.origin(), A, C);
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void a_commit_confirms_all_after_one_of_its_members_was_removed() {
        startTreeWith(active(B), active(C));
        Position end = writeForAll();
        merge(new Removal(C, Removal.Reason.EVICTED, 1, 0));
        commit(end, 0, host.origin(), A, B, C);
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void all_includes_an_absent_joining_member_while_it_is_connected() {
        startWithAbsent(joining(B));
        host.connectWithoutHeartbeats(B.tag(), B);
        TestHost.pass(Duration.ofMinutes(1), host); // a handshake makes the member present for one timeout
        Position end = writeForAll();
        receipt(A, end, Skipped.NONE);
        assertThat(isConfirmed()).isFalse();
        assertThat(status(end).missing()).containsExactly("b");
        host.handle(new Event.Disconnected(B.tag()));
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void a_member_remains_absent_when_another_directory_connects_with_its_name() {
        startWithAbsent(joining(B));
        connect(new Origin("b", 9));
        assertThat(host.node.status().members().get(1).reachability()).isEqualTo(Status.Reachability.ABSENT);
    }

    @Test
    void the_gap_of_one_member_does_not_prove_that_the_others_have_none() {
        startWith(active(B));
        Position end = writeForAll();
        receipt(A, end, new Skipped(0, end.number()));
        commit(end, end.number(), host.origin(), A, B);
        assertThat(status(end).isKnown()).isFalse();
        receipt(B, end, Skipped.NONE);
        assertThat(status(end)).isEqualTo(new Message.StatusAnswer(2, true, 2, List.of("a")));
    }

    @Test
    void a_member_that_is_listed_with_its_former_origin_too_counts_once() {
        startWith(active(B), active(B_REJOINED));
        Position end = writeForAll();
        receipt(B, end, Skipped.NONE);
        receipt(B_REJOINED, end, Skipped.NONE);
        assertThat(status(end)).isEqualTo(new Message.StatusAnswer(2, true, 2, List.of("a")));
    }

    static List<Quorum> quorumsOfThree() {
        return List.of(Quorum.of(3), Quorum.MAJORITY);
    }

    @ParameterizedTest
    @MethodSource("quorumsOfThree")
    void two_origins_of_one_member_count_once_for_a_quorum(Quorum quorum) {
        startWith(active(B), active(B_REJOINED), active(C));
        Position end = write(quorum);
        receipt(B, end, Skipped.NONE);
        receipt(B_REJOINED, end, Skipped.NONE);
        assertThat(isConfirmed()).isFalse();
        receipt(C, end, Skipped.NONE);
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void two_origins_of_one_member_do_not_replace_a_member_with_a_gap() {
        startWith(active(B), active(B_REJOINED), active(C));
        Position end = write(Quorum.of(3));
        receipt(C, end, new Skipped(0, end.number()));
        receipt(B, end, Skipped.NONE);
        receipt(B_REJOINED, end, Skipped.NONE);
        assertThat(isConfirmed()).isFalse();
        receipt(A, end, Skipped.NONE);
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void two_origins_of_one_member_do_not_block_a_wait_for_all() {
        startWith(active(B), active(B_REJOINED));
        Position end = writeForAll();
        List.of(A, B, B_REJOINED).forEach(member -> receipt(member, end, Skipped.NONE));
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void a_commit_of_four_origins_on_three_hosts_does_not_confirm_four() {
        startTreeWith(active(B), active(B_REJOINED));
        Position end = write(Quorum.of(4));
        commit(end, 0, host.origin(), A, B, B_REJOINED);
        assertThat(isConfirmed()).isFalse();
        merge(new Removal(B, Removal.Reason.REPLACED, 1, 0));
        commit(end, 0, host.origin(), A, B, B_REJOINED);
        assertThat(isConfirmed()).isFalse();
        merge(active(C));
        commit(end, 0, host.origin(), A, B_REJOINED, C);
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void a_node_that_can_confirm_nothing_sends_no_receipts() {
        startWith();
        Run run = TestHost.run(A, Position.START, 1, 1, 9);
        host.isDiskBlocked = true;
        send(A, new Message.Runs(new Message.Delivery(false, true), List.of(run)));
        send(A, new Message.Vector(List.of(new Message.Stored(A, run.end(), Position.START, 0, 0)), false, true, true));
        TestHost.pass(Duration.ofSeconds(1), host);
        assertThat(host.sent(Message.Receipts.class)).isEmpty();
    }

    @Test
    void a_removed_member_that_stays_connected_is_not_asked_for_receipts() {
        startWith(active(B));
        connect(B);
        merge(new Removal(B, Removal.Reason.ABSENT, 1, 0));
        writeForAll();
        TestHost.pass(Duration.ofSeconds(25), host);
        assertThat(host.effects(Effect.Send.class))
                .filteredOn(send -> send.message() instanceof Message.Vector vector
                        && vector.isAnswerRequired()
                        && !vector.isComplete())
                .flatMap(Effect.Send::links)
                .containsOnly((long) A.tag());
    }

    @Test
    void a_query_for_receipts_does_not_confirm_changes_that_the_map_lacks() {
        startWith();
        Position end = writeForAll();
        host.handle(new Event.ChangesPending(host.origin(), 0, end.number()));
        TestHost.pass(Duration.ofSeconds(25), host);
        assertThat(host.sent(Message.Vector.class))
                .flatMap(Message.Vector::stored)
                .extracting(Message.Stored::confirmed)
                .containsOnly(Position.START);
    }
}
