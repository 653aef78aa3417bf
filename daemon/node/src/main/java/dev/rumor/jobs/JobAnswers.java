package dev.rumor.jobs;

import dev.rumor.client.ConsumerMessages;
import dev.rumor.host.watch.KeyWatchers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.questions.JobCodec.Answer;
import dev.rumor.wire.questions.JobCodec.Inquiry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Answers the questions of the members about the jobs of this node.
record JobAnswers(String self, LocalJobs local, KeyWatchers watchers, Supplier<JobKeys> keys) {

    /// After a removal that is not stored, this member is silent.
    void answer(byte[] question, Consumer<byte[]> reply) {
        JobCodec.decodeInquiry(question)
                .filter(inquiry -> local.isLoaded() && inquiry.concerns(self))
                .ifPresent(inquiry -> remove(inquiry.removals())
                        .thenRun(() -> reply.accept(JobCodec.encodeAnswers(answers(inquiry)))));
    }

    private CompletableFuture<Void> remove(List<Long> ids) {
        return ids.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : local.remove((id, _) -> ids.contains(id), "as requested by a client");
    }

    private Map<Long, Answer> answers(Inquiry inquiry) {
        JobKeys current = keys.get();
        return local.map(
                job -> inquiry.after().map(after -> result(job, after, current)).orElseGet(job::status));
    }

    /// A job gets a cursor only with a change of its keys, so the node sends one to each job that lacks the records.
    private Answer result(LocalJob job, Map<Origin, Long> after, JobKeys current) {
        Answer answer = job.result(cursor -> current.contains(cursor, after));
        boolean isFinal = ConsumerMessages.resultState(answer.state()).isFinal();
        if (!isFinal && job.isWatching() && current.has(after)) {
            watchers.renewCursorsOfJobs(job.entry().prefixes());
        }
        return answer;
    }
}
