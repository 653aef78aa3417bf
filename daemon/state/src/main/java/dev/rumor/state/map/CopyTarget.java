package dev.rumor.state.map;

import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import java.util.List;

/// Receives the differences that a comparison with another map has found.
public interface CopyTarget {

    Entries entries();

    List<StateEvent> merge(String from, String to, List<KeyEntry> content, MapProgress other);

    void advance(MapProgress other);
}
