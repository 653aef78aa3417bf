package dev.rumor.host.records;

import static dev.rumor.host.records.SenderOrder.MAX_IDLE_CHECKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.MissingLogs;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A reader follows a node that gets the logs of the host `ci`. The records of [#FIRST] have numbers below 100, and
/// those of [#SECOND] below 200.
class SenderOrderTest {

    private static final Origin FIRST = new Origin("ci", 9);
    private static final Origin SECOND = new Origin("ci", 2);
    private static final Origin THIRD = new Origin("ci", 5);
    private static final Origin OTHER = new Origin("other", 1);

    private static final class Peers implements MissingLogs {
        private final Map<Origin, Long> ends = new HashMap<>();
        private boolean awaitsVector;
        private boolean hasComparedWithAll = true;

        @Override
        public Map<Origin, Long> of(String host) {
            Map<Origin, Long> ofHost = new HashMap<>(ends);
            ofHost.keySet().removeIf(each -> !each.name().equals(host));
            return ofHost;
        }

        @Override
        public boolean awaitsVector() {
            return awaitsVector;
        }

        @Override
        public boolean hasComparedWithAll() {
            return hasComparedWithAll;
        }
    }

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final MemoryStore store = new MemoryStore(_ -> {});
    private final Peers peers = new Peers();
    private final Map<Origin, List<Position>> runEnds = new HashMap<>();
    private Subscriptions subscriptions;
    private List<Long> read;

    @BeforeEach
    void startEmpty() throws MalformedException {
        loop.freezeTime();
        start();
    }

    /// Starts a process with the stored logs and these entries.
    private void start(Entry... entries) throws MalformedException {
        if (subscriptions != null) {
            subscriptions.close();
        }
        subscriptions = new Subscriptions("default", store, loop.eventLoop(), Runnable::run);
        subscriptions.setMissingLogs("web", peers);
        List<Event.StoredLog> stored = new ArrayList<>();
        runEnds.forEach(
                (origin, ends) -> stored.add(new Event.StoredLog(origin, Position.START, ends, List.of(), List.of())));
        subscriptions.eventOccurred(new Event.Started(Optional.empty(), 0, stored, 0, List.of(entries), 0));
        read = follow();
    }

    private List<Long> follow() throws MalformedException {
        List<Long> numbers = new ArrayList<>();
        collect(subscriptions.open("start", Optional.empty(), Long.MAX_VALUE, true, _ -> true), numbers);
        loop.runPendingTasks();
        return numbers;
    }

    private static void collect(LogReader reader, List<Long> numbers) {
        reader.next(batch -> {
            batch.records().forEach(each -> numbers.add(each.id().number()));
            collect(reader, numbers);
        });
    }

    private void receive(Origin origin, long number) {
        List<Position> ends = runEnds.computeIfAbsent(origin, _ -> new ArrayList<>());
        Position previous = ends.isEmpty() ? Position.START : ends.getLast();
        Run.Draft draft = new Run.Draft(List.of(RecordCodec.encode("", new byte[1])));
        Run run = RunCodec.encode(new Effect.AppendOwn(origin, previous, number, number, List.of(draft)));
        ends.add(run.end());
        store.append(run);
        peers.ends.remove(origin, number);
        subscriptions.logs().setAppended(run);
        subscriptions.recordsDelivered(new Effect.Deliver(origin, previous.number(), number));
        loop.runPendingTasks();
    }

    private void pass(long checks) {
        for (int k = 0; k < checks; k++) {
            loop.advanceTimeBy(SenderOrder.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            loop.runScheduledPendingTasks();
            loop.runPendingTasks();
        }
    }

    private static Member member(Origin origin) {
        return new Member(origin, 1, true, 0, false, List.of(), "");
    }

    private static Removal removal(Origin origin) {
        return new Removal(origin, Removal.Reason.LEFT, 0, 0);
    }

    @Test
    void logsThatOvertakeTheMemberListKeepTheirOrder() {
        peers.ends.putAll(Map.of(FIRST, 2L, SECOND, 101L, THIRD, 201L));
        receive(THIRD, 201);
        receive(SECOND, 101);
        receive(OTHER, 150);
        receive(FIRST, 1);
        pass(100);
        assertThat(read).containsExactly(150L, 1L);
        assertThat(subscriptions.isReadable(FIRST, 1)).isTrue();
        assertThat(subscriptions.isReadable(FIRST, 2)).isFalse();
        assertThat(subscriptions.isReadable(SECOND, 101)).isFalse();

        receive(FIRST, 2);
        pass(1);
        assertThat(read).containsExactly(150L, 1L, 2L, 101L, 201L);
        assertThat(subscriptions.isReadable(THIRD, 201)).isTrue();
    }

    @Test
    void aNodeThatLacksNothingEarlierDelaysNothing() {
        subscriptions.entrySaved(removal(FIRST));
        peers.ends.put(THIRD, 201L);
        receive(SECOND, 101);
        assertThat(read).containsExactly(101L);
    }

    @Test
    void aLogThatOvertakesTheVectorWaitsForIt() {
        peers.awaitsVector = true;
        receive(SECOND, 101);
        pass(100);
        peers.awaitsVector = false;
        peers.ends.put(FIRST, 1L);
        pass(100);
        receive(FIRST, 1);
        pass(1);
        assertThat(read).containsExactly(1L, 101L);
    }

    @Test
    void onlyAHostWithSeveralOriginsWaitsForTheOtherMembers() {
        List.of(removal(FIRST), member(SECOND), member(OTHER)).forEach(subscriptions::entrySaved);
        peers.hasComparedWithAll = false;
        receive(SECOND, 101);
        receive(OTHER, 150);
        pass(100);
        assertThat(read).containsExactly(150L);

        peers.hasComparedWithAll = true;
        pass(1);
        assertThat(read).containsExactly(150L, 101L);
    }

    @Test
    void theOwnRecordsWaitForNoPeer() {
        peers.awaitsVector = true;
        peers.hasComparedWithAll = false;
        receive(new Origin("web", 1), 7);
        assertThat(read).containsExactly(7L);
    }

    @Test
    void aReaderThatOpensMeanwhileWaitsToo() throws MalformedException {
        peers.ends.put(FIRST, 1L);
        receive(SECOND, 101);
        List<Long> late = follow();
        receive(FIRST, 1);
        pass(1);
        assertThat(late).containsExactly(1L, 101L);
    }

    @Test
    void aLateOfferHoldsOnlyTheNextRecords() throws MalformedException {
        subscriptions.entrySaved(removal(FIRST));
        receive(SECOND, 101);
        peers.ends.put(FIRST, 1L);
        receive(SECOND, 102);
        assertThat(follow()).containsExactly(101L);
        assertThat(subscriptions.isReadable(SECOND, 101)).isTrue();

        receive(FIRST, 1);
        pass(1);
        assertThat(read).containsExactly(101L, 1L, 102L);
    }

    @Test
    void aRestartBetweenTwoLogsKeepsTheirOrder() throws MalformedException {
        peers.ends.put(FIRST, 1L);
        receive(SECOND, 101);
        receive(OTHER, 150);

        peers.ends.clear();
        peers.hasComparedWithAll = false;
        start(removal(FIRST), member(SECOND), member(OTHER));
        pass(100);
        peers.ends.put(FIRST, 1L);
        peers.hasComparedWithAll = true;
        pass(100);
        receive(FIRST, 1);
        pass(1);
        assertThat(read).containsExactly(150L, 1L, 101L);
    }

    @Test
    void aSlowTransferIsAwaited() {
        peers.ends.put(FIRST, 3L);
        receive(SECOND, 101);
        for (int number = 1; number <= 3; number++) {
            pass(MAX_IDLE_CHECKS - 1);
            receive(FIRST, number);
        }
        pass(1);
        assertThat(read).containsExactly(1L, 2L, 3L, 101L);
    }

    @Test
    void aLogThatAllMembersRefuseBlocksNothing() {
        peers.ends.put(FIRST, 1L);
        receive(SECOND, 101);
        peers.ends.clear();
        pass(1);
        assertThat(read).containsExactly(101L);
    }

    @Test
    void aLogWhoseSourceIsGoneDelaysItsHostOnlyOnce() {
        subscriptions.entrySaved(removal(FIRST));
        peers.ends.put(FIRST, 1L);
        receive(SECOND, 101);
        pass(MAX_IDLE_CHECKS - 1);
        receive(SECOND, 102);
        assertThat(read).isEmpty();

        pass(1);
        receive(SECOND, 103);
        receive(THIRD, 201);
        assertThat(read).containsExactly(101L, 102L, 103L, 201L);
    }

    @Test
    void heldRecordsThatMoveToABranchReachTheReader() {
        peers.ends.put(FIRST, 1L);
        receive(SECOND, 101);
        store.moveRecords(SECOND, Position.START, THIRD);
        subscriptions.recordsMoved(new Effect.MoveRecords(SECOND, Position.START, THIRD));
        receive(FIRST, 1);
        pass(1);
        assertThat(read).containsExactly(1L, 101L);
    }
}
