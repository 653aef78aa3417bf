package dev.rumor.requests;

import dev.rumor.access.ClusterAccess;
import dev.rumor.api.BackupPart;
import dev.rumor.api.BackupStream;
import dev.rumor.api.NodeException;
import dev.rumor.backup.BackupSource;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// One backup of a client. Each part checks the rights again.
final class BackupRequests implements BackupStream {

    private final ClientSession session;
    private final NodeRequests parts;

    /// Completes with the first request, or is cancelled before.
    private final CompletableFuture<BackupSource> source = new CompletableFuture<>();

    BackupRequests(ClientSession session) {
        this.session = session;
        this.parts = session.parts;
    }

    @Override
    public CompletableFuture<BackupPart> next() {
        return session.query(answer -> {
            Checks.allow(session.keys.client().rights().denial(Rights.Action.ADMIN, ""));
            if (source.isDone()) {
                produce(answer);
            } else {
                session.keys.onLoopWhenReadable(answer, () -> open(answer));
            }
        });
    }

    private void open(Answer<BackupPart> answer) {
        var statements = parts.access().map(ClusterAccess::forBackup).orElse(List.of());
        BackupSource opened =
                new BackupSource(parts.keys(), statements, parts.node().view().name(), this::runOnLoop);
        if (!source.complete(opened)) {
            opened.close();
        }
        produce(answer);
    }

    private void runOnLoop(Runnable task) {
        if (!parts.node().submit(task)) {
            throw new NodeException(ErrorCode.STOPPED, Answer.STOPPED);
        }
    }

    private void produce(Answer<BackupPart> answer) {
        answer.after(source.thenCompose(BackupSource::next), answer::succeeded);
    }

    @Override
    public void close() {
        source.completeExceptionally(new NodeException(ErrorCode.STOPPED, "the backup was cancelled"));
        source.thenAccept(BackupSource::close);
    }
}
