package dev.rumor.trial.broadcasts;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rumor.trial.Latencies;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Creates the numbered payloads of one measurement, and checks that both subscribers get each of them once. It ignores
/// their order, because requests on several connections have none.
final class Deliveries {

    private static final int DIGITS = 8;
    private static final long POLL_NANOS = 200_000;

    final class Subscriber {
        private final BitSet numbers = new BitSet();
        private volatile int count;

        void accept(byte[] payload) {
            accept(new String(payload, 0, DIGITS, US_ASCII), 0, payload.length);
        }

        /// The payload is this part of the text.
        void accept(String text, int start, int end) {
            int number = HexFormat.fromHexDigits(text, start, start + DIGITS);
            if (number >= sent || numbers.get(number) || end - start != letters.length) {
                failure = new IllegalStateException("record " + number + " is unknown, repeated or damaged");
            }
            numbers.set(number);
            if (pacedSince != 0) {
                synchronized (latencies) {
                    latencies.add(System.nanoTime() - pacedSince);
                }
            }
            count++; // only one thread writes
        }
    }

    final List<Subscriber> subscribers = List.of(new Subscriber(), new Subscriber());

    private final byte[] letters;
    private final Duration patience;
    private final List<Thread> threads = new ArrayList<>();
    private final Latencies latencies = new Latencies();
    private volatile int sent;
    private volatile long pacedSince;
    private volatile @Nullable Throwable failure;

    /// @param patience how long a wait for the subscribers may take
    Deliveries(int bytes, Duration patience) {
        this.patience = patience;
        letters = new byte[bytes];
        Random random = new Random(bytes);
        for (int k = 0; k < bytes; k++) {
            letters[k] = (byte) random.nextInt('a', 'z' + 1);
        }
    }

    /// Only one thread may call this method.
    byte[] nextPayload() {
        byte[] payload = letters.clone();
        int number = sent;
        sent = number + 1;
        System.arraycopy(HexFormat.of().toHexDigits(number).getBytes(US_ASCII), 0, payload, 0, DIGITS);
        return payload;
    }

    int sent() {
        return sent;
    }

    /// Runs the loop of a subscriber. Its exception fails the next wait.
    void startThread(Callable<?> loop) {
        threads.add(Thread.ofPlatform().daemon().name("subscriber").start(() -> {
            try {
                loop.call();
            } catch (Exception e) {
                failure = e;
            }
        }));
    }

    /// The mean of the threads of [#startThread], which must still run.
    double cpuMicrosPerRecord() {
        long nanos = threads.stream()
                .mapToLong(each -> ManagementFactory.getThreadMXBean().getThreadCpuTime(each.threadId()))
                .sum();
        return nanos / 1e3 / threads.size() / sent;
    }

    /// The latency of the next record begins now. The subscribers must have all earlier ones.
    void startLatency() {
        pacedSince = System.nanoTime();
    }

    double medianMillis() {
        synchronized (latencies) {
            return latencies.quantileMillis(0.5);
        }
    }

    /// Waits until each subscriber lacks at most this many records.
    void awaitLag(int records) {
        for (long start = System.nanoTime(); failure == null && lag() > records; LockSupport.parkNanos(POLL_NANOS)) {
            if (System.nanoTime() - start > patience.toNanos()) {
                throw new IllegalStateException("a subscriber lacks " + lag() + " of " + sent + " records");
            }
        }
        if (failure != null) {
            throw new IllegalStateException("a subscriber has failed: " + failure, failure);
        }
    }

    private int lag() {
        return sent - Math.min(subscribers.getFirst().count, subscribers.getLast().count);
    }
}
