package dev.rumor.node;

import static dev.rumor.client.internal.ClientAccess.ACCESS;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.Pacing;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A job without files, whose results the test chooses. It connects with its first result.
public final class TestJob implements AutoCloseable {

    private final Rumor node;
    private final String name;
    private final String prefix;
    private final WatchReporter reporter;
    private String directory = "/live";
    private Optional<Pacing> pacing = Optional.empty();
    private KeyWatch watch;

    private final Map<String, KeyValue> values = new HashMap<>();
    private Optional<JobReport.Write> installed = Optional.empty();

    /// Null while the job does not answer new cursors.
    private String failure;

    private String cursor = "";

    public TestJob(Rumor node, String name, String prefix) {
        this.node = node;
        this.name = name;
        this.prefix = prefix;
        this.reporter = new WatchReporter(name, () -> "");
    }

    public static RumorClient connect(Rumor node) {
        return RumorClient.connect(node.address(), TestTimeout.LIMIT);
    }

    /// Returns the id of the write.
    public static RecordId set(Rumor node, String key, String message) {
        try (RumorClient client = connect(node)) {
            return client.write(List.of(KeyChange.set(key, message.getBytes(UTF_8))), message, Wait.local())
                    .first();
        }
    }

    public TestJob in(String path) {
        directory = path;
        return this;
    }

    public TestJob with(Pacing settings) {
        pacing = Optional.of(settings);
        return this;
    }

    /// Applies the present keys, and all later ones.
    public void succeed() {
        fail("");
    }

    /// Fails with the present keys, and with all later ones.
    public synchronized void fail(String reason) {
        failure = reason;
        if (watch == null) {
            start();
        }
        report();
    }

    /// Keeps the connection, but has no result for later keys.
    public synchronized void hang() {
        failure = null;
    }

    private void start() {
        ACCESS.describeJob(reporter, describe(JobReport.Result.NONE));
        watch = reporter.openJob(
                name,
                List.of(prefix),
                true,
                List.of(node.address()),
                ConnectOptions.of(TestTimeout.LIMIT),
                ClientIdentity.UNNAMED,
                _ -> {});
        while (cursor.isEmpty()) {
            receive(watch.next());
        }
        Thread.ofPlatform().daemon().start(() -> watch.forEachRemaining(this::receive));
    }

    private synchronized void receive(KeyEvent event) {
        if (event instanceof KeyEvent.Changed(KeyValue value)) {
            values.compute(value.key(), (_, _) -> value.isDeleted() ? null : value);
        } else if (event instanceof KeyEvent.Live(String newest)) {
            cursor = newest;
            report();
        }
    }

    private void report() {
        if (failure == null) {
            return;
        } else if (failure.isEmpty()) {
            installed = values.values().stream()
                    .max(Comparator.comparing(each -> each.id().number()))
                    .map(each -> new JobReport.Write(each.key(), each.id(), each.time(), false));
        }
        ACCESS.describeJob(reporter, describe(new JobReport.Result(cursor, failure, installed, false, false)));
    }

    private JobReport describe(JobReport.Result result) {
        return new JobReport(
                false,
                "/jobs/" + name + ".toml",
                directory,
                List.of(prefix),
                List.of(),
                result,
                pacing,
                JobReport.Activity.IDLE,
                JobReport.Flags.NONE);
    }

    @Override
    public void close() {
        reporter.close();
        if (watch != null) {
            watch.close();
        }
    }
}
