package dev.rumor.host.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Wait;
import dev.rumor.host.Callback;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The tests answer the events themselves, and control the time of the event loop.
class RequestHandlerTest {

    private static final Origin OWN = new Origin("n1", 7);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MILLISECOND = Duration.ofMillis(1);

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final List<Event> events = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private int activeMembers = 3;
    private final RequestHandler requests =
            new RequestHandler(this::handle, () -> activeMembers, () -> Settings.Retention.DEFAULT, loop.eventLoop());
    private long lastRecord;

    @BeforeEach
    void becomeReady() {
        requests.setReady(true);
        loop.runPendingTasks();
    }

    private void handle(Event event) {
        events.add(event);
        if (event instanceof Event.StatusRequested request) {
            requests.reportStatus(new Effect.ReportStatus(
                    request.request(), new Message.StatusAnswer(0, true, 2, List.of("n" + request.number()))));
        }
    }

    private final class ResultCollector implements Callback<Acknowledgement> {
        @Override
        public void succeeded(Acknowledgement result) {
            results.add(result.first().number() + (result.reached() ? " stored" : " missing at " + result.missing()));
        }

        @Override
        public void failed(NodeException failure) {
            results.add(failure.getMessage());
        }
    }

    private RequestHandler.PendingBroadcast broadcast(Wait wait) {
        return requests.broadcast(new Run.Draft(List.of(new byte[10])), wait, new ResultCollector());
    }

    private static final class Result extends CompletableFuture<Acknowledgement> implements Callback<Acknowledgement> {
        @Override
        public void succeeded(Acknowledgement result) {
            complete(result);
        }

        @Override
        public void failed(NodeException failure) {
            completeExceptionally(failure);
        }
    }

    @Test
    void aBroadcastOfASequenceDoesNotOvertakeOneThatWaitsForTheSynchronisation() {
        Run.Draft draft = new Run.Draft(List.of(new byte[10]));
        Result held = new Result();
        Result next = new Result();
        requests.setSynchronised(false);
        requests.broadcast(draft, Wait.all(HOUR), null, held);
        requests.broadcast(draft, Wait.local(), held, next);
        assertThat(next).isCompletedExceptionally();
        assertThat(events).isEmpty();
    }

    /// The node has stored the records of this request.
    private void acknowledge(long request) {
        requests.acknowledge(new Effect.Acknowledge(request, OWN, ++lastRecord, 1));
    }

    private void advanceTime(Duration time) {
        loop.advanceTimeBy(time.toMillis(), TimeUnit.MILLISECONDS);
        loop.runScheduledPendingTasks();
        loop.runPendingTasks();
    }

