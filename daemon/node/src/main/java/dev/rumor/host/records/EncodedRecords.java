package dev.rumor.host.records;

import dev.rumor.api.RecordViews;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordView;
import dev.rumor.protocol.log.Run;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The records of a batch. All readers share the bytes of the runs, and each one decodes its records on the thread
/// that reads this list.
public final class EncodedRecords extends AbstractList<ReceivedRecord> implements RecordViews {
    /// Consecutive records of a run from `first` up to and including `last`.
    public record Range(Run run, long first, long last) {}

    private final List<Range> ranges;
    private final int size;

    /// Null until [#get] needs it.
    private List<ReceivedRecord> decoded;

    EncodedRecords(List<Range> ranges, int size) {
        this.ranges = ranges;
        this.size = size;
    }

    public List<Range> ranges() {
        return ranges;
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
        forEachView(view -> action.accept(view.copy()));
    }

    /// The inherited stream would call [#get], which decodes the whole batch at once.
    @Override
    public Stream<ReceivedRecord> stream() {
        return Stream.of(this).mapMulti(EncodedRecords::forEach);
    }

    @Override
    public void forEachView(Consumer<RecordView> action) {
        Run run = null;
        ScannedRecord view = null;
        for (Range range : ranges) {
            if (range.run != run) {
                run = range.run;
                view = new ScannedRecord(run);
            }
            while (view.moveWithin(range.first, range.last)) {
                action.accept(view);
            }
        }
    }
}
