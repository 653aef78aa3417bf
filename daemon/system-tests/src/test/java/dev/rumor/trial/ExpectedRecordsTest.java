package dev.rumor.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.internal.Contents;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("processes")
class ExpectedRecordsTest {

    private static final int CLIENT = 7;

    private final ExpectedRecords expectedRecords = new ExpectedRecords();
    private final List<ReceivedRecord> received = new ArrayList<>();

    @Test
    void correctRecordsAreAccepted() {
        broadcast(200);
        assertThat(errors()).isEmpty();
    }

    @Test
    void unacknowledgedRecordsAreOptional() {
        broadcast(3);
        expectedRecords.newRecord();
        assertThat(errors()).isEmpty();
        received.add(record(4, expectedRecords.newRecord()));
        assertThat(errors()).isEmpty();
    }

    @Test
    void aMissingAcknowledgedRecordIsAnError() {
        broadcast(3);
        received.removeLast();
        assertThat(errors()).containsExactly("n1: " + id(3) + " was acknowledged and is missing");
    }

    @Test
    void aDuplicateIsAnError() {
        broadcast(3);
        received.add(record(4, 2));
        assertThat(errors()).contains("n1: " + id(4) + " is record 2, which was returned before");
    }

    @Test
    void aChangedIdIsAnError() {
        broadcast(3);
        expectedRecords.acknowledged(1, id(9));
        assertThat(errors()).containsExactly("n1: " + id(2) + " was acknowledged as " + id(9));
    }

    @Test
    void aFlippedBitIsAnError() {
        broadcast(3);
        received.get(1).payload()[5] ^= 1;
        assertThat(errors())
                .containsExactlyInAnyOrder(
                        "n1: " + id(2) + " has a payload that was never broadcast",
                        "n1: " + id(2) + " was acknowledged and is missing");
    }

    @Test
    void anUnknownRecordIsAnError() {
        broadcast(3);
        received.add(record(4, 3));
        assertThat(errors()).containsExactly("n1: " + id(4) + " has a payload that was never broadcast");
    }

    @Test
    void aReorderedStreamIsAnError() {
        broadcast(3);
        Collections.swap(received, 0, 1);
        assertThat(errors()).contains("n1: " + id(1) + " was returned after " + id(2));
    }

    @Test
    void reorderedRecordsOfOneClientAreAnError() {
        int first = expectedRecords.newRecord();
        received.add(record(1, expectedRecords.newRecord()));
        received.add(record(2, first));
        assertThat(errors()).containsExactly("n1: " + id(2) + " was returned after a later record of the same client");
    }

    @Test
    void missingRecordsAreAcceptedInAPartialCheck() {
        broadcast(5);
        received.remove(3);
        received.removeLast();
        assertThat(expectedRecords.checkPartial("n1", received.stream())).isEmpty();
        received.add(received.getFirst());
        assertThat(expectedRecords.checkPartial("n1", received.stream())).isNotEmpty();
    }

    private void broadcast(int count) {
        for (int k = 1; k <= count; k++) {
            int number = expectedRecords.newRecord();
            ReceivedRecord record = record(k, number);
            expectedRecords.acknowledged(number, record.id());
            received.add(record);
        }
    }

    private static ReceivedRecord record(long idNumber, int number) {
        return new Contents.OfReceivedRecord(
                        id(idNumber), "", ExpectedRecords.payload(CLIENT, number), Instant.EPOCH, "")
                .result();
    }

    private static RecordId id(long number) {
        return new RecordId("n2~000000", number);
    }

    private List<String> errors() {
        return expectedRecords.checkComplete("n1", received.stream());
    }
}
