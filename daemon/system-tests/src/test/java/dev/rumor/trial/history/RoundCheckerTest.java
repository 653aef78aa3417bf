package dev.rumor.trial.history;

import static dev.rumor.client.Wait.Quorum.ALL;
import static dev.rumor.client.Wait.Quorum.LOCAL;
import static dev.rumor.client.Wait.Quorum.MAJORITY;
import static dev.rumor.trial.history.Anomaly.Kind.ANSWER_WITHOUT_CLUSTER;
import static dev.rumor.trial.history.Anomaly.Kind.DELETED_KEY_RETURNED;
import static dev.rumor.trial.history.Anomaly.Kind.LOST_WRITE;
import static dev.rumor.trial.history.Anomaly.Kind.MAPS_DIFFER;
import static dev.rumor.trial.history.Anomaly.Kind.REFUSED_WRITE_VISIBLE;
import static dev.rumor.trial.history.Anomaly.Kind.STALE_READ;
import static dev.rumor.trial.history.Anomaly.Kind.UNWRITTEN_VALUE;
import static dev.rumor.trial.history.Anomaly.Kind.VALUE_NOT_EXPIRED;
import static dev.rumor.trial.history.Operation.Outcome.CONFIRMED;
import static dev.rumor.trial.history.Operation.Outcome.REFUSED;
import static dev.rumor.trial.history.Operation.Outcome.STORED;
import static dev.rumor.trial.history.Operation.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait.Quorum;
import dev.rumor.client.internal.Contents;
import dev.rumor.trial.history.Anomaly.Kind;
import dev.rumor.trial.history.Operation.Change;
import dev.rumor.trial.history.Operation.Killed;
import dev.rumor.trial.history.Operation.Outcome;
import dev.rumor.trial.history.Operation.Read;
import dev.rumor.trial.history.Operation.Reconnected;
import dev.rumor.trial.history.Operation.Watched;
import dev.rumor.trial.history.Operation.Wiped;
import dev.rumor.trial.history.Operation.Write;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The histories use the key `k`. Each request starts at the given second, and takes half a second.
@Tag("processes")
class RoundCheckerTest {

    private static final String ABSENT = null;

    private final Write first = set(1, "a", LOCAL, CONFIRMED);

    @Test
    void anAcknowledgedWriteMustSurvive() {
        assertThat(check("a", first)).isEmpty();
        assertThat(check(ABSENT, first)).containsExactly(LOST_WRITE);
        assertThat(check("a", first, set(2, "b", LOCAL, CONFIRMED))).containsExactly(LOST_WRITE);
        assertThat(check("a", first, set(2, "b", ALL, STORED))).containsExactly(LOST_WRITE);
        assertThat(check(ABSENT, write(1, Change.LONG_TTL, "a", LOCAL, CONFIRMED)))
                .containsExactly(LOST_WRITE);
    }

    @Test
    void eitherOfTwoOverlappingWritesCanWin() {
        Write overlapping = set(1.2, "b", LOCAL, CONFIRMED);
        assertThat(check("a", first, overlapping)).isEmpty();
        assertThat(check("b", first, overlapping)).isEmpty();
    }

    @Test
    void aWriteWithoutAnAnswerCanHaveItsEffectLaterOrNever() {
        Write unknown = set(0, "b", LOCAL, UNKNOWN);
        assertThat(check("a", unknown, first)).isEmpty();
        assertThat(check("b", unknown, first)).isEmpty();
    }

    @Test
    void aDeletedOrExpiredKeyMustNotReturn() {
        Write delete = write(2, Change.DELETE, ABSENT, LOCAL, CONFIRMED);
        Write expiring = write(2, Change.SHORT_TTL, "b", LOCAL, CONFIRMED);
        assertThat(check(ABSENT, first, delete)).isEmpty();
        assertThat(check(ABSENT, first, expiring)).isEmpty();
        assertThat(check("a", first, delete)).containsExactly(DELETED_KEY_RETURNED);
        assertThat(check("a", first, expiring)).containsExactly(DELETED_KEY_RETURNED);
        assertThat(kinds(RoundChecker.checkExpired(map("b"), List.of(expiring))))
                .containsExactly(VALUE_NOT_EXPIRED);
    }

