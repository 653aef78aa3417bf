package dev.rumor.simulation.disk;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The member list of an existing cluster. All disks share it, because ten thousand copies do not fit into
/// memory.
public final class InitialEntries {

    static final InitialEntries NONE = new InitialEntries(List.of());

    private final List<Entry> list;
    private final Map<String, Integer> indexByKey = new HashMap<>();

    /// The index of each [Member]. Ten thousand nodes that start save a hundred million of these entries.
    private final Map<Origin, Integer> indexByMember = new HashMap<>();

    public InitialEntries(List<Entry> entries) {
        list = List.copyOf(entries);
        for (int k = 0; k < list.size(); k++) {
            indexByKey.put(list.get(k).key(), k);
            if (list.get(k) instanceof Member member) {
                indexByMember.put(member.origin(), k);
            }
        }
    }

    public List<Entry> list() {
        return list;
    }

    /// Returns -1 if there is no entry with this key.
    int indexOf(String key) {
        return indexByKey.getOrDefault(key, -1);
    }

    /// Returns -1 if this list contains no version of the entry.
    int indexOf(Entry entry) {
        return entry instanceof Member member ? indexByMember.getOrDefault(member.origin(), -1) : indexOf(entry.key());
    }
}
