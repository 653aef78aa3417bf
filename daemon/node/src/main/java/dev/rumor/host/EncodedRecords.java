package dev.rumor.host;

import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.RecordScanner;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The records of a batch. All readers share the bytes of the runs, and each one decodes its records on the thread
/// that reads this list.
final class EncodedRecords extends AbstractList<ReceivedRecord> {
    /// The readable records of a run from `first` up to and including `last`.
    record Range(Run run, long first, long last) {}

    private final List<Range> ranges;
    private final int size;

    /// Null until [#get] needs it.
    private List<ReceivedRecord> decoded;

    EncodedRecords(List<Range> ranges, int size) {
        this.ranges = ranges;
        this.size = size;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public ReceivedRecord get(int index) {
        if (decoded == null) {
            List<ReceivedRecord> all = new ArrayList<>(size);
            forEach(all::add);
            decoded = List.copyOf(all);
        }
        return decoded.get(index);
    }

    /// Decodes one record at a time.
    @Override
    public void forEach(Consumer<? super ReceivedRecord> action) {
        Run run = null;
        RecordScanner scanner = null;
        for (Range range : ranges) {
            if (range.run != run) {
                run = range.run;
                scanner = new RecordScanner(run);
            }
            forEach(range, scanner, action);
        }
    }

    private static void forEach(Range range, RecordScanner scanner, Consumer<? super ReceivedRecord> action) {
        String origin = range.run.origin().toString();
        long millis = 0;
        Instant time = Instant.EPOCH;
        while (scanner.number() < range.last && scanner.moveAfter(range.first - 1)) {
            if (millis != scanner.clock() >>> Run.CLOCK_COUNTER_BITS) {
                millis = scanner.clock() >>> Run.CLOCK_COUNTER_BITS;
                time = Instant.ofEpochMilli(millis);
            }
            byte[] payload = scanner.copyPayload();
            RecordId id = new RecordId(origin, scanner.number());
            action.accept(new ReceivedRecord(id, scanner.topic(), payload, time));
        }
    }
}
