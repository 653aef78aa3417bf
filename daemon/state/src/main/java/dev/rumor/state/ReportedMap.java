package dev.rumor.state;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// The map of another member, as that member reports it. It shares all equal entries with the map of this node.
final class ReportedMap implements MapSync.Target {

    private final String member;
    private final SortedSet<String> differingKeys = new TreeSet<>();
    private Entries entries;
    private MapProgress progress;

    ReportedMap(String member, StateMap own) {
        this.member = member;
        this.entries = own.entries();
        this.progress = own.progress();
    }

    String member() {
        return member;
    }

    MapProgress progress() {
        return progress;
    }

    /// The keys in all ranges that differ from the map of this node.
    SortedSet<String> differingKeys() {
        return differingKeys;
    }

    @Override
    public Entries entries() {
        return entries;
    }

    @Override
    public List<StateEvent> merge(SyncMessage.Content content, MapProgress other) {
        for (KeyEntry own : entries.list(content.from(), content.to())) {
            entries = entries.without(own.key());
            differingKeys.add(own.key());
        }
        for (KeyEntry entry : content.entries()) {
            entries = entries.with(entry);
            differingKeys.add(entry.key());
        }
        return List.of();
    }

    @Override
    public void advance(MapProgress other) {
        progress = other;
    }
}
