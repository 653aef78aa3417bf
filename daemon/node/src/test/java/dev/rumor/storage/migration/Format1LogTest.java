package dev.rumor.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.RecordId;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Position;
import dev.rumor.storage.log.FaultyDisk;
import dev.rumor.storage.log.StateChange;
import dev.rumor.storage.log.StoreOptions;
import dev.rumor.storage.log.TestStore;
import dev.rumor.storage.migration.Format1Sequences.Range;
import dev.rumor.wire.records.Format1Stream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Streams with gaps and names that the sample directories do not contain.
class Format1LogTest {
    private static final long EPOCH = 1_798_296_460_854L;
    private static final Format1Stream STREAM = new Format1Stream("n1", EPOCH, 7);

    private final Format1State state = new Format1State();
    private final Format1Log log = state.log(STREAM);

    private void store(long first, long last) {
        log.held.add(new Range(first, last));
        log.found.add(new Range(first, last));
    }

    private static void delete(Format1Log log, long first, long last) {
        log.held.add(new Range(first, last));
        log.deleted.add(new Range(first, last));
    }

    private static Gap gap(long first, long last) {
        return new Gap(STREAM.position(first - 1), STREAM.position(last));
    }

    @Test
    void deletedRecordsAreSkippedAndOthersAreFetchedInAnyOrderOfArrival() throws IOException {
        delete(log, 1, 2);
        delete(log, 7, 8);
        log.held.add(new Range(13, 14));
        List<Long> arrived = List.of(11L, 12L, 6L, 3L, 5L, 4L);
        arrived.forEach(sequence -> store(sequence, sequence));
        assertThat(log.damaged()).containsExactly(new Range(13, 14));

        FaultyDisk disk = new FaultyDisk();
        StoreOptions options = new StoreOptions("n1", disk, () -> {}, 400, () -> 0, System::nanoTime, null);
        try (Format1Converter converter = new Format1Converter(disk, options, state, 2)) {
            for (long sequence : arrived) {
                converter.add(new Format1Scanner.Record(STREAM, sequence, sequence, new byte[0]));
            }
            converter.finish();
        }
        try (TestStore store = TestStore.open(disk)) {
            assertThat(store.durableStore.recordCount()).isEqualTo(6);
            assertThat(store.started.logs()).singleElement().satisfies(stored -> {
                assertThat(stored.begin()).isEqualTo(STREAM.position(2));
                assertThat(stored.skipped()).containsExactly(gap(7, 8));
                assertThat(stored.damaged()).containsExactly(gap(9, 10), gap(13, 14));
                assertThat(stored.runEnds())
                        .extracting(end -> end.number() - STREAM.position(1).number() + 1)
                        .containsExactly(3L, 4L, 5L, 6L, 8L, 9L, 10L, 11L, 12L, 13L, 14L);
            });
        }
    }

    @Test
    void onlyTheEndOfAVeryLargeHoleIsFetched() {
        store(1, 5);
        store(1_000_000_001, 1_000_000_001);
        long firstFetched = 1_000_000_001 - 4_194_304;
        assertThat(log.fetched()).containsExactly(new Range(firstFetched, 1_000_000_000));
        assertThat(log.describe())
                .containsExactly(
                        new StateChange.Log(STREAM.origin(), Position.START, STREAM.position(1_000_000_001)),
                        new StateChange.Skipped(STREAM.origin(), gap(6, firstFetched - 1)));
    }

    @Test
    void ofManyTrimmedStreamsOnlyTheNewestOnesRemain() throws IOException {
        store(1, 1);
        for (int k = 1; k <= 100; k++) {
            delete(state.log(new Format1Stream("n1", EPOCH + k, k)), 1, 5);
        }
        assertThat(state.logs()).hasSize(65).contains(log).allMatch(each -> each == log || each.stream.tag() > 36);
    }

    @Test
    void aNameThatIsNoLongerAllowedIsReplacedInOriginsAndInIds() {
        Format1Stream stream = new Format1Stream("..", EPOCH, 7);
        assertThat(stream.origin().recordId(stream.position(1).number()))
                .isEqualTo("__~e3n706/00927ryel1c1")
                .isEqualTo(RecordId.parse("../my4ja5o6/1").toString());
    }
}
