package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Refusal;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The behaviour that hosts and clients see, in clusters of one to three nodes.
class NodeTest extends BothVersions {

    private static final Duration SECOND = Duration.ofSeconds(1);

    NodeTest(ClusterVersion version) {
        super(version);
    }

    private static Event.BroadcastRequested broadcast(long request, Quorum quorum, int... sizes) {
        List<byte[]> records = Arrays.stream(sizes).mapToObj(byte[]::new).toList();
        return new Event.BroadcastRequested(request, new Run.Draft(records), quorum, TestHost.WALL_MILLIS);
    }

    private static Event.BroadcastRequested broadcast(long request) {
        return broadcast(request, Quorum.ONE, 10);
    }

    /// Returns two members that are connected by link 1, and have the same member list.
    private static TestHost[] pair(Settings one, Settings other) {
        TestHost[] pair = {TestHost.started(one), TestHost.started(other)};
        TestHost.connect(1, pair[0], pair[1]);
        TestHost.pass(SECOND.multipliedBy(3), pair);
        assertThat(pair[0].node.status().members()).hasSize(2);
        assertThat(pair[1].node.status().members()).hasSize(2);
        return pair;
    }

    private TestHost[] pair() {
        return pair(settings("a"), settings("b"));
    }

    private static List<Long> confirmed(TestHost host) {
        return host.effects(Effect.Confirm.class).stream()
                .map(Effect.Confirm::request)
                .toList();
    }

    private static String rejection(List<Effect> effects) {
        List<Effect.Reject> rejections = TestHost.only(effects, Effect.Reject.class);
        assertThat(rejections).hasSize(1);
        return rejections.getFirst().reason();
    }

    // --- start

    @Test
    void a_node_accepts_records_only_after_the_store_has_saved_its_origin() {
        TestHost host = new TestHost(settings("a"));
        host.isDiskBlocked = true;
        host.start(Event.Started.empty(TestHost.WALL_MILLIS));
        assertThat(host.effects(Effect.OpenOrigin.class)).hasSize(1);
        assertThat(host.effects(Effect.Ready.class)).isEmpty();
        assertThat(rejection(host.handle(broadcast(1)))).contains("is starting");
        host.isDiskBlocked = false;
        TestHost.settle(host);
        Origin opened = host.effects(Effect.OpenOrigin.class).getFirst().origin();
        assertThat(host.effects(Effect.Ready.class)).containsExactly(new Effect.Ready(opened));
        host.handle(broadcast(2));
        assertThat(host.effects(Effect.Acknowledge.class)).hasSize(1);
    }

    @Test
    void a_restarted_node_continues_its_log() {
        Origin origin = new Origin("a", 7);
        Position last = new Position(5, 99);
        Event.StoredLog log = new Event.StoredLog(origin, Position.START, List.of(last), List.of(), List.of());
        TestHost host = new TestHost(settings("a"));
        host.start(new Event.Started(Optional.of(origin), 1, List.of(log), 150, List.of(), TestHost.WALL_MILLIS));
        host.handle(broadcast(1));
        Effect.AppendOwn append = host.effects(Effect.AppendOwn.class).getFirst();
        assertThat(append.origin()).isEqualTo(origin);
        assertThat(append.previous()).isEqualTo(last);
        assertThat(append.first()).isEqualTo(TestHost.WALL_MILLIS << Position.CLOCK_SHIFT);
    }

    @Test
    void a_removed_directory_gets_a_new_tag() {
        Origin origin = new Origin("a", 7);
        TestHost host = new TestHost(settings("a"));
        Removal removal = new Removal(origin, Removal.Reason.EVICTED, 1, 0);
        host.start(new Event.Started(Optional.of(origin), 0, List.of(), 0, List.of(removal), TestHost.WALL_MILLIS));
        assertThat(host.origin()).isNotEqualTo(origin);
        assertThat(host.origin().name()).isEqualTo("a");
        assertThat(host.effects(Effect.Warn.class)).hasSize(1);
    }

