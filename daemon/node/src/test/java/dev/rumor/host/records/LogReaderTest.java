package dev.rumor.host.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.NodeException;
import dev.rumor.api.Session.RecordPage;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadEvent;
import dev.rumor.host.Callback;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.TestRetiredOrigins;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.RetiredOrigins;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import dev.rumor.wire.records.StoredRecord;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The tests choose the clock of each record.
class LogReaderTest {

    private static final long ALL = Long.MAX_VALUE;

    /// @param id the id of a record, or the range of a gap
    private record Read(String id, String cursor) {}

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final MemoryStore store = new MemoryStore(event -> eventOccurred(event));
    private final Subscriptions subscriptions = new Subscriptions("default", store, loop.eventLoop(), Runnable::run);
    private final TreeMap<Origin, Position> ends = new TreeMap<>();

    private void eventOccurred(Event event) {
        subscriptions.eventOccurred(event);
    }

    // --- removed origins

    /// Each origin has had one record.
    private void retire(String... names) {
        setLists(0, List.of(lastRecords(names)));
    }

    private List<StateRecordId> lastRecords(String... names) {
        return Stream.of(names).map(name -> new StateRecordId(origin(name), 1)).toList();
    }

    private void setLists(int deleted, List<List<StateRecordId>> groups) {
        RetiredOrigins retired = TestRetiredOrigins.of(deleted, groups);
        subscriptions.setRetiredOrigins(() -> retired, () -> true);
    }

    @Test
    void aCursorWhoseListIsLostGetsNewRecordsAndAGapForThoseThatItMayHavePassed() throws MalformedException {
        append("lost", 1);
        append("old", 2);
        retire("lost", "old");
        append("n1", 3);
        String cursor = cursorOfNow();
        subscriptions.logForgotten(origin("lost"));
        setLists(0, List.of());
        append("n1", 4);
        append("new", 5, 6);
        assertThat(readIds(cursor)).containsExactly("old/1..1", "n1/2", "new/1", "new/2");
        String next = readAll(cursor, Optional.empty(), ALL).getLast().cursor();
        assertThat(next).doesNotContain("_.r.");
        assertThat(readIds(next)).isEmpty();
    }

    @Test
    void aCursorRemainsValidAndShortWhenTheOldestListIsDeleted() throws MalformedException {
        List<List<StateRecordId>> groups = List.of(lastRecords("old1", "old2"), lastRecords("old3", "old4"));
        Stream.of("old1", "old2", "old3", "old4").forEach(name -> append(name, 1));
        setLists(0, groups);
        String cursor = cursorOfNow();
        LogReader open = subscriptions.open(cursor, Optional.empty(), ALL, true, any -> true);
        for (String name : List.of("old1", "old2")) {
            Removal removal = new Removal(origin(name), Removal.Reason.LEFT, 1, 1);
            subscriptions.logs().entrySaved(removal);
            subscriptions.logForgotten(origin(name));
            subscriptions.logs().entryDeleted(removal);
        }
        setLists(1, groups);
        assertThat(startCursor(open)).contains("_.r.").doesNotContain("old");
        subscriptions.logs().entrySaved(new Removal(origin("late"), Removal.Reason.LEFT, 1, 0));
        append("late", 2);
        assertThat(readIds(cursor)).containsExactly("late/1");
    }

    private String cursorOfNow() throws MalformedException {
        return startCursor(subscriptions.open("now", Optional.empty(), ALL, true, any -> true));
    }

    private static String startCursor(LogReader reader) {
        List<String> cursors = new ArrayList<>();
        reader.next(batch -> cursors.add(batch.startCursor()));
        reader.close();
        return cursors.getFirst();
    }

    @Test
    void aCursorOmitsRemovedOriginsButNotTheirLaterRecords() throws MalformedException {
        append("old1", 1);
        append("old2", 2);
        retire("old1", "old2");
        String cursor = readAfter("n1", 3);
        append("n1", 4);
        String shortCursor = readAll(cursor, Optional.empty(), ALL).getLast().cursor();
        assertThat(shortCursor).doesNotContain("old");
        append("old1", 6);
        assertThat(readIds(shortCursor)).containsExactly("old1/2");
    }

