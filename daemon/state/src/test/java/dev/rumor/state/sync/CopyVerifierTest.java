package dev.rumor.state.sync;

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
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.map.ExpiryTime;
import dev.rumor.state.map.WriterState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A compromised member answers the requests of a replica with a forged map.
class CopyVerifierTest {

    private final TestNode writer = new TestNode("writer");
    private final TestNode honest = new TestNode("honest");
    private final TestNode attacker = new TestNode("attacker");
    private final TestNode victim = new TestNode("victim");
    private final Host host = new Host();
    private final Replica replica = host.start();
    private final List<TestNode> members = List.of(writer, honest, attacker, victim);

    private final ArrayDeque<Effect> answers = new ArrayDeque<>();
    private final List<String> refusals = new ArrayList<>();
    private final List<String> repeated = new ArrayList<>();
    private final List<StateRecord> appended = new ArrayList<>();
    private LoggedRecord untrimmed;
    private TestNode loading;
    private boolean isNew;
    private long nanos;

    /// Its log has no record, except for [#untrimmed].
    private final class Host extends TestReplicaHost {

        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            if (untrimmed == null || after >= untrimmed.number()) {
                recordsMissing(read, upTo);
            } else if (after < untrimmed.number() - 1) {
                recordsMissing(read, untrimmed.number() - 1);
            } else {
                recordsRead(read, untrimmed.number(), List.of(untrimmed));
            }
        }

