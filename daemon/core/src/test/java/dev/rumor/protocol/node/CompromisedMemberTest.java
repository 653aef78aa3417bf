package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Effect.Warn;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.NumberSeal;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// A valid member attacks another one while the third member is stopped.
class CompromisedMemberTest extends BothVersions {

    /// The link between the attacker and the victim.
    private static final long LINK = 1;

    private static final Settings.Retention TRIM_AT_ONCE =
            new Settings.Retention(0, 1 << 20, Duration.ZERO, Settings.WhenFull.MAJORITY);

    private TestHost victim;
    private TestHost attacker;
    private TestHost stopped;

    CompromisedMemberTest(ClusterVersion version) {
        super(version);
    }

    @BeforeEach
    void startWithSecret() {
        start(false, TRIM_AT_ONCE);
    }

    private void start(boolean hasAuthority, Settings.Retention retention) {
        victim = TestHost.secured(
                settings("victim").withRetention(retention), new TestSignatures("victim", hasAuthority));
        attacker = TestHost.secured(settings("attacker"), new TestSignatures("attacker", hasAuthority));
        stopped = TestHost.secured(settings("stopped"), new TestSignatures("stopped", hasAuthority));
        TestHost.connect(LINK, attacker, victim);
        TestHost.connect(2, stopped, victim);
        TestHost.connect(3, stopped, attacker);
        TestHost.pass(Duration.ofSeconds(5), victim, attacker, stopped);
        assertThat(victim.effects(Warn.class)).isEmpty();
        stopped.disconnect(2);
        stopped.disconnect(3);
        pass(1);
    }

    private void pass(int seconds) {
        TestHost.pass(Duration.ofSeconds(seconds), victim, attacker);
    }

    private List<Effect> send(Message message) {
        return victim.handle(new Event.Received(LINK, message));
    }

    private void assertRefused(Warn.Kind kind, Message message) {
        assertThat(TestHost.only(send(message), Warn.class))
                .extracting(Warn::kind)
                .containsExactly(kind);
    }

    private static Message entries(Entry... entries) {
        return new Message.Entries(List.of(entries), false);
    }

    private static Message runs(Run run) {
        return new Message.Runs(new Message.Delivery(false, false), List.of(run));
    }

    private static Message vector(Origin origin, Position upTo) {
        return new Message.Vector(List.of(new Message.Stored(origin, upTo, upTo, 3, 1)), false, false, true);
    }

