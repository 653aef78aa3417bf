package dev.rumor.host.records;

import dev.rumor.api.RecordBatch;
import dev.rumor.client.RecordRange;
import dev.rumor.protocol.log.Run;
import java.util.List;
import java.util.Optional;

/// Creates batches as a reader does.
public final class TestBatches {

    private TestBatches() {}

    public static RecordBatch of(String topic, List<Run> runs, Optional<RecordRange> gap) {
        var builder = new BatchBuilder(() -> "", RecordFilter.of(topic::equals), Long.MAX_VALUE, Long.MAX_VALUE);
        runs.forEach(run -> builder.add(run, 0));
        gap.ifPresent(builder::addGap);
        return builder.build(false);
    }
}
