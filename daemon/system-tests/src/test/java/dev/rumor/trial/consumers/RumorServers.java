package dev.rumor.trial.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.bench.Processes;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Subscription;
import dev.rumor.client.Wait;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.SecuredDaemons;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Three secured daemons. The first one gets the broadcasts, and the last one serves the readers.
final class RumorServers implements Servers {

    private interface Consuming {
        void run(ConsumerOptions options, NumberedRecords records) throws IOException;
    }

    static final String READER = "Rumor reader";
    static final String CONSUMER = "Rumor consumer";

    private static final String TOPIC = "bench";
    private static final int BATCH = 500;

    private final SecuredDaemons daemons;
    private final Path certificate;
    private final RumorClient writing;
    private final RumorClient reading;

    RumorServers(Processes processes, Map<String, String> extraSettings) throws IOException {
        daemons = SecuredDaemons.start(processes, extraSettings);
        certificate = processes.directory().resolve("n3/https.crt");
        writing = daemons.connect(daemons.all().getFirst());
        reading = daemons.connect(daemons.all().getLast());
    }

    @Override
    public Map<String, Reader> readers() {
        Map<String, Reader> all = new LinkedHashMap<>();
        all.put(READER, this::prepareReader);
        all.put(CONSUMER, isFromStart -> prepareConsumer(isFromStart, this::consume));
        return all;
    }

    /// The daemons need the setting `http`.
    Reader reader(ConsumingProgram program) {
        String url = "https://" + daemons.all().getLast().http().orElseThrow();
        return isFromStart -> prepareConsumer(
                isFromStart,
                (options, records) -> program.consume(
                        url, daemons.files().token(), certificate, options.name(), TOPIC, records.count()));
    }

    Reader readerWithCallback() {
        return isFromStart -> prepareConsumer(isFromStart, this::consumeWithCallback);
    }

    /// Waits for all members, so that no record of this round arrives in the next one.
    @Override
    public void publish(NumberedRecords records) {
        List<CompletableFuture<Acknowledgement>> answers = new ArrayList<>();
        for (int first = 0; first < records.count(); first += BATCH) {
            int end = Math.min(first + BATCH, records.count());
            answers.add(writing.broadcastAsync(
                    TOPIC,
                    IntStream.range(first, end).mapToObj(records::payload).toList(),
                    end == records.count() ? Wait.all(TestTimeout.LIMIT) : Wait.local()));
        }
        assertThat(answers).allMatch(each -> each.join().reached());
    }

    private String position(boolean isFromStart) {
        if (isFromStart) {
            return ReadOptions.start().from();
        }
        try (Subscription now = reading.subscribe(ReadOptions.now())) {
            return now.cursor();
        }
    }

    private Reading prepareReader(boolean isFromStart) {
        ReadOptions options = ReadOptions.after(position(isFromStart)).topic(TOPIC);
        return records -> {
            try (Subscription subscription = reading.subscribe(options)) {
                for (int k = 0; k < records.count(); k++) {
                    records.check(k, payload(subscription.next()));
                }
            }
        };
    }

    private Reading prepareConsumer(boolean isFromStart, Consuming consuming) {
        ConsumerOptions options = ConsumerOptions.of("bench", TOPIC).from(position(isFromStart));
        reading.consume(options).close();
        return new Reading() {
            @Override
            public void read(NumberedRecords records) throws IOException {
                consuming.run(options, records);
            }

            @Override
            public void finish() {
                assertThat(reading.consumers(""))
                        .extracting(ConsumerStatus::lag)
                        .containsExactly(OptionalLong.of(0));
                reading.removeConsumer(options.name(), "");
            }
        };
    }

    private void consume(ConsumerOptions options, NumberedRecords records) {
        try (RecordConsumer consumer = reading.consume(options)) {
            for (int k = 0; k < records.count(); k++) {
                ReadEvent event = consumer.next();
                records.check(k, payload(event));
                consumer.acknowledge(event);
            }
            assertThat(consumer.flush()).as("the acknowledgements are stored").isTrue();
        }
    }

    private void consumeWithCallback(ConsumerOptions options, NumberedRecords records) {
        AtomicInteger index = new AtomicInteger();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Consumer<ReceivedRecord> onRecord = record -> {
            try {
                records.check(index.get(), record.payload());
            } catch (IllegalStateException e) {
                done.completeExceptionally(e);
            }
            if (index.incrementAndGet() == records.count()) {
                done.complete(true);
            }
        };
        try (var _ = reading.consume(
                options, onRecord, () -> done.completeExceptionally(new IllegalStateException("a gap")))) {
            done.join();
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> reading.consumers("").getFirst().lag().equals(OptionalLong.of(0)));
        }
    }

    private static byte[] payload(ReadEvent event) {
        if (event instanceof ReadEvent.Received received) {
            return received.record().payload();
        }
        throw new IllegalStateException("the log is too small for the records of a round: " + event);
    }

    @Override
    public void close() {
        writing.close();
        reading.close();
    }
}
