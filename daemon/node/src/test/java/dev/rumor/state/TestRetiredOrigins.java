package dev.rumor.state;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.RetiredList;
import dev.rumor.state.map.RetiredOrigins;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Creates [RetiredOrigins] without a cluster.
public final class TestRetiredOrigins {

    private TestRetiredOrigins() {}

    /// Returns a list for each group of last records.
    ///
    /// @param deleted how many of the first lists do not exist any more
    public static RetiredOrigins of(int deleted, List<List<StateRecordId>> groups) {
        List<Draft> drafts = new ArrayList<>();
        long last = RetiredList.NONE;
        for (List<StateRecordId> ends : groups) {
            RetiredList list = RetiredList.of(last, ends);
            drafts.add(list.toDraft());
            last = list.id();
        }
        drafts.add(new RetiredList.Chain(last, groups.size() - deleted).toDraft());
        List<Change> changes = drafts.stream()
                .skip(deleted)
                .sorted(Comparator.comparing(Draft::key))
                .map(draft -> new Change(draft.key(), draft.value(), Lifetime.PERMANENT, new Writes(0, List.of())))
                .toList();
        StateMap map = new StateMap();
        map.apply(new StateRecordId(new Origin("oldest", 1), 1), 0, new StateRecord(1, changes));
        return map.retiredOrigins();
    }
}