    @Test
    void a_node_can_be_started_only_once() {
        TestHost host = started("a");
        assertThatIllegalStateException().isThrownBy(() -> host.start(Event.Started.empty(TestHost.WALL_MILLIS)));
    }

    // --- broadcast

    @Test
    void a_broadcast_is_acknowledged_only_after_its_records_are_durable() {
        TestHost host = started("a");
        host.isDiskBlocked = true;
        host.handle(broadcast(1, Quorum.ONE, 10, 20, 30));
        assertThat(host.effects(Effect.AppendOwn.class)).hasSize(1);
        assertThat(host.effects(Effect.Acknowledge.class)).isEmpty();
        assertThat(host.effects(Effect.Deliver.class)).isEmpty();
        assertThat(host.node.status().waiting()).isEqualTo(3);
        host.isDiskBlocked = false;
        TestHost.settle(host);
        long first = host.effects(Effect.AppendOwn.class).getFirst().first();
        assertThat(host.effects(Effect.Acknowledge.class))
                .containsExactly(new Effect.Acknowledge(1, host.origin(), first, 3));
        assertThat(host.effects(Effect.Deliver.class)).containsExactly(new Effect.Deliver(host.origin(), 0, first + 2));
        assertThat(host.node.status().waiting()).isZero();
    }

