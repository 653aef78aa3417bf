package dev.rumor.trial.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.bench.Processes;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Subscription;
import dev.rumor.client.Wait;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.SecuredDaemons;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Three secured daemons. The first one gets the broadcasts, and the last one serves the readers.
final class RumorServers implements Servers {

    static final String READER = "Rumor reader";
    static final String CONSUMER = "Rumor consumer";

    private static final String TOPIC = "bench";
    private static final int BATCH = 500;

    private final RumorClient writing;
    private final RumorClient reading;

    RumorServers(Processes processes) throws IOException {
        SecuredDaemons daemons = SecuredDaemons.start(processes, Map.of());
        writing = daemons.connect(daemons.all().getFirst());
        reading = daemons.connect(daemons.all().getLast());
    }

    @Override
    public Map<String, Reader> readers() {
        Map<String, Reader> all = new LinkedHashMap<>();
        all.put(READER, this::prepareReader);
        all.put(CONSUMER, this::prepareConsumer);
        return all;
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
        ReadOptions options = new ReadOptions(position(isFromStart), Optional.of(TOPIC), 0);
        return records -> {
            try (Subscription subscription = reading.subscribe(options)) {
                for (int k = 0; k < records.count(); k++) {
                    records.check(k, payload(subscription.next()));
                }
            }
        };
    }

    private Reading prepareConsumer(boolean isFromStart) {
        ConsumerOptions options = ConsumerOptions.of("bench", TOPIC).from(position(isFromStart));
        reading.consume(options).close();
        return new Reading() {
            @Override
            public void read(NumberedRecords records) {
                consume(options, records);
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