        @Override
        public void send(long link, byte[] message) {
            try {
                TestNode asked = members.get((int) link);
                byte[] answer = asked == loading && SyncMessage.decode(message) instanceof SyncMessage.Request request
                        ? new SyncMessage.NotReady(request.number()).encode()
                        : TestNode.answer(message, asked.map).encode();
                answers.add(new Effect.ReceiveState(link, new Message.StateSync(answer)));
            } catch (InvalidStateException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public Status status() {
            List<Status.MemberStatus> all = members.stream()
                    .map(node -> new Member(node.origin, 1, node != victim || !isNew, 0, false, List.of("host:1"), "1"))
                    .map(member -> new Status.MemberStatus(member, Status.Reachability.CONNECTED))
                    .toList();
            return new Status(victim.origin, true, all, List.of(), 0, 0, ClusterVersion.LOWEST, List.of());
        }

        @Override
        public boolean verifiesCopies() {
            return true;
        }

        @Override
        public void copyRefused(String text) {
            refusals.add(text);
        }

        @Override
        public void changed(List<StateEvent> events) {
            victim.events.addAll(events);
        }

        @Override
        public void append(StateRecord record) {
            record.changes().forEach(change -> repeated.add(change.key()));
            appended.add(record);
        }

        @Override
        public void post(Event event) {}

        @Override
        public void warn(String text) {}

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public long wallMillis() {
            return victim.now;
        }
    }

    @BeforeEach
    void writeAValue() {
        victim.use(replica.map());
        honest.receive(writer.put("key", "true"));
    }

    private void connect(TestNode... nodes) {
        Stream.of(nodes).forEach(node -> host.performed(new Effect.Accept(members.indexOf(node), node.origin.name())));
        host.performed(new Effect.Ready(victim.origin));
    }

    private void trim(TestNode node) {
        host.performed(new Effect.Deliver(node.origin, 0, node.map.applied(node.origin)));
    }

    private void runSeconds(int seconds) {
        for (int second = 0; second < seconds; second++) {
            while (!answers.isEmpty()) {
                host.performed(answers.remove());
            }
            nanos += 1_000_000_000L;
            host.wake();
        }
    }

    private void forge(long millisLater) {
        TestNode impostor = new TestNode("writer");
        impostor.now += millisLater;
        attacker.receive(impostor.put("key", "forged"));
    }

    @Test
    void aForgedValueIsRefusedAndTwoOtherMembersFillTheGap() {
        forge(0);
        trim(writer);
        connect(writer, honest, attacker);
        runSeconds(5);
        assertThat(victim.takeChanges()).containsExactly("key: null -> true");
        assertThat(victim.map.versionVector()).isEqualTo(writer.map.versionVector());
        assertThat(refusals.getFirst()).contains("'key'", "attacker and honest");
    }

    @Test
    void aMemberNeedsNoConfirmationForTheTimestampOfASkippedRecord() {
        victim.map.skip(writer.origin, writer.map.applied(writer.origin));
        connect(writer);
        runSeconds(5);
        assertThat(victim.map.timestamp(writer.origin)).isEqualTo(writer.map.timestamp(writer.origin));
    }

    @Test
    void aDeletionThatOnlyOneMemberReportsIsNotCopied() {
        isNew = true;
        TestNode impostor = new TestNode("writer");
        impostor.now += 1_000;
        attacker.receive(impostor.delete("key"));
        attacker.map.removeTombstones(_ -> true);
        connect(writer, honest, attacker);
        runSeconds(100);
        assertThat(victim.takeChanges()).containsExactly("key: null -> true");
        assertThat(victim.map.deletions().find("key")).isNull();
    }

    @Test
    void theDeletionsOfAnUnconfirmedCopyFollowWithASecondMember() {
        honest.receive(writer.delete("other"));
        Stream.of(writer, honest).forEach(each -> each.map.removeTombstones(_ -> true));
        trim(writer);
        connect(writer);
        runSeconds(60);
        assertThat(victim.values()).containsExactly("key=true");
        assertThat(victim.map.deletions().find("other")).isNull();

        host.performed(new Effect.Accept(members.indexOf(honest), "honest"));
        runSeconds(60);

        assertThat(victim.map.deletions().find("other")).isNotNull();
    }

    @Test
    void theLogDoesNotRestoreAValueThatTheSourceOfAnUnconfirmedCopyHasDeleted() {
        TestNode.Logged value = writer.put("other", "deleted");
        writer.delete("other");
        writer.map.removeTombstones(_ -> true);
        untrimmed = new LoggedRecord(
                value.id().number(), value.clock(), value.record().encode());
        trim(writer);

        connect(writer);
        runSeconds(60);

        assertThat(victim.values()).containsExactly("key=true");
    }

    @Test
    void anUnconfirmedDeletionOfAValueThatItsMemberHasGivenUpIsAConflict() {
        victim.receive(honest.put("other", "unseen"));
        writer.now += 1_000;
        writer.delete("other");
        writer.map.removeTombstones(_ -> true);
        writer.map.giveUp(honest.origin, honest.map.applied(honest.origin));
        trim(writer);

        connect(writer);
        runSeconds(60);

        assertThat(victim.values()).containsExactly("key=true");
        assertThat(victim.conflicts()).containsExactly("unseen < null");
    }

    @Test
    void theyAlsoFollowAfterARestart() {
        victim.receiveAll(writer);
        honest.receive(writer.delete("other"));
        Stream.of(writer, honest).forEach(each -> each.map.removeTombstones(_ -> true));
        victim.map.skip(writer.origin, writer.map.applied(writer.origin));

        connect(writer, honest);
        runSeconds(60);

        assertThat(victim.map.deletions().find("other")).isNotNull();
    }

    @Test
    void aValueThatHasExpiredOnOnlyOneMemberDoesNotBlockACopy() {
        long expiry = writer.now + 5_000;
        honest.receive(writer.write(Draft.put("expiring", new byte[1]).with(Lifetime.until(expiry))));
        writer.map.expire(ExpiryTime.confirmed(expiry));
        writer.map.removeTombstones(_ -> true);
        trim(writer);
        connect(writer, honest);
        runSeconds(5);
        assertThat(victim.map.versionVector()).isEqualTo(writer.map.versionVector());
    }

    @Test
    void aDisputedValueIsNeitherCopiedNorSkipped() {
        forge(0);
        trim(writer);
        connect(honest, attacker);
        runSeconds(100);
        assertThat(victim.values()).isEmpty();
        assertThat(victim.map.applied(writer.origin)).isZero();
    }

    @Test
    void aForgedLaterWriteDoesNotHideTheValueFromANewMember() {
        isNew = true;
        forge(1000);
        connect(writer, honest, attacker);
        runSeconds(20);
        assertThat(victim.takeChanges()).containsExactly("key: null -> true");
        assertThat(replica.isReady()).isTrue();
    }

    @Test
    void forgedProgressNeitherDeletesKeysNorHidesLaterWrites() {
        victim.receiveAll(writer);
        attacker.map.skip(writer.origin, 1L << 50);
        connect(writer, honest, attacker);
        runSeconds(100);
        victim.receive(writer.put("later", "true"));
        assertThat(victim.values()).containsExactly("key=true", "later=true");
        assertThat(refusals).isNotEmpty();
        assertThat(repeated).isEmpty();
    }

    @Test
    void theOnlySourceOfMissingRecordsIsTrustedOnlyForTheirOrigin() {
        victim.receiveAll(writer);
        attacker.receiveAll(writer);
        attacker.put("own", "true");
        forge(1000);
        trim(attacker);
        connect(writer, honest, attacker);
        runSeconds(100);
        assertThat(victim.values()).containsExactly("key=true", "own=true");
        assertThat(victim.map.applied(writer.origin)).isEqualTo(writer.map.applied(writer.origin));
    }

    @Test
    void aNewMemberTrustsItsOnlyContact() {
        isNew = true;
        connect(honest);
        runSeconds(2);
        assertThat(replica.acceptsWrites()).isFalse();
        runSeconds(3);
        assertThat(replica.acceptsWrites()).isTrue();
        assertThat(victim.values()).containsExactly("key=true");
    }

    @Test
    void twoMembersRestoreALostValue() {
        victim.map.skip(writer.origin, writer.map.applied(writer.origin));
        connect(writer, honest);
        runSeconds(1);
        assertThat(victim.values()).containsExactly("key=true");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aMemberThatIsNotReadyDoesNotEndAComparison(int index) {
        attacker.receiveAll(writer);
        victim.map.skip(writer.origin, writer.map.applied(writer.origin));
        loading = members.get(index);

        connect(writer, honest, attacker);
        runSeconds(5);

        assertThat(victim.values()).containsExactly("key=true");
    }

    @Test
    void theOnlySourceIsNotTrustedForAnotherMember() {
        attacker.receiveAll(writer);
        forge(1000);
        trim(writer);
        connect(attacker);
        runSeconds(100);
        assertThat(victim.values()).isEmpty();
    }

    @Test
    void theOnlyMemberThatHasAWriteRepeatsIt() {
        attacker.receiveAll(writer);
        writer.put("key", "newer");
        victim.receiveAll(writer);
        Stream.of(honest, attacker).forEach(each -> each.map.skip(writer.origin, writer.map.applied(writer.origin)));
        connect(honest, attacker);
        runSeconds(1);
        assertThat(repeated)
                .as("while the writer may still report a newer value")
                .isEmpty();
        runSeconds(59);
        assertThat(repeated).containsOnly("key");
        assertThat(appended)
                .filteredOn(each -> !each.changes().isEmpty())
                .as("a full log accepts them")
                .allMatch(replica::freesSpace);
    }

    @Test
    void aWriteThatNobodyHasReportedForLongIsRepeatedInTheFirstComparisonAfterAMemberGivesItUp() {
        writer.put("key", "newer");
        victim.receiveAll(writer);
        trim(writer);
        writer.use(TestNode.restart(honest.map));
        connect(honest, attacker, writer);
        runSeconds(90);
        assertThat(repeated).isEmpty();

        List.of(honest, attacker).forEach(each -> each.map.skip(writer.origin, victim.map.applied(writer.origin)));
        runSeconds(31);

        assertThat(repeated).containsOnly("key");
    }

    @Test
    void itAlsoDoesSoIfAllButOneMemberWaitForTheWrite() {
        writer.put("key", "newer");
        victim.receiveAll(writer);
        honest.map.skip(writer.origin, writer.map.applied(writer.origin));
        trim(writer);
        loading = attacker;

        connect(honest, attacker);
        runSeconds(60);

        assertThat(repeated).containsOnly("key");
    }

    /// Only the victim has a while-up value of the writer. All other members have passed its record.
    private void loseWhileUpValue(String key) {
        members.forEach(each -> each.map.setPresence(writer.origin, WriterState.REACHABLE));
        Stream.of(attacker, victim).forEach(each -> each.receiveAll(writer));
        TestNode beforeTheLoss = new TestNode("writer");
        beforeTheLoss.put("key", "true");
        victim.receive(beforeTheLoss.write(Draft.put(key, new byte[] {'1'}).with(Lifetime.WHILE_UP)));
        long last = victim.map.applied(writer.origin);
        Stream.of(writer, honest, attacker).forEach(each -> each.map.skip(writer.origin, last));
    }

    @Test
    void aWhileUpValueEndsIfItsWriterHasLostItToo() {
        loseWhileUpValue("up");
        connect(writer, honest, attacker);
        runSeconds(120);
        assertThat(victim.values()).containsExactly("key=true");
        assertThat(repeated).isEmpty();
    }

    @Test
    void aLostWhileUpValueDoesNotDeleteTheValueThatItsWriterStillHas() {
        loseWhileUpValue("key");
        connect(writer, honest, attacker);
        runSeconds(120);
        assertThat(repeated).isEmpty();
    }

    @Test
    void otherMembersCannotEndAWhileUpValueByLackingIt() {
        loseWhileUpValue("up");
        connect(honest, attacker);
        runSeconds(120);
        assertThat(victim.values()).containsExactly("key=true", "up=1");
    }
}