    @Test
    void aNewReaderSkipsOnlyTheRemovedOriginsThatItsNodeWillNotReceive() throws MalformedException {
        retire("closed1", "closed2", "late");
        subscriptions.logs().entrySaved(new Removal(origin("closed1"), Removal.Reason.LEFT, 1, 1));
        subscriptions.logs().entrySaved(new Removal(origin("closed2"), Removal.Reason.LEFT, 1, 1));
        subscriptions.logs().entrySaved(new Removal(origin("late"), Removal.Reason.LEFT, 1, 0));
        String cursor = readAfter("n1", 2);
        assertThat(cursor).contains("_.r.").doesNotContain("closed");
        append("late", 1);
        assertThat(readIds(cursor)).containsExactly("late/1");
    }

    @Test
    void aConsumerGetsTheRecordsOrTheGapOfAClosedLog() {
        append("kept", 1);
        retire("kept", "forgotten");
        subscriptions.logs().entrySaved(new Removal(origin("kept"), Removal.Reason.LEFT, 1, 1));
        subscriptions.logs().entrySaved(new Removal(origin("forgotten"), Removal.Reason.LEFT, 1, 1));
        List<Read> read = new ArrayList<>();

        collect(
                subscriptions.follow(
                        new ReaderStart(Map.of(), Map.of(origin("forgotten"), 1L)), RecordFilter.of(any -> true)),
                read,
                new AtomicBoolean());
        loop.runPendingTasks();

        assertThat(read).extracting(Read::id).containsExactlyInAnyOrder("kept/1", "forgotten/1..1");
    }

