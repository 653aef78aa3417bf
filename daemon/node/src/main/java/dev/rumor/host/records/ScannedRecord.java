package dev.rumor.host.records;

import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordView;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.records.RecordScanner;
import java.nio.ByteBuffer;
import java.time.Instant;

/// Shows one record of a run at a time.
final class ScannedRecord implements RecordView {

    private final Run run;
    private final RecordScanner scanner;

    // Created when they are needed.
    private String origin;
    private Instant time = Instant.EPOCH;

    ScannedRecord(Run run) {
        this.run = run;
        this.scanner = new RecordScanner(run);
    }

    /// Moves to the next record of this range, and returns false if there is none.
    boolean moveWithin(long first, long last) {
        return scanner.number() < last && scanner.moveAfter(first - 1);
    }

    @Override
    public RecordId id() {
        origin = origin == null ? run.origin().toString() : origin;
        return new RecordId(origin, scanner.number());
    }

    @Override
    public String topic() {
        return scanner.topic();
    }

    @Override
    public ByteBuffer payload() {
        return scanner.payload();
    }

    @Override
    public Instant time() {
        long millis = scanner.clock() >>> Run.CLOCK_COUNTER_BITS;
        if (millis != time.toEpochMilli()) {
            time = Instant.ofEpochMilli(millis);
        }
        return time;
    }

    @Override
    public ReceivedRecord copy() {
        byte[] payload = scanner.copyPayload();
        return new Contents.OfReceivedRecord(id(), topic(), payload, time(), "").result();
    }
}