    private static Run broadcast(TestHost host) {
        host.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ALL, TestHost.WALL_MILLIS));
        return host.runs(host.origin()).getLast();
    }

    private Member forgedMember(Origin origin) {
        Member member =
                new Member(origin, Member.MAX_VERSION, true, 1, false, List.of("attacker:1"), TestHost.SOFTWARE);
        return member.withProof(attacker.signatures.sign(member.statement("test")));
    }

    private Removal forgedRemoval(Origin origin, Removal.Reason reason) {
        Removal removal = new Removal(origin, reason, 1, 0, attacker.signatures.sign(""));
        return removal.withProof(attacker.signatures.sign(removal.statement("test")));
    }

    private List<Origin> members() {
        return victim.node.status().members().stream()
                .map(each -> each.member().origin())
                .toList();
    }

    private void assertMembersAreUnchanged() {
        assertThat(members()).containsExactly(attacker.origin(), stopped.origin(), victim.origin());
        assertThat(victim.effects(Effect.OpenOrigin.class)).hasSize(1);
        assertThat(victim.effects(Effect.Stop.class)).isEmpty();
    }

    // --- records

    private Message relayed(TestHost from, TestHost signer, Message.Receipt receipt) {
        return relayed(from, signer, new Message.Statements(List.of(receipt), List.of(), List.of()));
    }

    private Message relayed(TestHost from, TestHost signer, Message.Statements statements) {
        String signature =
                signer.signatures.sign(statements.text("test", from.origin())).signature();
        return new Message.Relayed(from.origin(), victim.origin(), 1, statements, signature);
    }

    @Test
    void it_can_relay_only_the_receipts_that_their_member_has_signed() {
        Run run = broadcast(victim);
        Message.Receipt receipt = new Message.Receipt(stopped.origin(), Member.MAX_VERSION, 1, run.origin(), run.end());
        assertRefused(Warn.Kind.FORGED, relayed(stopped, attacker, receipt));
        assertRefused(Warn.Kind.FORGED, relayed(attacker, attacker, receipt));
        send(new Message.CheckpointReceipts(List.of(new Message.CheckpointReceipt(1, List.of(1L), List.of(receipt)))));
        pass(2);
        assertThat(victim.effects(Effect.Confirm.class)).isEmpty();

        send(relayed(stopped, stopped, receipt));
        assertThat(victim.effects(Effect.Confirm.class)).hasSize(1);
    }

    private Message removalOfVictim(TestHost from, TestHost signer) {
        return relayed(from, signer, Message.Statements.of(new Message.Removed(victim.origin(), 1)));
    }

    @Test
    void it_remains_one_witness_of_a_removal_on_a_detour() {
        send(removalOfVictim(attacker, attacker));
        send(removalOfVictim(attacker, attacker));
        assertRefused(Warn.Kind.FORGED, removalOfVictim(stopped, attacker));
        send(removalOfVictim(victim, victim)); // it returns the answer of the victim
        assertMembersAreUnchanged();

        send(removalOfVictim(stopped, stopped));
        assertThat(victim.effects(Effect.OpenOrigin.class)).hasSize(2);
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot commit the records of another member too early in"
            + " a cluster of up to 64 members")
    void it_cannot_commit_records_for_another_member() {
        Run run = broadcast(victim);
        assertRefused(
                Warn.Kind.UNCONFIRMED,
                new Message.Receipts(List.of(
                        new Message.Receipt(stopped.origin(), Member.MAX_VERSION, 1, run.origin(), run.end()))));
        assertRefused(
                Warn.Kind.UNCONFIRMED,
                new Message.Commits(List.of(new Message.Commit(run.origin(), run.end(), 3, 1, true))));
        send(vector(run.origin(), run.end()));
        pass(30);
        assertThat(victim.effects(Effect.Confirm.class)).isEmpty();
        assertThat(victim.runs(run.origin())).containsExactly(run);

        TestHost.connect(4, stopped, victim);
        TestHost.pass(Duration.ofSeconds(10), victim, attacker, stopped);
        assertThat(victim.effects(Effect.Confirm.class)).hasSize(1);
        assertThat(victim.runs(run.origin())).isEmpty();
    }

    @Test
    void it_cannot_close_the_log_of_a_former_member() {
        Removal former = forgedRemoval(new Origin("former", 1), Removal.Reason.LEFT);
        Run run = attacker.signatures.sign(TestHost.run(former.origin(), Position.START, 10, 1, 5));
        send(entries(former));
        send(runs(run));
        send(entries(former.withStoredUpTo(10)));
        pass(30);
        assertThat(victim.runs(former.origin())).containsExactly(run);
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot write under the name of another member")
    void it_can_forward_the_records_of_another_member_but_not_write_them() {
        Run forged = TestHost.run(stopped.origin(), Position.START, 10, 1, 5);
        assertRefused(Warn.Kind.FORGED, runs(attacker.signatures.sign(forged)));
        assertRefused(Warn.Kind.FORGED, runs(forged.withOrigin(victim.origin())));
        Run real = broadcast(stopped);
        send(runs(real));
        assertThat(victim.effects(Effect.Append.class)).containsExactly(new Effect.Append(real));
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot write under the name of another member (with"
            + " another tag)")
    void it_cannot_write_under_another_tag_of_a_member() {
        Origin other = new Origin("stopped", 1);
        assertRefused(Warn.Kind.UNCONFIRMED, entries(forgedMember(other)));
        assertRefused(Warn.Kind.UNCONFIRMED, entries(forgedRemoval(other, Removal.Reason.REPLACED)));
        assertRefused(
                Warn.Kind.UNCONFIRMED, runs(attacker.signatures.sign(TestHost.run(other, Position.START, 10, 1, 5))));
        assertThat(victim.effects(Effect.Append.class)).isEmpty();
    }

    @Test
    void it_cannot_make_a_member_skip_the_records_of_another_one() {
        send(new Message.Unavailable(stopped.origin(), Position.START, new Position(Position.MAX_NUMBER, 1), true));
        pass(30);
        assertThat(victim.effects(Effect.Skip.class)).isEmpty();
    }

    @Test
    void it_cannot_divide_the_log_of_another_member() {
        Run run = broadcast(victim);
        assertRefused(Warn.Kind.UNCONFIRMED, entries(new Branch(run.origin(), run.end())));
        assertRefused(
                Warn.Kind.UNCONFIRMED,
                new Message.History(run.origin(), List.of(Position.START, new Position(1, 1)), List.of()));
        assertThat(victim.effects(Effect.MoveRecords.class)).isEmpty();
    }

    @Test
    void its_timestamps_do_not_advance_the_clock_of_another_member() {
        long ahead = TestHost.WALL_MILLIS + Duration.ofDays(400).toMillis() << Run.CLOCK_COUNTER_BITS;
        send(runs(TestHost.run(attacker.origin(), Position.START, 10, ahead, 5)));
        assertThat(victim.runs(attacker.origin())).hasSize(1);
        assertThat(broadcast(victim).clock() >>> Run.CLOCK_COUNTER_BITS).isEqualTo(TestHost.WALL_MILLIS);
    }

    @Test
    void its_invalid_signatures_do_not_block_a_new_member_after_its_removal() {
        start(false, Settings.Retention.DEFAULT);
        Run unsigned = TestHost.run(attacker.origin(), Position.START, 10, 1, 5);
        send(runs(unsigned));
        attacker.disconnect(LINK);
        for (TestHost each : List.of(attacker, stopped)) {
            victim.handle(new Event.EvictRequested(
                    1, each.origin().name(), true, TestSignatures.ADMIN + "evict test " + each.origin()));
        }
        TestHost joining = TestHost.secured(settings("joining"), new TestSignatures("joining", false));
        TestHost.connect(4, joining, victim);
        TestHost.pass(Duration.ofSeconds(30), victim, joining);

        assertThat(joining.effects(Effect.Append.class)).isEmpty();
        assertThat(joining.effects(Effect.Skip.class))
                .containsExactly(new Effect.Skip(unsigned.origin(), new Gap(Position.START, unsigned.end())));
        assertThat(joining.node.status().isCaughtUp()).isTrue();
    }

    // --- members

    @Test
    void it_cannot_change_the_entry_of_another_member() {
        assertRefused(Warn.Kind.FORGED, entries(forgedMember(stopped.origin())));
        assertRefused(Warn.Kind.FORGED, entries(forgedMember(victim.origin()).withProof(new Proof("victim", "", ""))));
        send(entries(new Absence(victim.origin(), Member.MAX_VERSION)));
        assertMembersAreUnchanged();
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot remove another member")
    void it_cannot_remove_another_member() {
        pass(60);
        for (Removal.Reason reason : Removal.Reason.values()) {
            assertRefused(Warn.Kind.UNCONFIRMED, entries(forgedRemoval(stopped.origin(), reason)));
            assertRefused(Warn.Kind.UNCONFIRMED, entries(forgedRemoval(victim.origin(), reason)));
        }
        attacker.handle(new Event.EvictRequested(1, "stopped", true, ""));
        pass(60);
        assertMembersAreUnchanged();
    }

    /// The attacker is the seed of a new member, which then meets the victim.
    private TestHost joinThroughAttacker() {
        TestHost joined = TestHost.secured(settings("joined"), new TestSignatures("joined", false));
        TestHost.connect(4, joined, attacker);
        TestHost.pass(Duration.ofSeconds(5), attacker, joined);
        return joined;
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot remove another member (as a seed)")
    void it_cannot_remove_another_member_by_way_of_a_new_member() {
        attacker.handle(new Event.EvictRequested(1, "stopped", true, ""));
        pass(5);
        TestHost joined = joinThroughAttacker();
        TestHost.connect(5, joined, victim);
        TestHost.pass(Duration.ofSeconds(60), victim, attacker, joined);

        assertThat(members()).contains(stopped.origin());
        assertThat(joined.node.knownMembers().named("stopped")).isPresent();
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot remove another member (a running one, as a seed)")
    void it_cannot_make_a_member_join_again_by_way_of_a_new_member() {
        attacker.handle(new Event.EvictRequested(1, "stopped", true, ""));
        TestHost joined = joinThroughAttacker();
        TestHost.connect(5, stopped, victim);
        TestHost.connect(6, stopped, attacker);
        TestHost.connect(7, stopped, joined);
        TestHost.pass(Duration.ofSeconds(60), victim, attacker, stopped, joined);

        assertThat(stopped.effects(Effect.OpenOrigin.class)).hasSize(1);
        assertThat(members()).contains(stopped.origin());
    }

    /// The attacker sends a new member this list, and then these entries.
    private TestHost joinWithList(List<Entry> list, Entry... later) {
        TestHost joined =
                TestHost.secured(settings("joined"), new TestSignatures("joined", attacker.signatures.hasAuthority()));
        attacker.handle(new Event.EvictRequested(1, "stopped", true, ""));
        Member seed = attacker.node.knownMembers().named("attacker").orElseThrow();
        joined.handle(new Event.Connected(9, true));
        joined.handle(new Event.Authenticated(9, "attacker"));
        joined.handle(new Event.Received(
                9,
                new Message.Hello(
                        "test",
                        Message.PROTOCOL,
                        seed.origin(),
                        7,
                        5,
                        true,
                        3,
                        TestHost.SOFTWARE,
                        ClusterVersion.LOWEST,
                        null)));
        joined.handle(new Event.Received(
                9,
                new Message.Entries(
                        Stream.concat(Stream.of(seed), list.stream()).toList(), true)));
        joined.handle(new Event.Received(9, entries(later)));
        joined.handle(new Event.Disconnected(9));
        return joined;
    }

    private void assertIsNoWitness(TestHost joined) {
        TestHost.connect(5, joined, victim);
        TestHost.pass(Duration.ofSeconds(30), victim, attacker, joined);
        assertThat(members()).contains(joined.origin(), stopped.origin());
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot remove another member (with a forged entry)")
    void it_cannot_make_a_new_member_a_witness_with_a_forged_entry() {
        Member ephemeral = new Member(stopped.origin(), 1, true, 1, true, List.of("nowhere:1"), TestHost.SOFTWARE)
                .withProof(new Proof("stopped", "", ""));
        TestHost joined = joinWithList(List.of(ephemeral));
        TestHost.pass(Duration.ofMinutes(3), joined);
        assertThat(joined.node.knownMembers().named("stopped")).isEmpty();
        assertIsNoWitness(joined);
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot remove another member (with a successor)")
    void it_cannot_make_a_new_member_a_witness_with_an_invented_successor() {
        start(true, TRIM_AT_ONCE);
        Member genuine = victim.node.knownMembers().named("stopped").orElseThrow();
        Removal removal = new Removal(stopped.origin(), Removal.Reason.REPLACED, 1, 0, genuine.proof());
        Proof signed = genuine.proof()
                .withSignature(
                        attacker.signatures.sign(removal.statement("test")).signature());
        assertIsNoWitness(
                joinWithList(List.of(genuine, forgedMember(new Origin("stopped", 1))), removal.withProof(signed)));
    }

    @Test
    void a_removed_member_believes_peers_that_have_all_joined_after_its_removal() {
        for (TestHost each : List.of(attacker, victim)) {
            each.handle(new Event.EvictRequested(1, "stopped", true, ""));
        }
        TestHost first = joinThroughAttacker();
        TestHost second = TestHost.secured(settings("second"), new TestSignatures("second", false));
        TestHost.connect(5, second, first);
        TestHost.pass(Duration.ofSeconds(5), first, second);
        TestHost.connect(6, stopped, first);
        TestHost.connect(7, stopped, second);
        TestHost.pass(Duration.ofSeconds(30), stopped, first, second);

        assertThat(stopped.effects(Effect.OpenOrigin.class)).hasSize(2);
    }

    @Test
    void an_admin_can_remove_a_member_and_free_its_name() {
        TestHost successor = TestHost.secured(settings("stopped"), new TestSignatures("new key", false));
        attacker.handle(
                new Event.EvictRequested(1, "stopped", false, TestSignatures.ADMIN + "evict test " + stopped.origin()));
        pass(1);
        TestHost.connect(4, successor, victim);
        TestHost.pass(Duration.ofSeconds(5), victim, attacker, successor);
        assertThat(members()).containsExactly(attacker.origin(), successor.origin(), victim.origin());
    }

    @Test
    void it_cannot_connect_under_the_name_of_another_member() {
        for (String name : List.of("stopped", "victim")) {
            TestHost.connect(name.length(), TestHost.secured(settings(name), attacker.signatures), victim);
        }
        assertThat(victim.effects(Warn.class))
                .extracting(Warn::kind)
                .containsExactly(Warn.Kind.FORGED, Warn.Kind.FORGED);
        assertMembersAreUnchanged();
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot stop another member")
    void it_cannot_stop_a_member_or_make_it_join_again() {
        assertRefused(Warn.Kind.UNCONFIRMED, vector(victim.origin(), new Position(Position.MAX_NUMBER, 1)));
        pass(10);
        assertRefused(
                Warn.Kind.UNCONFIRMED, new Message.Refusal(Message.Refusal.Reason.NAME_IN_USE, "stop", "attacker"));
        assertMembersAreUnchanged();
    }

    @Test
    void it_can_try_only_one_seal_per_second() {
        Message sealed = vector(victim.origin(), victim.signatures.seal(7));
        assertRefused(Warn.Kind.UNCONFIRMED, vector(victim.origin(), attacker.signatures.seal(7)));
        assertThat(TestHost.only(send(sealed), Effect.OpenOrigin.class)).isEmpty();
        pass(2);
        assertThat(TestHost.only(send(sealed), Effect.OpenOrigin.class)).hasSize(1);
    }

    private boolean believesLossOf(long number) {
        pass(2);
        return !TestHost.only(send(vector(victim.origin(), new Position(number, 1))), Effect.OpenOrigin.class)
                .isEmpty();
    }

    /// The end of a run that was written below the cluster version 0.5.
    private long sealedNumberFrom(long first) {
        return LongStream.iterate(first, number -> number + 1)
                .filter(number -> NumberSeal.isValid(victim.signatures, victim.origin(), number))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void only_a_sealed_number_that_the_log_has_not_used_proves_a_loss() {
        long used = broadcast(victim).end().number();
        assertThat(believesLossOf(used)).isFalse();
        assertThat(believesLossOf(sealedNumberFrom(used + 1))).isTrue();
    }

    @Test
    void it_cannot_try_one_number_after_another() {
        long sealed = sealedNumberFrom(1);
        assertThat(believesLossOf(sealed + 1)).isFalse();
        pass(60);
        assertThat(believesLossOf(sealed)).isFalse();
    }

    @Test
    void runs_have_a_seal() {
        broadcast(victim);
        assertThat(victim.effects(Effect.AppendOwn.class).getLast().isSealed()).isTrue();
    }

    @Test
    @DisplayName("Threat model: one compromised member cannot stop another member (by reporting a clone)")
    void it_cannot_make_a_member_a_duplicate() {
        long process = victim.effects(Effect.Send.class).stream()
                .map(Effect.Send::message)
                .filter(Message.Hello.class::isInstance)
                .mapToLong(hello -> ((Message.Hello) hello).process())
                .findFirst()
                .orElseThrow();
        Message.Claim claim = new Message.Claim(
                new Message.Claimant(victim.origin(), 0, 1, "elsewhere:7400", 1, false, true, 0, false),
                1,
                process,
                "");
        String statement = claim.statement(victim.settings.cluster());

        send(claim.withSignature(attacker.signatures.sign(statement).signature()));
        assertThat(victim.effects(Effect.RefuseIdentity.class)).isEmpty();
        send(claim.withSignature(victim.signatures.sign(statement).signature()));
        assertThat(victim.effects(Effect.RefuseIdentity.class)).hasSize(1);
    }

    @Test
    void it_cannot_add_members_without_a_certificate() {
        start(true, TRIM_AT_ONCE);
        assertRefused(Warn.Kind.UNCONFIRMED, entries(forgedMember(new Origin("invented", 1))));
        send(entries(forgedMember(new Origin("attacker", 1))));
        assertMembersAreUnchanged();
    }

    @Test
    void it_cannot_replace_the_certificate_in_the_entry_of_another_member() {
        start(true, TRIM_AT_ONCE);
        Member newer = new Member(stopped.origin(), Member.MAX_VERSION, true, 1, false, List.of(), TestHost.SOFTWARE);
        Proof proof = stopped.signatures.sign(newer.statement("test"));
        send(entries(newer.withProof(new Proof(proof.key(), "invalid", proof.signature()))));
        assertThat(victim.node.knownMembers().named("stopped")).contains(newer.withProof(proof));
    }

    @Test
    void it_can_add_only_a_limited_number_of_origins() {
        Entry[] removals = IntStream.range(0, 5_000)
                .mapToObj(tag -> forgedRemoval(new Origin("attacker", tag), Removal.Reason.REPLACED))
                .toArray(Entry[]::new);
        List<Effect> effects = send(entries(removals));
        assertThat(TestHost.only(effects, Effect.SaveEntry.class)).hasSizeBetween(990, 1_000);
        assertThat(TestHost.only(effects, Warn.class))
                .singleElement()
                .asString()
                .contains("at most 1000 origins");
    }

    @Test
    void it_cannot_remove_a_member_that_has_just_joined() {
        Origin joined = new Origin("joined", 1);
        assertRefused(
                Warn.Kind.UNCONFIRMED,
                entries(new Removal(joined, Removal.Reason.ABSENT, 1, 0, new Proof("joined", "", ""))));
    }

    @Test
    void it_cannot_block_writes_with_branches_of_branches() {
        Origin former = new Origin("attacker", 1);
        Run first = TestHost.run(former, Position.START, 10, 1, 5);
        Run second = TestHost.run(former, first.end(), 20, 1, 5);
        Branch outer = new Branch(former, second.end());
        Branch inner = new Branch(outer.target(), first.end());
        send(entries(forgedRemoval(former, Removal.Reason.REPLACED)));
        send(runs(first));
        send(runs(second));
        send(entries(outer));
        victim.isDiskBlocked = true;
        send(runs(TestHost.run(outer.target(), second.end(), 30, 1, 5)));
        send(entries(inner, new Branch(inner.target(), first.end())));
        assertThat(victim.effects(Effect.MoveRecords.class)).hasSize(3);
        victim.isDiskBlocked = false;
        Run own = broadcast(victim);
        pass(1);
        assertThat(attacker.runs(victim.origin())).containsExactly(own);
    }

    @Test
    void a_removal_is_saved_before_the_entry_of_the_member_is_deleted() {
        List<Effect> effects = send(entries(forgedRemoval(attacker.origin(), Removal.Reason.LEFT)));
        assertThat(effects)
                .<Class<?>>extracting(Effect::getClass)
                .containsSubsequence(Effect.SaveEntry.class, Effect.DeleteEntry.class);
    }

    @Test
    void a_member_stops_if_a_copy_with_its_key_keeps_replacing_it() {
        for (int tag = 1; tag <= 3; tag++) {
            assertThat(victim.effects(Effect.Stop.class)).isEmpty();
            Member copy =
                    new Member(new Origin("victim", tag), 1, true, 1, false, List.of("copy:1"), TestHost.SOFTWARE);
            Removal removal = new Removal(victim.origin(), Removal.Reason.REPLACED, 1, 0, victim.signatures.sign(""));
            pass(10);
            TestHost.connect(10 + tag, attacker, victim);
            victim.handle(new Event.Received(
                    10 + tag,
                    entries(
                            copy.withProof(victim.signatures.sign(copy.statement("test"))),
                            removal.withProof(victim.signatures.sign(removal.statement("test"))))));
            TestHost.settle(victim);
        }
        assertThat(victim.effects(Effect.Stop.class))
                .singleElement()
                .asString()
                .contains("copy of this data directory");
    }
}