    @Test
    void aCursorWithAnUnknownListOfRemovedOriginsIsRefusedAfterAWait() {
        String cursor = subscriptions.cursorCodec().encode(Map.of(new Origin("_.r.1.1.1", 0), 0L));
        AtomicBoolean hasWaited = new AtomicBoolean();
        loop.freezeTime();
        subscriptions.whenCursorIsKnown(cursor, () -> hasWaited.set(true));
        int millis = 0;
        for (; !hasWaited.get(); millis += 50) {
            loop.advanceTimeBy(50, TimeUnit.MILLISECONDS);
            loop.runPendingTasks();
        }
        assertThat(millis).isEqualTo(5_000);
        assertThatThrownBy(() -> readIds(cursor))
                .isInstanceOfSatisfying(
                        NodeException.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.NOT_READY));
    }

    // --- order

    @Test
    void recordsAreReadInTheOrderOfTheirClocks() throws MalformedException {
        append("n1", 10, 11, 40);
        append("n2", 5, 30);
        append("n3", 20);
        assertThat(readIds("start")).containsExactly("n2/1", "n1/1", "n1/2", "n3/1", "n2/2", "n1/3");
    }

    @Test
    void recordsOfTheSameTimeAreReadInTheOrderOfTheirOrigins() throws MalformedException {
        append("n2", 7, 8);
        append("n1", 7, 8);
        assertThat(readIds("start")).containsExactly("n1/1", "n2/1", "n1/2", "n2/2");
    }

    @Test
    void theRecordsOfAnOriginKeepTheirOrderEvenIfItsClockWentBack() throws MalformedException {
        append("n1", 50, 10);
        append("n2", 20, 60);
        assertThat(readIds("start")).containsExactly("n2/1", "n1/1", "n1/2", "n2/2");
    }

    @Test
    void aFollowingReaderReturnsStoredRecordsAndThenNewOnes() throws MalformedException {
        append("n1", 10, 30);
        append("n2", 20);
        List<Read> read = new ArrayList<>();
        collect(subscriptions.open("start", Optional.empty(), ALL, true, any -> true), read, new AtomicBoolean());
        append("n3", 40);
        append("n2", 15);
        assertThat(read).extracting(Read::id).containsExactly("n1/1", "n2/1", "n1/2", "n3/1", "n2/2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAReaderWithHeartbeatsNeedsATimer(boolean sendsHeartbeats) throws MalformedException {
        loop.freezeTime();
        LogReader reader = subscriptions.open("now", Optional.empty(), ALL, true, any -> true);
        if (!sendsHeartbeats) {
            reader.setInProcess();
        }
        loop.advanceTimeBy(1, TimeUnit.MINUTES);
        assertThat(loop.runScheduledPendingTasks() >= 0).isEqualTo(sendsHeartbeats);
    }

    @ParameterizedTest
    @CsvSource({"1, 8", "4, 4"})
    void oneBatchInThisProcessHoldsAsMuchAsTheShareOfItsReaderAllows(int readers, int mebibytes)
            throws MalformedException {
        for (int number = 1; number <= 100; number++) {
            appendRun(origin("n1"), number, number, List.of(RecordCodec.encode("", new byte[100_000])));
        }
        for (int other = 1; other < readers; other++) {
            subscriptions.open("now", Optional.empty(), ALL, true, any -> true);
        }
        LogReader reader = subscriptions.open("start", Optional.empty(), ALL, true, any -> true);
        reader.setInProcess();
        List<Integer> sizes = new ArrayList<>();

        reader.next(batch -> sizes.add(batch.records().size()));
        reader.next(batch -> sizes.add(batch.records().size()));

        assertThat(sizes).containsExactly(0, (mebibytes << 20) / 100_000);
    }

    @Test
    void eachCursorOfAFollowingReaderContinuesAfterItsRecord() throws MalformedException {
        List<Read> read = new ArrayList<>();
        collect(subscriptions.open("start", Optional.empty(), ALL, true, any -> true), read, new AtomicBoolean());
        for (int clock = 1; clock <= 9; clock++) {
            append("n" + clock % 3, clock);
        }
        List<String> ids = read.stream().map(Read::id).toList();
        for (int k = 0; k < 9; k++) {
            assertThat(readIds(read.get(k).cursor())).isEqualTo(ids.subList(k + 1, 9));
        }
    }

    @Test
    void aReaderCanContinueInTheMiddleOfARun() throws MalformedException {
        appendRun(origin("n1"), 1, 12, Collections.nCopies(3, RecordCodec.encode("", new byte[1])));
        append("n2", 13);
        String cursor = readAll("start", Optional.empty(), 1).getLast().cursor();
        assertThat(readIds(cursor)).containsExactly("n1/2", "n1/3", "n2/1");
    }

    // --- gaps

    @Test
    void aGapFollowsThePreviousRecordOfItsOrigin() throws MalformedException {
        append("n1", 10, 20, 30, 40);
        append("n2", 15, 25);
        String cursor = readAll("start", Optional.empty(), 1).getLast().cursor();
        store.trim(List.of(new Effect.Removable(origin("n1"), 3)), 0, 0);
        assertThat(readIds(cursor)).containsExactly("n1/2..3", "n2/1", "n2/2", "n1/4");
        assertThat(readIds("start")).as("a new reader misses nothing").containsExactly("n2/1", "n2/2", "n1/4");
    }

    @Test
    void lostRecordsAreReportedAsAGap() throws MalformedException {
        append("n1", 10);
        skip("n1", 5);
        append("n1", 30);
        assertThat(readIds("start")).containsExactly("n1/1", "n1/2..5", "n1/6");
    }

    private CompletableFuture<RecordPage> latest() {
        CompletableFuture<RecordPage> page = new CompletableFuture<>();
        new LatestRecords(subscriptions, _ -> true, Callback.of(page::complete, page::completeExceptionally))
                .read(Optional.empty());
        loop.runPendingTasks();
        assertThat(page).isDone();
        return page;
    }

    private List<Long> latestNumbers() {
        return latest().join().records().stream()
                .map(each -> each.id().number())
                .toList();
    }

    @Test
    void theLatestRecordsContinueBeforeAGapAndAdmitIt() {
        append("n1", 10);
        skip("n1", 5);
        append("n1", 30, 40);
        skip("n1", 9);
        assertThat(latestNumbers()).containsExactly(7L, 6L, 1L);
        assertThat(latest().join().hasGaps()).isTrue();
        assertThat(latest().join().next()).isEmpty();
    }

    @Test
    void theLatestRecordsFailAtADamagedOneUntilItIsKnownToBeLost() {
        append("n1", 10);
        Gap unreadable = new Gap(end(origin("n1")), new Position(2, 20));
        store.skip(origin("n1"), unreadable);
        deliver(origin("n1"), unreadable.upTo());
        append("n1", 30);
        assertThatThrownBy(this::latestNumbers).hasMessageContaining("is damaged");

        subscriptions.logs().skipped(new Effect.Skip(origin("n1"), unreadable));
        assertThat(latestNumbers()).containsExactly(3L, 1L);
        assertThat(latest().join().hasGaps()).isTrue();
    }

    @Test
    void aNewReaderGetsNoGapForRecordsThatThisNodeHasNeverHad() throws MalformedException {
        List<Read> followed = new ArrayList<>();
        collect(subscriptions.open("now", Optional.empty(), ALL, true, any -> true), followed, new AtomicBoolean());
        String cursor = readAfter("n2", 10);
        skip("n1", 5);
        append("n1", 30);
        assertThat(followed).extracting(Read::id).containsExactly("n2/1", "n1/6");
        assertThat(readIds("start")).containsExactly("n2/1", "n1/6");
        assertThat(readIds(cursor)).as("a cursor of another node").containsExactly("n1/1..5", "n1/6");
    }

    @Test
    void aReaderFollowsRecordsThatAreMovedToAnotherOrigin() throws MalformedException {
        append("n1", 10);
        Position firstEnd = end(origin("n1"));
        append("n1", 20);
        List<Read> read = new ArrayList<>();
        collect(subscriptions.open("start", Optional.empty(), ALL, true, any -> true), read, new AtomicBoolean());
        Effect.MoveRecords move = new Effect.MoveRecords(origin("n1"), firstEnd, origin("n1b"));
        store.moveRecords(move.from(), move.after(), move.to());
        subscriptions.recordsMoved(move);
        ends.put(origin("n1b"), ends.put(origin("n1"), firstEnd));
        append("n1", 30);
        append("n1b", 40);
        assertThat(read).extracting(Read::id).containsExactly("n1/1", "n1/2", "n1/2", "n1b/3");
    }

    // --- random logs

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aReaderThatStopsAnywhereContinuesInTheSameOrder(long seed) throws MalformedException {
        SplittableRandom random = new SplittableRandom(seed);
        List<Run> all = appendRandomRuns(random);
        for (Optional<String> topic : List.of(Optional.<String>empty(), Optional.of("odd"))) {
            List<String> expected = merged(all, topic);
            List<String> read = new ArrayList<>();
            String cursor = "start";
            while (read.size() < expected.size()) {
                for (Read each : readAll(cursor, topic, 1 + random.nextInt(40))) {
                    read.add(each.id);
                    cursor = each.cursor;
                }
            }
            assertThat(read).as(topic.toString()).isEqualTo(expected);
            assertThat(readAll(cursor, topic, ALL)).isEmpty();
        }
    }

    @Test
    void aFollowingReaderGetsAllRecordsOfItsTopicEvenIfARunExceedsABatch() throws MalformedException {
        List<Read> read = new ArrayList<>();
        collect(subscriptions.open("now", Optional.of("odd"), ALL, true, any -> true), read, new AtomicBoolean());
        List<Run> all = appendRandomRuns(new SplittableRandom(1));
        assertThat(read).extracting(Read::id).containsExactlyInAnyOrderElementsOf(merged(all, Optional.of("odd")));
    }

    /// Appends runs of many origins. Some of them exceed the memory limit of a reader.
    private List<Run> appendRandomRuns(SplittableRandom random) {
        List<Run> all = new ArrayList<>();
        long clock = 1;
        for (int k = 0; k < 150; k++) {
            Origin origin = origin("n" + random.nextInt(12));
            List<byte[]> records = new ArrayList<>();
            for (int left = 1 + random.nextInt(5); left > 0; left--) {
                byte[] payload = new byte[random.nextInt(20) == 0 ? 1 << 20 : random.nextInt(100)];
                records.add(RecordCodec.encode(random.nextBoolean() ? "odd" : "even", payload));
            }
            clock += random.nextInt(4);
            // Numbers between two runs can be unused.
            long first = end(origin).number() + 1 + random.nextInt(3);
            all.add(appendRun(origin, first, clock + records.size(), records));
        }
        return all;
    }

    /// Computes the expected order: the lowest clock among the next runs of all origins.
    private static List<String> merged(List<Run> runs, Optional<String> topic) {
        TreeMap<Origin, List<Run>> origins = new TreeMap<>();
        runs.forEach(each ->
                origins.computeIfAbsent(each.origin(), any -> new ArrayList<>()).add(each));
        List<String> merged = new ArrayList<>();
        while (!origins.isEmpty()) {
            List<Run> first = origins.values().stream()
                    .min(Comparator.comparing(each -> each.getFirst().clock()))
                    .orElseThrow();
            RecordCodec.readableRecords(first.removeFirst()).stream()
                    .filter(each -> topic.map(each.topic()::equals).orElse(true))
                    .forEach(each -> merged.add(id(each)));
            origins.values().removeIf(List::isEmpty);
        }
        return merged;
    }

    // --- helpers

    private static Origin origin(String name) {
        return new Origin(name, 1);
    }

    private Position end(Origin origin) {
        return ends.getOrDefault(origin, Position.START);
    }

    /// Appends one run with one record per clock, and notifies the readers that follow.
    private void append(String name, long... clocks) {
        for (long clock : clocks) {
            Origin origin = origin(name);
            appendRun(origin, end(origin).number() + 1, clock, List.of(RecordCodec.encode("", new byte[1])));
        }
    }

    /// @param clock the clock of the last record
    private Run appendRun(Origin origin, long first, long clock, List<byte[]> records) {
        Run run = RunCodec.encode(
                new Effect.AppendOwn(origin, end(origin), first, clock, List.of(new Run.Draft(records))));
        store.append(run);
        subscriptions.logs().setAppended(run);
        deliver(origin, run.end());
        return run;
    }

    private void deliver(Origin origin, Position end) {
        long after = end(origin).number();
        ends.put(origin, end);
        subscriptions.recordsDelivered(new Effect.Deliver(origin, after, end.number()));
        loop.runPendingTasks();
    }

    /// The records of this origin up to this number are lost.
    private void skip(String name, long upTo) {
        Origin origin = origin(name);
        Gap gap = new Gap(end(origin), new Position(upTo, upTo));
        store.skip(origin, gap);
        subscriptions.logs().skipped(new Effect.Skip(origin, gap));
        deliver(origin, gap.upTo());
    }

    /// Appends a record and returns the cursor after it.
    private String readAfter(String name, long clock) throws MalformedException {
        append(name, clock);
        return readAll("start", Optional.empty(), ALL).getLast().cursor();
    }

    private List<String> readIds(String from) throws MalformedException {
        return readAll(from, Optional.empty(), ALL).stream().map(Read::id).toList();
    }

    private List<Read> readAll(String from, Optional<String> topic, long limit) throws MalformedException {
        List<Read> read = new ArrayList<>();
        AtomicBoolean ended = new AtomicBoolean();
        collect(subscriptions.open(from, topic, limit, false, any -> true), read, ended);
        while (!ended.get()) {
            loop.runPendingTasks();
        }
        return read;
    }

    /// Requests batches until the last one.
    private void collect(LogReader reader, List<Read> read, AtomicBoolean ended) {
        reader.next(batch -> {
            batch.events().forEach(event -> read.add(new Read(id(event), event.cursor())));
            ended.set(batch.isLast());
            if (!batch.isLast()) {
                collect(reader, read, ended);
            }
        });
    }

    private static String id(ReadEvent event) {
        return switch (event) {
            case ReadEvent.Received received ->
                received.record().id().node() + "/" + received.record().id().number();
            case ReadEvent.Gap gap ->
                gap.records().first().node() + "/" + gap.records().first().number() + ".."
                        + gap.records().last();
        };
    }

    private static String id(StoredRecord record) {
        return record.origin().name() + "/" + record.number();
    }
}
