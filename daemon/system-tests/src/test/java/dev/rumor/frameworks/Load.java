package dev.rumor.frameworks;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.rumor.frameworks.History.Read;
import dev.rumor.frameworks.History.Save;
import dev.rumor.frameworks.History.Span;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/// Gives each application one writer and one reader, and records their requests. A row has only one writer, so its
/// versions grow. All readers read it as soon as its purge is confirmed, and otherwise read random rows.
final class Load implements AutoCloseable {

    /// A writer pauses for between half of this time and all of it.
    static final Duration SAVE_PAUSE = Duration.ofMillis(700);

    private static final int READ_PAUSE_MILLIS = 50;
    private static final int ROWS_PER_WRITER = 2;

    private final History history;
    private final int rows;
    private final List<BlockingQueue<Integer>> purgedRows = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /// Numbers the reads and the versions.
    private final AtomicLong counter = new AtomicLong();

    private volatile boolean isClosed;

    Load(List<Application> applications, History history) {
        this.history = history;
        rows = applications.size() * ROWS_PER_WRITER;
        applications.forEach(_ -> purgedRows.add(new ArrayBlockingQueue<>(rows)));
        for (int k = 0; k < applications.size(); k++) {
            Application application = applications.get(k);
            BlockingQueue<Integer> purged = purgedRows.get(k);
            int firstRow = k * ROWS_PER_WRITER;
            repeat(() -> {
                Thread.sleep(random((int) SAVE_PAUSE.toMillis()) / 2 + SAVE_PAUSE.toMillis() / 2);
                save(application, firstRow + random(ROWS_PER_WRITER));
            });
            repeat(() -> read(
                    application,
                    Objects.requireNonNullElse(purged.poll(READ_PAUSE_MILLIS, MILLISECONDS), random(rows))));
        }
    }

    /// Sends one read for each row, and does not wait for the answers.
    void readAllRows(Application application) {
        for (int k = 0; k < rows; k++) {
            int row = k;
            threads.execute(() -> read(application, row));
        }
    }

    /// Sends as many saves as a Django site has workers, and does not wait for the answers. Nobody reads their rows.
    void saveInEachWorker(Application application) {
        for (int k = 0; k < Framework.DJANGO_WORKERS; k++) {
            int row = rows + k;
            threads.execute(() -> save(application, row));
        }
    }

    private void read(Application application, int row) {
        long request = counter.incrementAndGet();
        send(application, "GET /" + row + "/" + request, (answer, span) -> {
            String[] words = answer.split(" ");
            boolean isHit = Long.parseLong(words[1]) != request;
            history.reads.add(new Read(application.name, span, row, Long.parseLong(words[0]), isHit));
        });
    }

    private void save(Application application, int row) {
        long version = counter.incrementAndGet();
        send(application, "POST /" + row + "/" + version, (answer, span) -> {
            boolean isConfirmed = answer.equals("confirmed");
            history.saves.add(new Save(application.name, span, row, version, isConfirmed));
            if (isConfirmed && row < rows) {
                purgedRows.forEach(each -> each.offer(row));
            }
        });
    }

    private void send(Application application, String line, BiConsumer<String, Span> recorder) {
        if (!application.isServing()) {
            return;
        }
        long start = history.now();
        try {
            recorder.accept(application.request(line), history.since(start));
        } catch (IOException | RuntimeException e) {
            if (application.isServing()) {
                history.failures.add("%s at %s in %s: %s".formatted(line, application.name, history.since(start), e));
            }
        }
    }

    private interface Step {
        void run() throws InterruptedException;
    }

    private void repeat(Step step) {
        threads.submit(() -> {
            while (!isClosed) {
                step.run();
            }
            return null;
        });
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    /// Waits for the open requests.
    @Override
    public void close() {
        isClosed = true;
        threads.close();
    }
}
