package dev.rumor.jobs;

import dev.rumor.broadcasts.consumers.Awaited;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.JobCodec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Everything that this node has for the sources of some jobs, and not only one write. So a repeated command, which has
/// nothing left to write, has the same result.
///
/// @param written the keys or prefixes of the wait. Its quorum needs their records even if no job uses them yet
/// @param searches runs the search of the keys, which takes too long for the event loop
record AwaitedKeys(
        List<String> written,
        Predicate<JobEntry> isAffected,
        Predicate<JobEntry> hasDetails,
        JobKeys keys,
        Executor searches,
        Executor loop)
        implements Awaited<JobEntry> {

    @Override
    public Question.Topic topic() {
        return Question.Topic.JOBS;
    }

    @Override
    public boolean concerns(JobEntry entry) {
        return isAffected.test(entry);
    }

    @Override
    public CompletableFuture<Inquiry> prepare(List<JobEntry> entries) {
        List<String> prefixes = Stream.concat(
                        written.stream(), entries.stream().flatMap(job -> job.prefixes().stream()))
                .toList();
        return CompletableFuture.supplyAsync(() -> keys.lastWrites(prefixes), searches)
                .thenApplyAsync(
                        after -> (hosts, _) ->
                                JobCodec.encode(new JobCodec.Inquiry(hosts, Optional.of(after), List.of())),
                        loop);
    }

    @Override
    public Optional<ConsumerCodec.Results> decode(byte[] answer) {
        return JobCodec.decodeResults(answer);
    }

    /// Each member needs time for its answer, so a large cluster is asked less often.
    @Override
    public long pauseMillis(long elapsedMillis, int holdMillis, int openHosts) {
        return Math.max(elapsedMillis / 5, 2L * openHosts);
    }

    @Override
    public boolean showsDetails(JobEntry entry) {
        return hasDetails.test(entry);
    }
}