    @Test
    void onlyAWriteThatNoOtherDiskHadCanBeLostWithTheWipedDisk() {
        Wiped wipe = new Wiped(at(5), "n1");
        Read elsewhere = get(2, "n2", "a");
        assertThat(check(ABSENT, first, wipe)).isEmpty();
        assertThat(check(ABSENT, set(1, "a", MAJORITY, STORED), wipe)).isEmpty();
        assertThat(check(ABSENT, first, elsewhere, new Killed(at(3), "n2"), wipe))
                .isEmpty();
        assertThat(check(ABSENT, first, elsewhere, wipe)).containsExactly(LOST_WRITE);
        assertThat(check(ABSENT, set(1, "a", MAJORITY, CONFIRMED), wipe)).containsExactly(LOST_WRITE);
        assertThat(check(ABSENT, wipe, set(6, "a", LOCAL, CONFIRMED))).containsExactly(LOST_WRITE);
        assertThat(check(ABSENT, first, new Wiped(at(5), "n2"))).containsExactly(LOST_WRITE);
    }

    @Test
    void aReadAfterWaitAllMustNotBeOlder() {
        Write all = set(2, "b", ALL, CONFIRMED);
        assertThat(check("b", first, all, get(3, "n2", "a"))).containsExactly(STALE_READ);
        assertThat(check("b", first, all, get(3, "n2", ABSENT))).containsExactly(STALE_READ);
        assertThat(check("b", first, all, list(3, "n2", ABSENT))).containsExactly(STALE_READ);
        assertThat(check("b", first, all, get(2.2, "n2", "a"), get(3, "n2", "b")))
                .isEmpty();
        assertThat(check("b", first, set(2, "b", ALL, STORED), get(3, "n2", "a")))
                .isEmpty();
        assertThat(check("b", first, set(2, "b", MAJORITY, CONFIRMED), get(3, "n2", "a")))
                .isEmpty();
    }

    @Test
    void waitAllIncludesANewDirectoryUnlessItCanBeUnknownOrAbsent() {
        Wiped wipe = new Wiped(at(5), "n2");
        Reconnected back = new Reconnected(at(6), "n2");
        Read absent = get(30, "n2", ABSENT);
        assertThat(check("a", set(1, "a", ALL, CONFIRMED), wipe, back, absent)).containsExactly(STALE_READ);
        assertThat(check("a", wipe, back, set(7, "a", ALL, CONFIRMED), absent)).containsExactly(STALE_READ);
        assertThat(check("a", set(4.8, "a", ALL, CONFIRMED), wipe, back, absent))
                .isEmpty();
        assertThat(check("a", wipe, back, set(25, "a", ALL, CONFIRMED), absent)).isEmpty();
    }

    @Test
    void aWipedDaemonKnowsOnlyItsOwnWritesUntilItReachesTheCluster() {
        Wiped wipe = new Wiped(at(0), "n1");
        Write delete = write(1, Change.DELETE, ABSENT, LOCAL, CONFIRMED);
        assertThat(check(ABSENT, wipe, get(2, "n1", ABSENT))).containsExactly(ANSWER_WITHOUT_CLUSTER);
        assertThat(check(ABSENT, wipe, list(2, "n1", ABSENT))).containsExactly(ANSWER_WITHOUT_CLUSTER);
        assertThat(check("a", wipe, first, get(2, "n1", "a"))).isEmpty();
        assertThat(check(ABSENT, wipe, delete, get(2, "n1", ABSENT))).isEmpty();
        assertThat(check(ABSENT, wipe, get(2, "n1", ABSENT), new Reconnected(at(2.2), "n1")))
                .isEmpty();
    }

