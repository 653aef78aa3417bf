package dev.rumor.client;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.consumers.ValueWatch;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The keys of a daemon for a watch with a name, which it reports as a temporary job without files.
@NullMarked
final class RemoteKeySource implements ValueWatch.KeySource {

    private final String prefix;
    private final List<String> declared;
    private final WatchReporter reporter;
    private final KeyWatch watch;
    private volatile String refusal = "";

    /// @param declared see [JobReport.Flags#declared]
    RemoteKeySource(
            String prefix,
            String name,
            List<String> declared,
            ClientProcess process,
            Connector daemon,
            Consumer<String> log) {
        this.prefix = prefix;
        this.declared = declared;
        reporter = new WatchReporter(name, () -> refusal);
        reporter.setProcess(process);
        reporter.describeJob(
                JobReport.ofWatch(prefix, JobReport.Result.NONE, new JobReport.Flags(declared, List.of())));
        watch = reporter.openJob(
                name, List.of(prefix), true, List.of(daemon.address()), daemon.options, daemon.identity, log);
    }

    @Override
    public Optional<KeyEvent> next() {
        return watch.hasNext() ? Optional.of(watch.next()) : Optional.empty();
    }

    @Override
    public void acknowledge(String cursor, String newRefusal, List<String> refusedKeys) {
        JobReport.Flags flags = new JobReport.Flags(declared, refusedKeys);
        refusal = newRefusal;
        watch.reportScope(flags.scope(prefix));
        if (newRefusal.isEmpty()) {
            watch.reportSuccess(cursor);
        } else {
            watch.reportRefusal(cursor, newRefusal, refusedKeys);
        }
        reporter.describeJob(JobReport.ofWatch(prefix, JobReport.Result.of(cursor, newRefusal), flags));
    }

    @Override
    public StreamLease lease() {
        return watch.lease();
    }

    @Override
    public void close() {
        watch.close();
        reporter.close();
    }
}
