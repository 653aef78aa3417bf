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
    private final WatchReporter reporter;
    private final KeyWatch watch;
    private volatile String refusal = "";

    RemoteKeySource(
            String prefix,
            String name,
            ClientProcess process,
            Address node,
            ConnectOptions connect,
            ClientIdentity identity,
            Consumer<String> log) {
        this.prefix = prefix;
        reporter = new WatchReporter(name, () -> refusal);
        reporter.setProcess(process);
        reporter.describeJob(JobReport.ofWatch(prefix, JobReport.Result.NONE));
        watch = reporter.openJob(name, List.of(prefix), true, List.of(node), connect, identity, log);
    }

    @Override
    public Optional<KeyEvent> next() {
        return watch.hasNext() ? Optional.of(watch.next()) : Optional.empty();
    }

    @Override
    public void acknowledge(String cursor, String newRefusal) {
        refusal = newRefusal;
        if (newRefusal.isEmpty()) {
            watch.reportSuccess(cursor);
        } else {
            watch.reportFailure(cursor, newRefusal);
        }
        reporter.describeJob(JobReport.ofWatch(prefix, JobReport.Result.of(cursor, newRefusal)));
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
