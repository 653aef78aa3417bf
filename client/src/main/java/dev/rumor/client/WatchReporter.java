package dev.rumor.client;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.WatchRequest;
import dev.rumor.proto.client.v2.WatcherReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Opens one watch, and reports to its node whether the application has applied the values. [RumorClient#doctor] shows
/// a problem as a finding.
@NullMarked
public final class WatchReporter implements AutoCloseable {
    private static final int INTERVAL_SECONDS = 10;

    private final String name;
    private final Supplier<String> problem;

    /// A report can block, because a node stops reading from a watcher that does not read.
    private final Thread sender = new Thread(this::sendAll, "rumor-watch-reports");

    private final Semaphore changes = new Semaphore(0);
    private final List<CountDownLatch> flushes = new CopyOnWriteArrayList<>();
    private volatile @Nullable Connection connection;
    private boolean isOpen;
    private volatile boolean isJob;
    private volatile @Nullable JobReport job;
    private volatile ClientProcess process = ClientProcess.create("", false);

    /// @param name describes the watch in a finding
    /// @param problem returns why the values are not applied, or an empty string. It is called on other threads:
    ///     for each connection, every ten seconds, and after [#reportNow]. Admins see the text
    public WatchReporter(String name, Supplier<String> problem) {
        this.name = Arguments.required(name, "name");
        this.problem = Arguments.required(problem, "problem");
        sender.setDaemon(true);
    }

    /// Like [KeyWatch#openGate(String, String, List, ConnectOptions, Consumer, boolean)].
    ///
    /// @param gate empty if the watch is no gate of rollouts
    public KeyWatch openKeys(
            String prefix,
            String gate,
            boolean sharesOutput,
            List<Address> nodes,
            ConnectOptions connect,
            ClientIdentity identity,
            Consumer<String> log) {
        return open(() ->
                new KeyWatch(prefix, "", nodes, connect, identity, log).connect(gate, sharesOutput, this::connected));
    }

    /// Opens one watch of several prefixes, so that each [KeyEvent.Live] is one moment of all. The node refuses it if
    /// the client may get no part of any prefix; otherwise, see [KeyWatch#readablePrefixes].
    ///
    /// @param job the name among the users of keys and the gates; 1 to 120 characters
    /// @param prefixes at most 256. Without any, the watch needs no right, and has one event for each connection
    /// @param isGate whether the job reports its [scope][KeyWatch#reportScope] and its results
    public KeyWatch openJob(
            String job,
            List<String> prefixes,
            boolean isGate,
            List<Address> nodes,
            ConnectOptions connect,
            ClientIdentity identity,
            Consumer<String> log) {
        WatchRequest.Job request = WatchRequest.Job.newBuilder()
                .setName(Arguments.required(job, "job"))
                .addAllPrefixes(Arguments.required(prefixes, "prefixes"))
                .setGate(isGate)
                .build();
        return open(() -> {
            isJob = true;
            return new KeyWatch("", "", nodes, connect, identity, log).connect(request, process, this::connected);
        });
    }

    /// Like [ServiceWatch#open].
    public ServiceWatch openService(String service, List<Address> nodes, ConnectOptions connect, Consumer<String> log) {
        return open(() -> ServiceWatch.open(service, nodes, connect, log, this::connected));
    }

    private synchronized <T> T open(Supplier<T> opener) {
        if (isOpen) {
            throw new IllegalStateException("this reporter already has a watch; create one for each watch");
        }
        T watch = opener.get();
        isOpen = true;
        sender.start();
        return watch;
    }

    /// Makes the daemon remember the job, and reports its result. Call it before [#openJob], and after each change.
    void describeJob(JobReport report) {
        job = report;
        reportNow();
    }

    /// Names the process of a job. Call it before [#openJob].
    void setProcess(ClientProcess own) {
        process = own;
    }

    /// Call this when the problem may have changed. It does not block.
    public void reportNow() {
        changes.release();
    }

    /// Like [#reportNow], but waits up to a second until the report is sent.
    public void flush() throws InterruptedException {
        CountDownLatch sent = new CountDownLatch(1);
        flushes.add(sent);
        reportNow();
        if (!sent.await(1, TimeUnit.SECONDS)) {
            flushes.remove(sent);
        }
    }

    private void connected(Connection opened) {
        connection = null;
        opened.standFor(process);
        send(opened);
        connection = opened;
        reportNow(); // the sender has skipped a change since the first report
    }

    private void sendAll() {
        try {
            while (true) {
                changes.tryAcquire(INTERVAL_SECONDS, TimeUnit.SECONDS);
                changes.drainPermits();
                List<CountDownLatch> waiting = List.copyOf(flushes);
                Optional.ofNullable(connection).ifPresent(this::send);
                flushes.removeAll(waiting);
                waiting.forEach(CountDownLatch::countDown);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(Connection target) {
        WatcherReport.Builder report = WatcherReport.newBuilder()
                .setName(name)
                .setProblem(problem.get())
                .setJob(isJob);
        Optional.ofNullable(job)
                .map(each -> JobMessages.toProtobuf(each).toBuilder().setProcess(process.toProtobuf()))
                .ifPresent(report::setJobReport);
        try {
            target.send(List.of(ClientRequest.newBuilder().setWatcher(report).build()));
        } catch (IOException lost) {
            // The watch reconnects, and each connection begins with a report.
        }
    }

    /// Ends the reports. Close the watch too.
    @Override
    public void close() {
        sender.interrupt();
    }
}
