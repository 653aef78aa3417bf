package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/// Receives the differences that a comparison with another map has found.
public interface CopyTarget {

    Entries entries();

    Deletions deletions();

    /// Returns a bucket with the same content if one is in memory already.
    default Bucket share(int index, Bucket received) {
        return deletions().share(index, received);
    }

    long applied(Origin origin);

    List<StateEvent> merge(String from, String to, List<KeyEntry> content, MapProgress other);

    /// @param buckets those of the other map that differ from [#deletions]
    /// @param doubted the keys that have a value here, and none in the other map
    List<StateEvent> mergeDeletions(Map<Integer, Bucket> buckets, Collection<String> doubted, MapProgress other);

    void advance(MapProgress other);
}