    private <E extends Event> List<E> events(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Test
    void aBroadcastToConsumersAsksForReceiptsOnlyWhileTheyAreMeasuredAndNeverWaitsForThem() {
        Run.Draft draft = new Run.Draft(List.of(new byte[10]));
        requests.broadcastToConsumers(draft, new ResultCollector());
        requests.setMeasuresDelivery(() -> true);
        requests.broadcastToConsumers(draft, new ResultCollector());
        acknowledge(1);
        acknowledge(2);
        loop.runPendingTasks();

        assertThat(results).containsExactly("1 stored", "2 stored");
        assertThat(events(Event.BroadcastRequested.class))
                .extracting(Event.BroadcastRequested::quorum)
                .containsExactly(Quorum.ONE, Quorum.MAJORITY);
        assertThat(events(Event.WaitCancelled.class)).containsExactly(new Event.WaitCancelled(2));
    }

    @Test
    void aLocalBroadcastCompletesWhenThisNodeHasStoredIt() {
        broadcast(Wait.local());
        assertThat(results).isEmpty();
        acknowledge(1);
        requests.confirm(new Effect.Confirm(1));
        assertThat(results).containsExactly("1 stored");
        assertThat(events(Event.BroadcastRequested.class).getFirst().quorum()).isEqualTo(Quorum.ONE);
    }

    @Test
    void aBroadcastThatWaitsCompletesWhenItsQuorumHasStoredIt() {
        broadcast(Wait.all(HOUR));
        broadcast(Wait.majority(HOUR));
        broadcast(Wait.members(2, HOUR));
        assertThat(events(Event.BroadcastRequested.class))
                .extracting(Event.BroadcastRequested::quorum)
                .containsExactly(Quorum.ALL, Quorum.MAJORITY, Quorum.of(2));
        acknowledge(1);
        acknowledge(2);
        assertThat(results).isEmpty();
        requests.confirm(new Effect.Confirm(2));
        assertThat(results).containsExactly("2 stored");
        assertThat(requests.waiting()).isEqualTo(2);
    }

    @Test
    void onTimeoutTheResultListsTheMembersThatLackTheRecord() {
        broadcast(Wait.all(MILLISECOND));
        advanceTime(MILLISECOND);
        assertThat(results).as("the node has not stored the record").isEmpty();
        acknowledge(1);
        advanceTime(MILLISECOND);
        assertThat(results).containsExactly("1 missing at [n1]");
        assertThat(events).contains(new Event.WaitCancelled(1));
        requests.confirm(new Effect.Confirm(1));
        assertThat(results).as("one result").hasSize(1);
        assertThat(requests.waiting()).isZero();
    }

    @Test
    void aCancelledBroadcastHasNoResult() {
        RequestHandler.PendingBroadcast notStored = broadcast(Wait.all(HOUR));
        RequestHandler.PendingBroadcast stored = broadcast(Wait.all(HOUR));
        acknowledge(2);
        notStored.cancel();
        stored.cancel();
        stored.cancel();
        events.clear();
        acknowledge(1);
        loop.runPendingTasks();
        assertThat(events)
                .as("the node starts to wait when it has stored the records")
                .containsExactly(new Event.WaitCancelled(1));
        assertThat(results).isEmpty();
        assertThat(requests.waiting()).isZero();
        assertThat(requests.hasUnstoredBroadcasts()).isFalse();
    }

    @Test
    void aBroadcastFailsIfTheNodeRejectsIt() {
        broadcast(Wait.all(HOUR));
        requests.reject(new Effect.Reject(1, "the log is full"));
        assertThat(results).containsExactly("the log is full");
        assertThat(requests.waiting()).isZero();
    }

    @Test
    void aBroadcastCannotWaitForMoreMembersThanAreActive() {
        broadcast(Wait.members(4, HOUR));
        activeMembers = 1;
        broadcast(Wait.members(2, HOUR));
        assertThat(results)
                .containsExactly(
                        "cannot wait for 4 members: only 3 are active", "cannot wait for 2 members: only 1 is active");
        activeMembers = 0;
        broadcast(Wait.members(2, HOUR));
        assertThat(results).as("the cluster is starting").hasSize(2);
    }

    @Test
    void theNumberOfWaitingBroadcastsIsLimited() {
        RequestHandler.PendingBroadcast first = broadcast(Wait.all(HOUR));
        for (int k = 1; k < RequestHandler.MAX_WAITING; k++) {
            broadcast(Wait.all(HOUR));
        }
        broadcast(Wait.all(HOUR));
        assertThat(results).containsExactly("too many broadcasts are waiting for other members: the limit is 4096");
        broadcast(Wait.local());
        first.cancel();
        broadcast(Wait.all(HOUR));
        assertThat(results).hasSize(1);
    }

    @Test
    void broadcastsWaitWhileTheNodeIsNotReady() {
        requests.setReady(false);
        broadcast(Wait.local());
        RequestHandler.PendingBroadcast cancelled = broadcast(Wait.all(HOUR));
        assertThat(requests.queuedBytes()).isEqualTo(20);
        cancelled.cancel();
        assertThat(events).isEmpty();
        requests.setReady(true);
        loop.runPendingTasks();
        assertThat(events(Event.BroadcastRequested.class)).hasSize(1);
        assertThat(requests.queuedBytes()).isZero();
    }

    @Test
    void closingCompletesOrFailsAllBroadcasts() {
        broadcast(Wait.all(HOUR));
        broadcast(Wait.all(HOUR));
        acknowledge(1);
        requests.endWaits();
        assertThat(results).containsExactly("1 missing at [n1]");
        requests.close("the node has stopped");
        broadcast(Wait.local());
        assertThat(results).hasSize(3).endsWith("the node has stopped", "the node has stopped");
    }
}
