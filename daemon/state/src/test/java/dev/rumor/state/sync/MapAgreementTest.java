package dev.rumor.state.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class MapAgreementTest {

    private static final Origin WRITER = new Origin("writer", 1);
    private static final long LOG_END = 5;
    private static final Branch BRANCH = new Branch(WRITER, new Position(1, 1));

    private static MapAgreement copyWriteAfterLogFrom(String member, byte[] value) {
        StateMap source = new StateMap();
        Change change = new Change("key", value, Lifetime.PERMANENT, new Writes(0, List.of()));
        source.apply(new StateRecordId(WRITER, LOG_END + 1), 1, new StateRecord(1, List.of(change)));
        StateMap own = new StateMap();
        ReportedMap reported = new ReportedMap(member, own);
        reported.merge("a", "z", List.of(source.find("key")), source.progress());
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
        ReportedMap first = reportOfWrite("first", new StateRecordId(WRITER, 1), null, Lifetime.PERMANENT, own);
        ReportedMap second =
                reportOfWrite("second", new StateRecordId(WRITER, 2), valueOfSecond, Lifetime.PERMANENT, own);
        return new MapAgreement(own, first, second, Set.of(), _ -> LOG_END, List.of()::contains).disputedKey();
    }

    private static ReportedMap reportOfWrite(
            String member, StateRecordId id, byte[] value, Lifetime lifetime, StateMap own) {
        StateMap source = new StateMap();
        Change change = new Change("key", value, lifetime, new Writes(0, List.of()));
        source.apply(id, 1, new StateRecord(id.number(), List.of(change)));
        source.skip(WRITER, LOG_END);
        ReportedMap reported = new ReportedMap(member, own);
        reported.merge("a", "z", List.of(source.find("key")), source.progress());
        reported.advance(source.progress());
        return reported;
    }

    @Test
    void differentTombstonesAreNoDispute() {
        assertThat(disputedKeyAfterFork(null)).isNull();
        assertThat(disputedKeyAfterFork(new byte[1])).isEqualTo("key");
    }

    /// The second member has removed the tombstone, and has got an older one from a copy.
    @Test
    void aKnownDeletionConfirmsATombstoneBesideAnOlderOne() {
        StateMap own = new StateMap();
        ReportedMap first = reportOfWrite("first", new StateRecordId(WRITER, 2), null, Lifetime.PERMANENT, own);
        ReportedMap second = reportOfWrite("second", new StateRecordId(WRITER, 1), null, Lifetime.PERMANENT, own);
        Supplier<MapAgreement> agreement =
                () -> new MapAgreement(own, first, second, Set.of(), _ -> LOG_END, List.of()::contains);
        KeyEntry tombstone = first.entries().get("key");
        assertThat(agreement.get().isComplete()).isFalse();

        second.mergeDeletions(
                Deletions.NONE.withTombstones(List.of(tombstone)).buckets(), List.of(), second.progress());

        assertThat(agreement.get().isComplete()).isTrue();
        assertThat(agreement.get().accepted()).containsExactly(tombstone);
    }

    /// The second member has moved the record to a branch. The first one had trimmed it before.
    private static List<KeyEntry> acceptedOfMovedWrite(StateMap own, Lifetime lifetime) {
        ReportedMap first = reportOfWrite("first", new StateRecordId(WRITER, 1), new byte[1], lifetime, own);
        ReportedMap second = reportOfWrite("second", new StateRecordId(BRANCH.target(), 1), new byte[1], lifetime, own);
        return new MapAgreement(own, first, second, Set.of(), _ -> LOG_END, List.of()::contains).accepted();
    }

    private static StateMap mapThatHasApplied(Origin... origins) {
        StateMap map = new StateMap();
        List.of(origins).forEach(origin -> map.skip(origin, LOG_END));
        return map;
    }

    @Test
    void aWriteIsConfirmedUnderBothIdsOfAKnownBranch() {
        StateMap own = mapThatHasApplied(WRITER, BRANCH.target());
        assertThat(acceptedOfMovedWrite(own, Lifetime.PERMANENT)).isEmpty();
        own.branchFound(BRANCH);
        assertThat(acceptedOfMovedWrite(own, Lifetime.PERMANENT))
                .extracting(KeyEntry::key)
                .containsExactly("key");
    }

    @Test
    void anInventedBranchDoesNotGiveAWriteAnotherId() {
        StateMap own = mapThatHasApplied(WRITER);
        own.branchFound(BRANCH);
        assertThat(acceptedOfMovedWrite(own, Lifetime.PERMANENT)).isEmpty();
    }

    @Test
    void aValueWithALifetimeNeedsTheSameIdFromBothMembers() {
        StateMap own = mapThatHasApplied(WRITER, BRANCH.target());
        own.branchFound(BRANCH);
        assertThat(acceptedOfMovedWrite(own, Lifetime.WHILE_UP)).isEmpty();
    }

    @Test
    void anotherMemberCannotReportWritesAfterTheLog() {
        MapAgreement agreement = copyWriteAfterLogFrom("other", new byte[1]);
        assertThat(agreement.accepted()).isEmpty();
        assertThat(agreement.hasAwaitedRecords(_ -> LOG_END)).isFalse();
    }
}
