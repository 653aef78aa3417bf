package dev.rumor.trial.handling;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.security.TrustedOrigins;
import java.util.Optional;

/// A worker, or a sidecar like `rumor tail --exec`.
final class ConsumerAgent extends Agent {

    /// Each program fails the records whose label begins with this text.
    static final String POISON = "poison";

    private final RecordConsumer records;

    ConsumerAgent(Timeline timeline, Application application, RumorClient client) {
        super(timeline, application);
        ConsumerOptions options = ConsumerOptions.of(application.group.name(), application.group.name());
        this.records = ACCESS.consume(
                client, process.isTemporary() ? options.temporary() : options, process, TrustedOrigins.ANY, _ -> {});
    }

    @Override
    void follow() {
        while (records.hasNext()) {
            ReadEvent event = records.next();
            if (!awaitTurn()) {
                return;
            } else if (event instanceof ReadEvent.Received received) {
                handle(event, received.record().text().orElseThrow());
            } else {
                var range = ((ReadEvent.Gap) event).records();
                var gap = new Application.Gap(timeline.now(), range.first(), range.last());
                application.gaps.add(gap);
                acknowledgeFailure(event, Outcome.HANDLED, Optional.of(gap));
            }
        }
    }

    private void handle(ReadEvent event, String label) {
        application.received.putIfAbsent(label, timeline.now());
        if (label.startsWith(POISON)) {
            acknowledgeFailure(event, Outcome.failed("exit code 1"), Optional.empty());
        } else {
            application.acted.putIfAbsent(label, timeline.now());
            records.acknowledge(event, Outcome.HANDLED);
        }
    }

    private void acknowledgeFailure(ReadEvent event, Outcome outcome, Optional<Application.Gap> gap) {
        long time = timeline.now();
        records.acknowledge(event, outcome);
        if (records.flush()) {
            application.failures.add(new Application.Failure(time, timeline.now(), gap));
        }
    }

    @Override
    void disconnect() {
        records.close();
    }
}
