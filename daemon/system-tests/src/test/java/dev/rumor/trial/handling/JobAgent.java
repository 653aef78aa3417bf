package dev.rumor.trial.handling;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.Address;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.node.TestTimeout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A sidecar like `rumor apply`, with one job that has no files.
final class JobAgent extends Agent {

    private final String name;
    private final WatchReporter reporter;
    private final KeyWatch watch;

    /// The labels of the keys that the program does not have yet.
    private final List<String> pending = new ArrayList<>();

    /// Returns when the program has the present keys.
    JobAgent(Timeline timeline, Application application, String address) {
        super(timeline, application);
        this.name = application.group.name();
        this.reporter = new WatchReporter(name, () -> "");
        report(JobReport.Result.NONE);
        this.watch = reporter.openJob(
                name,
                List.of(name + "/"),
                true,
                List.of(Address.parse(address)),
                ConnectOptions.of(TestTimeout.LIMIT),
                ClientIdentity.UNNAMED,
                _ -> {});
        KeyEvent event;
        do {
            event = watch.next();
            receive(event);
        } while (!(event instanceof KeyEvent.Live));
    }

    @Override
    void follow() {
        while (watch.hasNext()) {
            KeyEvent event = watch.next();
            if (event instanceof KeyEvent.Live && !pending.isEmpty() && !awaitTurn()) {
                return;
            }
            receive(event);
        }
    }

    private void receive(KeyEvent event) {
        if (event instanceof KeyEvent.Changed(KeyValue value)) {
            pending.add(value.key().substring(name.length() + 1));
        } else if (event instanceof KeyEvent.Live(String cursor)) {
            for (String label : pending) {
                application.received.putIfAbsent(label, timeline.now());
                application.acted.putIfAbsent(label, timeline.now());
            }
            pending.clear();
            report(JobReport.Result.of(cursor, ""));
        }
    }

    private void report(JobReport.Result result) {
        ACCESS.setProcess(reporter, process);
        ACCESS.describeJob(
                reporter,
                new JobReport(
                        false,
                        "/jobs/" + name + ".toml",
                        "/live/" + name,
                        List.of(name + "/"),
                        List.of(),
                        result,
                        Optional.empty(),
                        JobReport.Activity.IDLE,
                        JobReport.Flags.NONE));
    }

    @Override
    void disconnect() {
        reporter.close();
        watch.close();
    }
}
