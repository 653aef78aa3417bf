package dev.rumor.tcp.clients;

import dev.rumor.api.Batches;
import dev.rumor.api.JobWatch;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.Session;
import dev.rumor.api.WatcherGate;
import dev.rumor.api.WatcherState;
import dev.rumor.client.KeyScope;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.wire.clients.Request;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// Connects the watch of one client with rollouts: it opens the gate, and passes on the reports of the watcher.
/// It belongs to the event loop of the connection.
@NullMarked
final class RolloutHandler {

    private final Session session;

    /// The gate of the current watch.
    private Optional<WatcherGate> gate = Optional.empty();

    private Optional<WatcherState> state = Optional.empty();

    /// A job that reconnects sends its scope before its watch.
    private Optional<KeyScope> scope = Optional.empty();

    /// Whether the client reports its state. Otherwise, the results of its gate are its state.
    private boolean reportsState;

    /// Whether the watcher has sent a cursor. A refused first start, as after a typing error, causes no finding.
    private boolean resumes;

    private boolean isAccepted;
    private boolean isNamedWatch;

    RolloutHandler(Session session) {
        this.session = session;
    }

    /// The gate opens first, so that the watcher receives no staged value without it.
    CompletableFuture<Batches<KeyBatch>> watch(Session reader, Request.Watch watch) {
        JobWatch job = watch.job().orElse(null);
        if (job == null
                ? !watch.gate().isEmpty()
                : job.isGate() && !job.prefixes().isEmpty()) {
            CompletableFuture<WatcherGate> opened = job == null
                    ? reader.openGate(watch.prefix(), watch.gate(), watch.sharesOutput())
                    : reader.openGate(job, scope.orElse(KeyScope.all(job.prefixes())));
            if (opened.isCompletedExceptionally()) {
                return CompletableFuture.failedFuture(opened.exceptionNow());
            }
            gate = Optional.of(opened.resultNow());
            gate.filter(_ -> isNamedWatch).ifPresent(WatcherGate::processAlive);
            String name = job == null ? WatcherState.name(watch.prefix(), watch.gate()) : job.name();
            state = state.or(() -> session.openWatcherState(name, false, job != null));
        }
        resumes = !watch.after().isEmpty();
        Session reading = watch.acceptsSuffixes() ? reader.withCursorSuffixes() : reader;
        if (job != null) {
            return reading.watch(job, watch.after());
        }
        return (watch.isStable() ? reading.stable() : reading).watch(watch.prefix(), watch.after(), watch.follows());
    }

    /// Lets the gate see the batches of its watch.
    Batches<KeyBatch> follow(Batches<KeyBatch> batches) {
        return gate.map(open -> open.follow(batches)).orElse(batches);
    }

    boolean expectsReports() {
        return gate.isPresent() || reportsState;
    }

    void report(Request.Scope report) {
        scope = Optional.of(report.scope());
        gate.ifPresent(open -> open.setScope(report.scope()));
    }

    void report(Request.Watcher report) {
        reportsState = true;
        Optional<JobReport> watch = report.job().filter(JobReport::isWatch);
        isNamedWatch = watch.isPresent();
        gate.filter(_ -> isNamedWatch).ifPresent(WatcherGate::processAlive);
        String name = watch.map(each -> WatcherState.name(String.join(" ", each.prefixes()), report.name()))
                .orElse(report.name());
        state = state.or(() -> session.openWatcherState(name, true, report.isJob() && !isNamedWatch));
        state.ifPresent(open -> open.report(report.problem()));
    }

    /// A report can arrive after its watch has ended, and then has no effect.
    void report(Request.Gate report) {
        if (!reportsState) {
            state.ifPresent(open -> open.report(report.failure()
                    .map(reason -> "its last change has failed: " + reason)
                    .orElse("")));
        }
        String cursor = report.cursor();
        gate.ifPresent(open -> report.failure()
                .ifPresentOrElse(
                        reason -> open.refused(cursor, reason, report.output(), report.refused()),
                        () -> open.succeeded(cursor)));
    }

    /// Call this for each batch of a read.
    void batchSent() {
        if (!isAccepted) {
            isAccepted = true;
            state.ifPresent(WatcherState::accepted);
        }
    }

    /// See [WatcherState#interrupted].
    void interrupted(String reason, boolean reconnects) {
        if (isAccepted || resumes) {
            state.ifPresent(open -> open.interrupted(reason, reconnects));
        }
    }

    void endRead() {
        isAccepted = false;
        resumes = false;
        state.ifPresent(WatcherState::close);
        state = Optional.empty();
        reportsState = false;
        isNamedWatch = false;
        scope = Optional.empty();
        gate.ifPresent(WatcherGate::close);
        gate = Optional.empty();
    }
}
