package dev.rumor.state;

import dev.rumor.protocol.log.Origin;
import java.util.List;
import java.util.stream.Stream;

/// Creates [RetiredOrigins] without a cluster.
public final class TestRetiredOrigins {

    private TestRetiredOrigins() {}

    /// Returns one list with these last records.
    public static RetiredOrigins of(List<StateRecordId> ends) {
        RetiredList list = RetiredList.of(RetiredList.NONE, ends);
        List<Change> changes = Stream.of(list.toDraft(), list.toLastDraft())
                .map(draft -> new Change(draft.key(), draft.value(), Lifetime.PERMANENT, new Writes(0, List.of())))
                .toList();
        StateMap map = new StateMap();
        map.apply(new StateRecordId(new Origin("oldest", 1), 1), 0, new StateRecord(1, changes));
        return map.retiredOrigins();
    }
}
