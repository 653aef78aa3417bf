package dev.rumor.tcp.clients;

import dev.rumor.api.Batches;
import dev.rumor.api.JobConnection;
import dev.rumor.api.JobWatch;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.Session;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.wire.clients.Reply;
import dev.rumor.wire.clients.Request;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// Reports the job of one connection to the node. It belongs to the event loop of the connection.
@NullMarked
final class JobHandler {

    private final Session session;

    private Optional<JobConnection> connection = Optional.empty();
    private Optional<ClientProcess> process = Optional.empty();
    private boolean awaitsBatch;

    JobHandler(Session session) {
        this.session = session;
    }

    /// The first report of a job precedes its watch.
    void report(Request.Watcher report) {
        report.job().ifPresent(job -> {
            process = Optional.of(report.process());
            connection = connection.or(() -> session.jobs().connect(report.name()));
            connection.ifPresent(open -> open.report(job, report.process(), report.problem()));
        });
    }

    /// Also present if the client may not have a job.
    Optional<ClientProcess> process() {
        return process;
    }

    /// A job that cannot run is no gate.
    void watch(Request.Watch watch) {
        awaitsBatch |= watch.job().filter(JobWatch::isGate).isPresent();
    }

    /// A job gets no keys until a wait on any member would count it.
    CompletableFuture<Void> registered() {
        return connection.map(JobConnection::registered).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /// Lets the job see the batches of its watch.
    Batches<KeyBatch> follow(Batches<KeyBatch> batches) {
        return connection.map(open -> open.follow(batches)).orElse(batches);
    }

    /// Call this for each batch of a read.
    void batchSent(Reply batch) {
        if (connection.isPresent()
                && batch instanceof Reply.Keys keys
                && keys.batch().events().stream().anyMatch(event -> !(event instanceof KeyEvent.Live))) {
            connection.get().keysSent();
        }
        if (awaitsBatch) {
            awaitsBatch = false;
            connection.ifPresent(JobConnection::watching);
        }
    }

    /// The node ends the watch for good. Returns whether it remembers the job, whose finding then has the reason.
    boolean refuse(String reason) {
        boolean isRemembered = connection.isPresent();
        close(reason, false);
        return isRemembered;
    }

    void endRead(boolean isByProgram) {
        close("", isByProgram);
    }

    private void close(String reason, boolean isByProgram) {
        connection.ifPresent(open -> open.close(reason, isByProgram));
        connection = Optional.empty();
        process = Optional.empty();
        awaitsBatch = false;
    }
}
