package dev.rumor.consumers;

import dev.rumor.host.keys.OwnedEntries;
import dev.rumor.wire.entries.ConsumerEntry;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The entries of the consumers of all members.
final class ConsumerRegistry implements OwnedEntries.Observer {

    static final String PREFIX = "consumers/";

    /// By host, and by name.
    private final Map<String, SortedMap<String, KnownConsumer>> hosts = new TreeMap<>();

    private final String self;
    private Runnable ownChanged = () -> {};
    private boolean isLoaded;

    ConsumerRegistry(String self) {
        this.self = self;
    }

    /// @param listener runs when the entries of this member are loaded or have changed
    void onOwnChange(Runnable listener) {
        ownChanged = listener;
    }

    boolean isLoaded() {
        return isLoaded;
    }

    SortedMap<String, KnownConsumer> of(String host) {
        return hosts.getOrDefault(host, Collections.emptySortedMap());
    }

    /// Whether a member still has this consumer, and not another one with its name.
    boolean contains(KnownConsumer consumer) {
        KnownConsumer current = of(consumer.host()).get(consumer.name());
        return current != null && current.entry().id() == consumer.entry().id();
    }

    @Override
    public void membersChanged(dev.rumor.protocol.Status status, boolean isCurrent) {}

    @Override
    public void entriesChanged(List<OwnedEntries.Value> entries, boolean isComplete) {
        if (isComplete) {
            hosts.clear();
            isLoaded = true;
        }
        entries.stream().filter(each -> !each.isExternal()).forEach(this::apply);
        if (isComplete || entries.stream().anyMatch(each -> each.writer().name().equals(self))) {
            ownChanged.run();
        }
    }

    @Override
    public void ownEntriesFound(List<OwnedEntries.Value> entries) {
        entriesChanged(entries, true);
    }

    private void apply(OwnedEntries.Value value) {
        String host = value.writer().name();
        String name = value.path().substring(PREFIX.length());
        SortedMap<String, KnownConsumer> consumers = hosts.computeIfAbsent(host, _ -> new TreeMap<>());
        Optional.ofNullable(value.value())
                .flatMap(ConsumerEntry::decode)
                .ifPresentOrElse(
                        entry -> consumers.put(
                                name,
                                new KnownConsumer(
                                        value.writer(), value.written().toEpochMilli(), name, entry)),
                        () -> consumers.remove(name));
        if (consumers.isEmpty()) {
            hosts.remove(host);
        }
    }
}