    @Test
    void broadcasts_that_arrive_during_a_write_form_one_run() {
        TestHost host = started("a");
        host.isDiskBlocked = true;
        for (int k = 1; k <= 10; k++) {
            host.handle(broadcast(k));
        }
        host.isDiskBlocked = false;
        TestHost.settle(host);
        assertThat(host.runs(host.origin())).extracting(Run::count).containsExactly(1, 9);
        List<Effect.Acknowledge> acknowledged = host.effects(Effect.Acknowledge.class);
        assertThat(acknowledged)
                .extracting(Effect.Acknowledge::request)
                .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
        assertThat(acknowledged)
                .extracting(Effect.Acknowledge::first)
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void all_members_store_the_same_records() {
        TestHost[] pair = pair();
        for (int k = 0; k < 20; k++) {
            pair[k % 2].handle(broadcast(k));
            TestHost.settle(pair);
        }
        for (TestHost origin : pair) {
            assertThat(pair[0].runs(origin.origin())).hasSize(10).isEqualTo(pair[1].runs(origin.origin()));
        }
        TestHost.pass(SECOND.multipliedBy(10), pair);
        assertThat(pair[0].node.status().logs()).isEqualTo(pair[1].node.status().logs());
        assertThat(pair[0].node.status().logs())
                .allMatch(log -> log.committed() == log.stored().number());
        assertThat(pair[0].node.isIdle()).isTrue();
    }

    @Test
    void a_record_that_is_larger_than_the_limit_is_rejected() {
        TestHost host = started("a");
        int limit = host.settings.maxPayload() + 1_024; // the topic and the encoding
        assertThat(rejection(host.handle(broadcast(1, Quorum.ONE, 1, limit + 1))))
                .contains("the limit is " + limit);
        host.handle(broadcast(2, Quorum.ONE, limit));
        assertThat(host.effects(Effect.Acknowledge.class))
                .extracting(Effect.Acknowledge::request)
                .containsExactly(2L);
    }

    // --- quorum

    @Test
    void a_quorum_of_two_is_confirmed_only_after_another_member_has_stored_the_record() {
        TestHost[] pair = pair();
        pair[1].isDiskBlocked = true;
        pair[0].handle(broadcast(1, Quorum.of(2), 10));
        TestHost.pass(SECOND, pair);
        assertThat(pair[0].effects(Effect.Acknowledge.class)).hasSize(1);
        assertThat(pair[1].effects(Effect.Append.class)).hasSize(1);
        assertThat(confirmed(pair[0])).isEmpty();
        pair[1].isDiskBlocked = false;
        TestHost.pass(SECOND, pair);
        assertThat(confirmed(pair[0])).containsExactly(1L);
    }

    @Test
    void a_majority_of_two_members_is_both_of_them() {
        TestHost[] pair = pair();
        pair[0].disconnect(1);
        pair[0].handle(broadcast(1, Quorum.MAJORITY, 10));
        pair[0].handle(broadcast(2, Quorum.ALL, 10));
        pair[0].handle(broadcast(3, Quorum.ONE, 10));
        TestHost.pass(SECOND, pair);
        assertThat(confirmed(pair[0])).containsExactly(3L);
        TestHost.connect(2, pair[0], pair[1]);
        TestHost.pass(SECOND, pair);
        assertThat(confirmed(pair[0])).containsExactly(3L, 1L, 2L);
    }

    @Test
    void a_quorum_larger_than_the_cluster_is_not_confirmed() {
        TestHost[] pair = pair();
        pair[0].handle(broadcast(1, Quorum.of(3), 10));
        TestHost.pass(SECOND.multipliedBy(30), pair);
        assertThat(pair[0].effects(Effect.Acknowledge.class)).hasSize(1);
        assertThat(confirmed(pair[0])).isEmpty();
    }

    @Test
    void a_cancelled_wait_is_not_confirmed() {
        TestHost[] pair = pair();
        pair[1].isDiskBlocked = true;
        pair[0].handle(broadcast(1, Quorum.of(2), 10));
        pair[0].handle(broadcast(2, Quorum.of(2), 10));
        pair[0].handle(new Event.WaitCancelled(1));
        pair[1].isDiskBlocked = false;
        TestHost.pass(SECOND, pair);
        assertThat(confirmed(pair[0])).containsExactly(2L);
    }

    @Test
    void too_many_requests_that_wait_for_a_quorum_are_rejected() {
        TestHost host = started("a");
        host.isDiskBlocked = true;
        for (int k = 0; k < 100_000; k++) {
            host.handle(broadcast(k, Quorum.of(2), 0));
        }
        assertThat(host.effects(Effect.Reject.class)).isEmpty();
        assertThat(rejection(host.handle(broadcast(100_000, Quorum.of(2), 0)))).contains("the limit is 100000");
        assertThat(TestHost.only(host.handle(broadcast(100_001)), Effect.Reject.class))
                .isEmpty();
    }

    @Test
    void the_status_of_a_record_names_the_members_that_lack_it() {
        TestHost[] pair = pair();
        pair[0].disconnect(1);
        pair[0].handle(broadcast(1));
        long number = pair[0].effects(Effect.Acknowledge.class).getFirst().first();
        Event query = new Event.StatusRequested(5, pair[0].origin(), number);
        assertThat(pair[0].handle(query))
                .contains(new Effect.ReportStatus(5, new Message.StatusAnswer(5, true, 1, List.of("b"))));
        assertThat(pair[0].node.laggingMembers()).containsExactly("b");
        TestHost.connect(2, pair[0], pair[1]);
        TestHost.pass(SECOND, pair);
        assertThat(pair[0].handle(query))
                .contains(new Effect.ReportStatus(5, new Message.StatusAnswer(5, true, 2, List.of())));
        assertThat(pair[0].node.laggingMembers()).isEmpty();
    }

    @Test
    void the_origin_of_a_record_has_stored_it_even_if_it_cannot_be_reached() {
        TestHost[] pair = pair();
        pair[0].handle(broadcast(1));
        long number = pair[0].effects(Effect.Acknowledge.class).getFirst().first();
        TestHost.pass(SECOND, pair);
        pair[1].disconnect(1);
        assertThat(pair[1].handle(new Event.StatusRequested(5, pair[0].origin(), number)))
                .contains(new Effect.ReportStatus(5, new Message.StatusAnswer(5, true, 2, List.of())));
    }

    // --- a full log

    @Test
    void a_flood_does_not_fill_a_small_log_while_all_members_store_the_records() {
        Settings.Retention limits = new Settings.Retention(100_000, 200_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        TestHost[] pair =
                pair(settings("a").withRetention(limits), settings("b").withRetention(limits));
        for (int request = 0; request < 2_000; request++) {
            pair[request % 2].handle(broadcast(request, Quorum.ONE, 1_000));
            TestHost.pass(Duration.ofMillis(1), pair);
        }
        for (TestHost host : pair) {
            assertThat(host.effects(Effect.Reject.class)).isEmpty();
            assertThat(host.effects(Effect.Append.class)).hasSize(1_000);
        }
    }

    @Test
    void a_full_log_rejects_records_until_the_absent_member_has_stored_the_oldest_ones() {
        Settings.Retention limits = new Settings.Retention(10_000, 20_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        TestHost[] pair =
                pair(settings("a").withRetention(limits), settings("b").withRetention(limits));
        TestHost.pass(SECOND.multipliedBy(20), pair);
        pair[0].disconnect(1);
        int accepted = 0;
        while (!TestHost.only(pair[0].handle(broadcast(accepted, Quorum.ONE, 1_000)), Effect.AppendOwn.class)
                .isEmpty()) {
            accepted++;
        }
        assertThat(pair[0].effects(Effect.Reject.class)).isEmpty();
        TestHost.pass(SECOND.multipliedBy(6), pair);
        assertThat(pair[0].effects(Effect.Reject.class)).hasSize(1);
        assertThat(accepted).isBetween(10, 20);
        assertThat(pair[0].storedBytes()).isBetween(10_000L, 20_000L);
        assertThat(rejection(pair[0].handle(broadcast(98, Quorum.ONE, 1_000)))).contains("the log is full");

        TestHost.connect(2, pair[0], pair[1]);
        TestHost.pass(SECOND.multipliedBy(10), pair);
        pair[0].handle(broadcast(99, Quorum.ONE, 1_000));
        assertThat(pair[0].effects(Effect.Acknowledge.class)).hasSize(accepted + 1);
        TestHost.settle(pair);
        assertThat(pair[1].effects(Effect.Append.class)).hasSize(accepted + 1);
    }

    // --- transfers

    @Test
    void transfers_can_complete_in_another_order_than_they_were_requested() {
        TestHost[] pair = pair();
        TestHost third = started("c");
        pair[0].isHoldingTransfers = true;
        pair[0].handle(broadcast(1));
        TestHost.connect(2, pair[0], third);
        TestHost.settle(pair[0], pair[1], third);
        pair[0].handle(broadcast(2));
        assertThat(pair[0].effects(Effect.SendRuns.class)).hasSize(2).doesNotHaveDuplicates();
        assertThat(pair[0].node.isIdle()).isFalse();

        pair[0].isHoldingTransfers = false;
        for (Event result : pair[0].heldTransfers.reversed()) {
            pair[0].handle(result);
            pair[0].handle(result); // a repeated result has no effect
        }
        TestHost.settle(pair[0], pair[1], third);
        assertThat(pair[0].node.isIdle()).isTrue();
        for (TestHost receiver : List.of(pair[1], third)) {
            assertThat(receiver.runs(pair[0].origin())).hasSize(2).isEqualTo(pair[0].runs(pair[0].origin()));
            assertThat(receiver.effects(Effect.Append.class)).hasSize(2);
        }
    }

    @Test
    void a_full_connection_gets_records_only_after_it_was_drained() {
        TestHost[] pair = pair();
        pair[0].handle(new Event.SendBufferFull(1));
        pair[0].handle(broadcast(1));
        assertThat(pair[0].effects(Effect.SendRuns.class)).isEmpty();
        assertThat(pair[0].node.isIdle()).isFalse();
        pair[0].handle(new Event.SendBufferDrained(1));
        TestHost.settle(pair);
        assertThat(pair[1].runs(pair[0].origin())).hasSize(1);
    }

    // --- stop

    @Test
    void a_stopping_node_rejects_new_records_and_completes_the_accepted_ones() {
        TestHost[] pair = pair();
        pair[0].isDiskBlocked = true;
        pair[0].handle(broadcast(1));
        pair[0].handle(new Event.StopRequested());
        assertThat(rejection(pair[0].handle(broadcast(2)))).contains("is stopping");
        assertThat(pair[0].node.isIdle()).isFalse();
        pair[0].isDiskBlocked = false;
        TestHost.settle(pair);
        assertThat(pair[0].node.isIdle()).isTrue();
        assertThat(pair[0].effects(Effect.Acknowledge.class)).hasSize(1);
        assertThat(pair[1].runs(pair[0].origin())).hasSize(1);
    }

    @Test
    void a_stopping_node_sends_its_last_records_without_delay() {
        Duration budget = Duration.ofMinutes(1);
        TestHost[] pair =
                pair(settings("a").withDeliveryBudget(budget), settings("b").withDeliveryBudget(budget));
        pair[0].isDiskBlocked = true;
        pair[0].handle(broadcast(1));
        pair[0].handle(new Event.StopRequested());
        pair[0].isDiskBlocked = false;
        TestHost.settle(pair);
        assertThat(pair[0].node.isIdle()).isTrue();
        assertThat(pair[1].runs(pair[0].origin())).hasSize(1);
    }

    @Test
    void a_node_without_a_working_store_stops_and_acknowledges_nothing() {
        TestHost host = started("a");
        host.isDiskBlocked = true;
        host.handle(broadcast(1));
        assertThat(host.handle(new Event.StoreFailed("the disk is full")))
                .containsExactly(new Effect.Stop("the disk is full"));
        host.isDiskBlocked = false;
        TestHost.settle(host);
        assertThat(host.handle(broadcast(2))).isEmpty();
        assertThat(host.effects(Effect.Acknowledge.class)).isEmpty();
    }

    // --- leave and evict

    @Test
    void a_member_remains_if_the_others_do_not_store_its_records_in_time() {
        TestHost[] pair = pair();
        pair[1].isDiskBlocked = true;
        pair[0].handle(broadcast(1));
        pair[0].handle(new Event.LeaveRequested(7, SECOND.multipliedBy(2)));
        int before = pair[0].effects.size();
        TestHost.pass(SECOND.multipliedBy(3), pair);
        assertThat(rejection(pair[0].effects.subList(before, pair[0].effects.size())))
                .contains("records: b");
        assertThat(pair[1].node.status().members()).hasSize(2);
        pair[0].handle(broadcast(2));
        assertThat(pair[0].effects(Effect.Acknowledge.class)).hasSize(2);
    }

    @Test
    void a_member_without_a_majority_is_evicted_only_by_force() {
        TestHost[] pair = pair();
        pair[0].disconnect(1);
        pair[0].handle(broadcast(1, Quorum.ALL, 10));
        TestHost.pass(SECOND.multipliedBy(3), pair);
        assertThat(rejection(pair[0].handle(new Event.EvictRequested(7, "b", false))))
                .contains("majority");
        assertThat(confirmed(pair[0])).isEmpty();
        assertThat(pair[0].handle(new Event.EvictRequested(8, "b", true))).contains(new Effect.Complete(8));
        assertThat(pair[0].node.status().members()).hasSize(1);
        assertThat(confirmed(pair[0]))
                .as("all remaining members have the record")
                .containsExactly(1L);
    }

    @Test
    void an_evicted_node_returns_with_a_new_tag_and_keeps_its_records() {
        TestHost[] pair = pair();
        Origin evicted = pair[1].origin();
        pair[1].handle(broadcast(1));
        pair[0].disconnect(1);
        pair[0].handle(new Event.EvictRequested(8, "b", true));
        TestHost.connect(2, pair[0], pair[1]);
        TestHost.pass(SECOND, pair);
        assertThat(pair[1].origin()).isNotEqualTo(evicted);
        TestHost.connect(3, pair[0], pair[1]);
        TestHost.pass(SECOND.multipliedBy(5), pair);
        assertThat(pair[0].node.status().members())
                .extracting(each -> each.member().origin())
                .containsExactly(pair[0].origin(), pair[1].origin());
        assertThat(pair[0].runs(evicted)).hasSize(1).isEqualTo(pair[1].runs(evicted));
    }

    @Test
    void an_eviction_must_name_another_member() {
        TestHost[] pair = pair();
        assertThat(rejection(pair[0].handle(new Event.EvictRequested(1, "x", true))))
                .endsWith("the members are a, b");
        assertThat(rejection(pair[0].handle(new Event.EvictRequested(2, "a", true))))
                .contains("use leave");
        assertThat(pair[0].node.status().members()).hasSize(2);
    }

    // --- connections that are refused

    @Test
    void the_second_node_with_a_name_stops_and_the_first_one_continues() {
        TestHost[] pair = pair();
        TestHost second = TestHost.startedAgain(settings("a"));
        TestHost.connect(2, second, pair[1]);
        TestHost.pass(SECOND.multipliedBy(3), pair[0], pair[1], second);
        assertThat(second.effects(Effect.Stop.class)).hasSize(1);
        assertThat(second.effects(Effect.Stop.class).getFirst().reason()).contains("another node has the name 'a'");
        assertThat(pair[0].effects(Effect.Stop.class)).isEmpty();
        pair[0].handle(broadcast(1, Quorum.of(2), 10));
        TestHost.pass(SECOND, pair);
        assertThat(confirmed(pair[0])).containsExactly(1L);
    }

    @Test
    void a_restarted_node_replaces_its_dead_process() {
        TestHost survivor = pair()[1];
        TestHost second = TestHost.startedAgain(settings("a"));
        TestHost.connect(2, second, survivor);
        TestHost.pass(SECOND.multipliedBy(3), survivor, second); // the first process handles no more events
        assertThat(second.effects(Effect.Stop.class)).isEmpty();
        assertThat(second.effects(Effect.Accept.class)).hasSize(1);
        assertThat(survivor.effects(Effect.Close.class))
                .extracting(Effect.Close::link)
                .containsExactly(1L);
    }

    /// The clock of the dead process was ahead, so it looks newer.
    @Test
    void a_late_hello_of_a_dead_process_does_not_stop_its_successor() {
        TestHost[] pair = pair();
        Message.Hello own = pair[0].sent(Message.Hello.class).getLast();
        Message.Hello late = new Message.Hello(
                own.cluster(),
                own.protocol(),
                own.origin(),
                own.process() + 1,
                own.version() + 3_600_000,
                true,
                0,
                own.software(),
                own.clusterVersion(),
                null);
        pair[1].handle(new Event.Connected(2, false));
        pair[1].handle(new Event.Received(2, late));
        TestHost.pass(SECOND, pair);
        TestHost.connect(3, pair[0], pair[1]);
        TestHost.pass(SECOND.multipliedBy(3), pair);
        assertThat(pair[0].effects(Effect.Stop.class)).isEmpty();
        pair[0].handle(broadcast(1, Quorum.of(2), 10));
        TestHost.pass(SECOND, pair);
        assertThat(confirmed(pair[0])).containsExactly(1L);
    }

    /// With gossip alone, one link can be the only way to other members.
    @Test
    void gossip_compares_with_each_peer_before_it_repeats_one() {
        TestHost host = TestHost.started(settings("a").withGossip(new Settings.Gossip(SECOND, 1, false)));
        List<TestHost> all = new ArrayList<>(List.of(host));
        for (int link = 1; link <= 6; link++) {
            all.add(started("peer" + link));
            TestHost.connect(link, host, all.getLast());
        }
        TestHost.pass(SECOND.multipliedBy(120), all.toArray(TestHost[]::new));
        List<Long> compared = host.effects(Effect.Send.class).stream()
                .filter(send -> send.message() instanceof Message.Digest)
                .map(send -> send.links().getFirst())
                .toList();
        assertThat(compared.subList(0, 6)).doesNotHaveDuplicates();
        assertThat(compared.subList(6, 12)).doesNotHaveDuplicates();
    }

    @Test
    void a_restarted_node_can_lose_its_first_connection() {
        TestHost survivor = pair()[1];
        TestHost second = TestHost.startedAgain(settings("a"));
        TestHost.connect(2, second, survivor);
        second.disconnect(2);
        TestHost.connect(3, second, survivor);
        TestHost.pass(SECOND.multipliedBy(3), survivor, second); // the first process handles no more events
        assertThat(second.effects(Effect.Stop.class)).isEmpty();
        assertThat(survivor.effects(Effect.Accept.class))
                .extracting(Effect.Accept::link)
                .containsExactly(1L, 3L);
    }

    @Test
    void clusters_with_different_names_do_not_connect() {
        TestHost one = started("a");
        TestHost other = TestHost.started(Settings.of("b", "production", List.of(), false, "1.0"));
        TestHost.connect(1, one, other);
        assertThat(other.sent(Refusal.class)).extracting(Refusal::reason).containsExactly(Refusal.Reason.WRONG_CLUSTER);
        for (TestHost host : List.of(one, other)) {
            assertThat(host.effects(Effect.Close.class)).hasSize(1);
            assertThat(host.effects(Effect.Warn.class)).hasSize(1);
            assertThat(host.effects(Effect.Accept.class)).isEmpty();
            assertThat(host.effects(Effect.Stop.class)).isEmpty();
        }
    }

    @Test
    void a_peer_with_another_protocol_version_is_refused() {
        TestHost host = started("a");
        host.handle(new Event.Connected(1, false));
        Origin peer = new Origin("b", 1);
        host.handle(new Event.Received(
                1,
                new Message.Hello(
                        "test", Message.PROTOCOL + 1, peer, 1, 1, false, 0, "9.0", ClusterVersion.LOWEST, null)));
        assertThat(host.sent(Refusal.class)).extracting(Refusal::reason).containsExactly(Refusal.Reason.WRONG_PROTOCOL);
        assertThat(host.effects(Effect.Close.class)).hasSize(1);
        assertThat(host.effects(Effect.Accept.class)).isEmpty();
    }

    @Test
    void a_node_recognises_its_own_query_after_it_has_got_a_new_origin() {
        TestHost host = started("a");
        host.handle(new Event.Connected(1, true));
        host.handle(new Event.Connected(2, false));
        Message.Claim claim = host.sent(Message.Hello.class).getFirst().claim();
        Origin former = new Origin("a", host.origin().tag() ^ 1);
        host.handle(new Event.Received(2, new Message.DirectoryQuery("test", Message.PROTOCOL, former, claim)));
        host.handle(new Event.Received(1, host.sent(Refusal.class).getFirst()));
        assertThat(host.effects(Effect.Stop.class)).isEmpty();
    }

    @Test
    void a_node_that_connects_to_itself_continues() {
        TestHost host = started("a");
        host.handle(new Event.Connected(1, true));
        host.handle(new Event.Connected(2, false));
        host.handle(new Event.Received(2, host.sent(Message.Hello.class).getFirst()));
        assertThat(host.sent(Refusal.class)).extracting(Refusal::reason).containsExactly(Refusal.Reason.SAME_PROCESS);
        host.handle(new Event.Received(1, host.sent(Refusal.class).getFirst()));
        assertThat(host.effects(Effect.Stop.class)).isEmpty();
        assertThat(host.effects(Effect.Close.class)).hasSize(2);
    }

    @Test
    void a_member_leaves_after_the_others_have_stored_its_records() {
        TestHost[] pair = pair();
        pair[1].isDiskBlocked = true;
        pair[0].handle(broadcast(1));
        pair[0].handle(new Event.LeaveRequested(7, SECOND.multipliedBy(30)));
        TestHost.pass(SECOND.multipliedBy(3), pair);
        assertThat(pair[0].effects(Effect.Complete.class)).isEmpty();
        assertThat(rejection(pair[0].handle(broadcast(2)))).contains("is leaving");
        pair[1].isDiskBlocked = false;
        TestHost.pass(SECOND.multipliedBy(3), pair);
        assertThat(pair[0].effects(Effect.Complete.class)).containsExactly(new Effect.Complete(7));
        assertThat(pair[1].node.status().members())
                .extracting(each -> each.member().name())
                .containsExactly("b");
    }

    @Test
    void the_last_members_do_not_leave_at_the_same_time() {
        TestHost[] pair = pair();
        for (TestHost host : pair) {
            host.isDiskBlocked = true;
            host.handle(broadcast(1));
            host.handle(new Event.LeaveRequested(7, SECOND.multipliedBy(30)));
        }
        for (TestHost host : pair) {
            host.isDiskBlocked = false;
        }
        TestHost.pass(SECOND.multipliedBy(3), pair);
        for (TestHost host : pair) {
            assertThat(host.effects(Effect.Complete.class)).isEmpty();
            assertThat(rejection(host.effects)).contains("all other members have left");
            assertThat(host.node.status().members()).isNotEmpty();
        }
    }

    @Test
    void members_that_stop_at_the_same_time_do_not_join_again() {
        TestHost[] pair = pair();
        for (TestHost host : pair) {
            host.handle(new Event.LeaveRequested(7, SECOND.multipliedBy(30), true));
        }
        TestHost.pass(SECOND.multipliedBy(3), pair);
        for (TestHost host : pair) {
            assertThat(host.node.status().members()).isEmpty();
            assertThat(host.effects(Effect.Warn.class)).isEmpty();
            assertThat(host.effects(Effect.Complete.class)).containsExactly(new Effect.Complete(7));
        }
    }

    @Test
    void a_member_with_damaged_records_does_not_leave_earlier() {
        TestHost[] pair = pair();
        pair[1].isDiskBlocked = true;
        pair[0].handle(broadcast(1));
        Run run = pair[0].runs(pair[0].origin()).getFirst();
        pair[0].handle(new Event.Damaged(run.origin(), new Gap(Position.START, run.end())));
        pair[0].handle(new Event.LeaveRequested(7, SECOND.multipliedBy(30)));
        TestHost.pass(SECOND.multipliedBy(3), pair);
        assertThat(pair[0].effects(Effect.Complete.class)).isEmpty();
    }

    @Test
    void the_log_of_a_former_member_is_forgotten_after_its_records_were_trimmed() {
        Settings.Retention limits = new Settings.Retention(10_000, 20_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        TestHost[] pair = pair(settings("a"), settings("b").withRetention(limits));
        Origin former = pair[0].origin();
        pair[0].handle(broadcast(1));
        pair[0].handle(new Event.LeaveRequested(2, SECOND.multipliedBy(30)));
        TestHost.pass(SECOND.multipliedBy(30), pair);
        pair[0].disconnect(1);
        TestHost host = pair[1];
        for (int request = 1; request <= 12; request++) {
            host.handle(broadcast(request, Quorum.ONE, 1_000));
        }
        TestHost.pass(SECOND.multipliedBy(30), host);
        assertThat(host.runs(former)).isEmpty();

        // The version vector does not contain the log any more.
        TestHost.connect(2, started("c"), host);
        Message.Vector vector = host.sent(Message.Vector.class).getLast();
        assertThat(vector.stored()).extracting(Message.Stored::origin).containsExactly(host.origin());

        // The log itself remains until the member list is full of newer removals.
        assertThat(host.effects(Effect.Forget.class)).isEmpty();
        List<Entry> removals = IntStream.range(0, 10_000)
                .<Entry>mapToObj(tag -> new Removal(new Origin("x", tag), Removal.Reason.LEFT, Long.MAX_VALUE, 0))
                .toList();
        host.handle(new Event.Received(2, new Message.Entries(removals, false)));
        TestHost.pass(SECOND.multipliedBy(11), host);
        assertThat(host.effects(Effect.Forget.class)).containsExactly(new Effect.Forget(former));
    }
}