    @Test
    void eachValueNeedsAWriteThatWasNotRefused() {
        assertThat(check("x", first)).containsExactly(UNWRITTEN_VALUE);
        assertThat(check("a", first, get(2, "n2", "x"))).containsExactly(UNWRITTEN_VALUE);
        assertThat(check("a", get(0, "n2", "a"), first)).containsExactly(UNWRITTEN_VALUE);
        assertThat(check("a", first, new Watched(at(2), "w1", "other", "a", "")))
                .containsExactly(UNWRITTEN_VALUE);
        assertThat(check("a", set(1, "a", LOCAL, REFUSED))).containsExactly(REFUSED_WRITE_VISIBLE);
    }

    @Test
    void aRoundStartsWithTheMapOfThePreviousOne() {
        RoundChecker checker = new RoundChecker();
        Write unknownDelete = write(3, Change.DELETE, ABSENT, LOCAL, UNKNOWN);
        assertThat(check(checker, "b", first, set(2, "b", LOCAL, CONFIRMED), unknownDelete))
                .isEmpty();
        assertThat(check(checker, "b", get(10, "n2", "b"))).isEmpty();
        assertThat(check(checker, "b", get(20, "n2", "a"))).containsExactly(STALE_READ);
        assertThat(check(checker, ABSENT)).containsExactly(LOST_WRITE);
        assertThat(check(checker, "a")).containsExactly(DELETED_KEY_RETURNED);
    }

    @Test
    void mapsAndViewsMustBeEqual() {
        assertThat(RoundChecker.checkEqual(Map.of("n1", map("a"), "n2", map("a"))))
                .isEmpty();
        assertThat(kinds(RoundChecker.checkEqual(Map.of("n1", map("a"), "n2", map(ABSENT)))))
                .containsExactly(MAPS_DIFFER);
        assertThat(RoundChecker.checkView("w1", map("a"), map("a"))).isEmpty();
        assertThat(RoundChecker.checkView("w1", map(ABSENT), map("a"))).hasSize(1);
        assertThat(RoundChecker.checkView("w1", map("a"), map(ABSENT)))
                .map(Anomaly::toString)
                .containsExactly("watcher differs: k is a for w1, and absent in the map");
    }

    @Test
    void aDamagedValueHasAnotherLabel() {
        byte[] bytes = Values.bytes("v7-100");
        KeyValue value = new Contents.OfKeyValue(
                        "k", bytes, new RecordId("n1~000000", 1), at(0), Optional.empty(), false, KeyAttributes.NONE)
                .result();
        assertThat(Values.label(value)).isEqualTo("v7-100");
        bytes[99]++;
        assertThat(Values.label(value)).startsWith("damaged value");
    }

    private static List<Kind> check(String finalValue, Operation... operations) {
        return check(new RoundChecker(), finalValue, operations);
    }

    private static List<Kind> check(RoundChecker checker, String finalValue, Operation... operations) {
        List<Anomaly> anomalies = new ArrayList<>(checker.checkAnswers(List.of(operations)));
        anomalies.addAll(checker.checkMap(map(finalValue)));
        return kinds(anomalies);
    }

    private static List<Kind> kinds(List<Anomaly> anomalies) {
        return anomalies.stream().map(Anomaly::kind).toList();
    }

    private static Write set(double second, String value, Quorum quorum, Outcome outcome) {
        return write(second, Change.SET, value, quorum, outcome);
    }

    private static Write write(double second, Change change, String value, Quorum quorum, Outcome outcome) {
        return new Write(at(second), at(second + 0.5), "n1", "k", change, value, quorum, outcome, "");
    }

    private static Read get(double second, String daemon, String value) {
        return new Read(at(second), at(second + 0.5), daemon, "k", map(value));
    }

    private static Read list(double second, String daemon, String value) {
        return new Read(at(second), at(second + 0.5), daemon, null, map(value));
    }

    private static Map<String, String> map(String value) {
        return value == null ? Map.of() : Map.of("k", value);
    }

    private static Instant at(double second) {
        return Instant.ofEpochMilli(Math.round(second * 1000));
    }
}
