package dev.rumor.requests;

import dev.rumor.api.Batches;
import dev.rumor.api.JobConnection;
import dev.rumor.api.JobWatch;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.NamedWatch;
import dev.rumor.api.NodeException;
import dev.rumor.api.WatcherGate;
import dev.rumor.api.WatcherState;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.wire.records.CursorCodec;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports one process of a watch as a job, as a gate of rollouts, and to the doctor. A client of the client protocol
/// sends these reports itself.
@NullMarked
final class WatchProcess implements NamedWatch {

    private final ClientSession session;
    private final JobWatch watch;
    private final String prefix;
    private final String cluster;
    private final ClientProcess process;
    private final WatcherGate gate;
    private final JobConnection job;
    private final WatcherState state;

    private JobReport.Flags flags;
    private JobReport.Result result = JobReport.Result.NONE;
    private volatile @Nullable Batches<KeyBatch> batches;
    private boolean isClosed;

    /// The gate opens first, so that the process receives no staged value without it.
    WatchProcess(ClientSession session, String name, String prefix, List<String> declared, ClientProcess process) {
        this.session = session;
        this.watch = new JobWatch(name, List.of(prefix), true);
        this.prefix = prefix;
        this.cluster = session.parts.subscriptions().cursorCodec().cluster();
        this.process = process;
        this.flags = new JobReport.Flags(declared, List.of());
        CompletableFuture<WatcherGate> opened = session.openGate(watch, flags.scope(prefix));
        if (opened.isCompletedExceptionally()) {
            throw NodeException.of(opened.exceptionNow());
        }
        this.gate = opened.resultNow();
        this.job = session.parts
                .jobs()
                .local()
                .connect(name, session.keys.client().remoteHost(), session.keys.client()::rights);
        this.state = session.parts.doctor().watchers().open(WatcherState.name(prefix, name), true, false);
    }

    /// If the request fails, a new process has no values, and ends. Another one still uses its earlier values.
    void open(boolean resumes, Answer<NamedWatch> answer) {
        signal();
        job.registered()
                .thenComposeAsync(_ -> session.watch(watch, ""), Thread::startVirtualThread)
                .whenComplete((keys, failure) -> {
                    if (failure != null) {
                        close(!resumes);
                        answer.failed(NodeException.of(failure));
                        return;
                    }
                    batches = gate.follow(job.follow(keys));
                    job.watching();
                    state.accepted();
                    if (!answer.complete(this)) {
                        close(!resumes);
                    }
                });
    }

    @Override
    public void next(Consumer<KeyBatch> receiver) {
        Objects.requireNonNull(batches).next(receiver);
    }

    @Override
    public boolean isPermitted() {
        return Objects.requireNonNull(batches).isPermitted();
    }

    @Override
    public synchronized void acknowledge(String cursor, String refusal, List<String> refusedKeys) {
        Checks.parse(() -> new CursorCodec(cluster).decode(cursor));
        if (isClosed) {
            return;
        } else if (refusal.isEmpty()) {
            gate.succeeded(cursor);
        } else {
            gate.refused(cursor, refusal, "", refusedKeys);
        }
        flags = new JobReport.Flags(flags.declared(), refusedKeys);
        result = JobReport.Result.of(cursor, refusal);
        signal();
    }

    @Override
    public synchronized void signal() {
        if (!isClosed) {
            gate.processAlive();
            state.report(result.failure());
            job.report(JobReport.ofWatch(prefix, result, flags), process, "");
        }
    }

    @Override
    public void closedByProgram() {
        close(true);
    }

    @Override
    public void close() {
        close(false);
    }

    private synchronized void close(boolean isByProgram) {
        Batches<KeyBatch> keys = batches;
        if (!isClosed) {
            isClosed = true;
            gate.close();
            state.close();
            job.close("", isByProgram);
            if (keys != null) {
                keys.close();
            }
        }
    }
}
