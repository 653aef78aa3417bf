package dev.rumor.jobs;

import dev.rumor.broadcasts.consumers.Awaited;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.JobCodec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Everything that this node has for the sources of some jobs, and not only one write. So a repeated command, which has
/// nothing left to write, has the same result.
///
/// @param written the keys of the wait. Its quorum needs their records even if no job uses them yet
/// @param prefix stands for further keys
/// @param searches runs the search of the keys, which takes too long for the event loop
record AwaitedKeys(
        List<String> written,
        Optional<String> prefix,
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
        List<String> prefixes = Stream.of(
                        written.stream(), prefix.stream(), entries.stream().flatMap(job -> job.prefixes().stream()))
                .flatMap(each -> each)
                .toList();
        Set<Long> named =
                prefix.isEmpty() && written.size() <= JobReport.MAX_ITEMS ? JobDescriptions.hashes(written) : Set.of();
        return CompletableFuture.supplyAsync(() -> keys.lastWrites(prefixes), searches)
                .thenApplyAsync(
                        after -> (hosts, _) ->
                                JobCodec.encode(new JobCodec.Inquiry(hosts, Optional.of(after), named, List.of())),
                        loop);
    }

    /// A watch of flags accepts a mistyped key, because it ignores that key.
    @Override
    public Function<JobEntry, Optional<String>> objections(List<JobEntry> all) {
        if (all.stream().allMatch(each -> each.declared().isEmpty())) {
            return Awaited.super.objections(all);
        }
        List<JobEntry> kinds = all.stream()
                .map(each -> each.with(Lifespan.TEMPORARY))
                .distinct()
                .toList();
        List<String> unused = written.stream()
                .filter(key -> kinds.stream()
                        .filter(each -> each.uses(key))
                        .allMatch(each ->
                                !each.declared().isEmpty() && !each.declared().contains(JobDescriptions.id(key))))
                .toList();
        return entry -> unused.stream()
                .filter(entry::uses)
                .findFirst()
                .map(key -> "no program has declared the flag " + MalformedException.quote(key));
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
