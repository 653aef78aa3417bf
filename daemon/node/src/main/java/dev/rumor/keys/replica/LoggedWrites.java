package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyValue;
import dev.rumor.host.Callback;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.records.ReadableLogs;
import dev.rumor.keys.history.KeyHistory;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.map.StateMap;
import dev.rumor.storage.log.Store;
import dev.rumor.wire.records.RecordCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Reads the latest writes of a key from the log. It belongs to the event loop.
@NullMarked
record LoggedWrites(Store store, ReadableLogs logs, StateMap map, KeyHistory history) {

    void find(String key, Callback<List<KeyValue>> callback) {
        KeyEntry entry = map.find(key);
        List<StateRecordId> ids = entry == null
                ? List.of()
                : entry.writes().newest().stream()
                        .filter(each -> each.equals(entry.version())
                                || !history.purges().covers(key, each.timestamp()))
                        .map(WriteVersion::id)
                        .toList();
        List<KeyValue> found = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        int[] remaining = {ids.size()};
        Runnable finish = () -> {
            found.sort(Comparator.comparing(KeyValue::time).reversed());
            if (problems.isEmpty()) {
                callback.succeeded(found);
            } else {
                callback.failed(new NodeException(ErrorCode.NEEDS_UPGRADE, problems.getFirst()));
            }
        };
        if (ids.isEmpty()) {
            finish.run();
        }
        for (StateRecordId id : ids) {
            store.read(id.origin(), id.number() - 1, logs.last(id.origin()), 1, runs -> {
                runs.forEach(run -> addWrite(key, id, run, found, problems));
                if (--remaining[0] == 0) {
                    finish.run();
                }
            });
        }
    }

    private static void addWrite(String key, StateRecordId id, Run run, List<KeyValue> found, List<String> problems) {
        for (LoggedRecord record : RecordCodec.stateRecords(run)) {
            if (record.number() == id.number()) {
                try {
                    for (Change change : record.decode().changes()) {
                        if (change.key().equals(key)) {
                            found.add(KeyMapper.value(id, record.clock(), change));
                        }
                    }
                } catch (InvalidStateException e) {
                    problems.add("this node cannot decode the write " + id + ": " + e.getMessage());
                }
            }
        }
    }
}
