package dev.rumor.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MapAgreementTest {

    private static final Origin WRITER = new Origin("writer", 1);
    private static final long LOG_END = 5;

    private static MapAgreement copyWriteAfterLogFrom(String member, byte[] value) {
        StateMap source = new StateMap();
        Change change = new Change("key", value, Lifetime.PERMANENT, new Writes(0, List.of()));
        source.apply(new StateRecordId(WRITER, LOG_END + 1), 1, new StateRecord(1, List.of(change)));
        StateMap own = new StateMap();
        ReportedMap reported = new ReportedMap(member, own);
        reported.merge(new SyncMessage.Content("a", "z", List.of(source.find("key"))), source.progress());
        reported.advance(source.progress());
        return new MapAgreement(
                own, reported, new ReportedMap("this node", own), Set.of(WRITER), _ -> LOG_END, List.of()::contains);
    }

    @Test
    void aCopyFromTheWriterNeedsNoRoomInTheLog() {
        MapAgreement agreement = copyWriteAfterLogFrom(WRITER.name(), new byte[1]);
        assertThat(agreement.accepted()).extracting(KeyEntry::key).containsExactly("key");
        assertThat(agreement.hasAwaitedRecords(_ -> LOG_END)).isTrue();
        assertThat(agreement.progress().of(WRITER).number()).isEqualTo(LOG_END);
    }

    @Test
    void aDeletionOfAKeyThatNobodyHasIsNotAwaited() {
        MapAgreement agreement = copyWriteAfterLogFrom("other", null);
        assertThat(agreement.accepted()).isEmpty();
        assertThat(agreement.hasAwaitedRecords(_ -> LOG_END)).isTrue();
    }

    /// Both members have applied the same numbers of one log, but have followed different continuations.
    private static String disputedKeyAfterFork(byte[] valueOfSecond) {
        StateMap own = new StateMap();
        ReportedMap first = reportOfWrite("first", 1, null, own);
        ReportedMap second = reportOfWrite("second", 2, valueOfSecond, own);
        return new MapAgreement(own, first, second, Set.of(), _ -> LOG_END, List.of()::contains).disputedKey();
    }

    private static ReportedMap reportOfWrite(String member, long number, byte[] value, StateMap own) {
        StateMap source = new StateMap();
        Change change = new Change("key", value, Lifetime.PERMANENT, new Writes(0, List.of()));
        source.apply(new StateRecordId(WRITER, number), 1, new StateRecord(number, List.of(change)));
        source.skip(WRITER, LOG_END);
        ReportedMap reported = new ReportedMap(member, own);
        reported.merge(new SyncMessage.Content("a", "z", List.of(source.find("key"))), source.progress());
        reported.advance(source.progress());
        return reported;
    }

    @Test
    void differentTombstonesAreNoDispute() {
        assertThat(disputedKeyAfterFork(null)).isNull();
        assertThat(disputedKeyAfterFork(new byte[1])).isEqualTo("key");
    }

    @Test
    void anotherMemberCannotReportWritesAfterTheLog() {
        MapAgreement agreement = copyWriteAfterLogFrom("other", new byte[1]);
        assertThat(agreement.accepted()).isEmpty();
        assertThat(agreement.hasAwaitedRecords(_ -> LOG_END)).isFalse();
    }
}
