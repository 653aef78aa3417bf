package dev.rumor.jobs;

import dev.rumor.host.keys.OwnedEntries;
import dev.rumor.wire.entries.JobEntry;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The entries of the jobs of all members. Any thread can read them.
final class JobRegistry implements OwnedEntries.Observer {

    static final String PREFIX = "jobs/";

    /// By host, and by id.
    private final Map<String, Map<Long, KnownJob>> hosts = new HashMap<>();

    private final String self;
    private Runnable ownChanged = () -> {};

    JobRegistry(String self) {
        this.self = self;
    }

    static String path(long id) {
        return PREFIX + HexFormat.of().toHexDigits(id);
    }

    /// @param listener runs when the entries of this member are loaded or have changed
    void onOwnChange(Runnable listener) {
        ownChanged = listener;
    }

    synchronized List<KnownJob> of(String host) {
        return List.copyOf(hosts.getOrDefault(host, Map.of()).values());
    }

    synchronized List<KnownJob> all() {
        return hosts.values().stream().flatMap(jobs -> jobs.values().stream()).toList();
    }

    synchronized boolean contains(KnownJob job) {
        return hosts.getOrDefault(job.host(), Map.of()).containsKey(job.id());
    }

    @Override
    public void membersChanged(dev.rumor.protocol.Status status, boolean isCurrent) {}

    @Override
    public void entriesChanged(List<OwnedEntries.Value> entries, boolean isComplete) {
        synchronized (this) {
            if (isComplete) {
                hosts.clear();
            }
            entries.stream()
                    .filter(each -> !each.isExternal() && each.path().matches(PREFIX + "[0-9a-f]{16}"))
                    .forEach(this::apply);
        }
        if (isComplete || entries.stream().anyMatch(each -> each.writer().name().equals(self))) {
            ownChanged.run();
        }
    }

    @Override
    public void ownEntriesFound(List<OwnedEntries.Value> entries) {
        entriesChanged(entries, true);
    }

    private void apply(OwnedEntries.Value value) {
        long id = HexFormat.fromHexDigitsToLong(value.path().substring(PREFIX.length()));
        Map<Long, KnownJob> jobs = hosts.computeIfAbsent(value.writer().name(), _ -> new HashMap<>());
        Optional.ofNullable(value.value())
                .flatMap(JobEntry::decode)
                .ifPresentOrElse(entry -> jobs.put(id, new KnownJob(value.writer(), id, entry)), () -> jobs.remove(id));
        if (jobs.isEmpty()) {
            hosts.remove(value.writer().name());
        }
    }
}
