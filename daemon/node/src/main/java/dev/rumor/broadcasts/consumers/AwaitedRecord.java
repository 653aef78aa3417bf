package dev.rumor.broadcasts.consumers;

import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.questions.ConsumerCodec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A broadcast, or the records of a batch that have one topic. A member delays its answer until its consumers have
/// acknowledged them, so one question is usually enough.
public record AwaitedRecord(ConsumerCodec.Subject subject, long recordMillis, boolean isPurge)
        implements Awaited<ConsumerEntry> {

    @Override
    public Question.Topic topic() {
        return Question.Topic.HANDLING;
    }

    /// A durable consumer keeps no cache in a process, and can be stopped for days.
    @Override
    public boolean concerns(ConsumerEntry entry) {
        return entry.topics().matches(subject.topic())
                && (!isPurge || entry.lifespan().isTemporary());
    }

    /// Too many hosts are left out, so that all members answer.
    @Override
    public CompletableFuture<Inquiry> prepare(List<ConsumerEntry> entries) {
        return CompletableFuture.completedFuture((hosts, holdMillis) -> ConsumerCodec.encode(new ConsumerCodec.Inquiry(
                subject, hosts.size() <= ConsumerCodec.MAX_HOSTS ? List.copyOf(hosts) : List.of(), holdMillis)));
    }

    @Override
    public Optional<ConsumerCodec.Results> decode(byte[] answer) {
        return ConsumerCodec.decodeResults(answer);
    }

    @Override
    public long pauseMillis(long elapsedMillis, int holdMillis, int openHosts) {
        return Math.max(holdMillis, elapsedMillis / 10);
    }

    /// The clock of its host can be ahead, and a later change of the consumer writes the entry again.
    @Override
    public boolean follows(Known<ConsumerEntry> consumer) {
        return Math.min(consumer.entry().beganMillis(), consumer.writtenMillis()) <= recordMillis;
    }
}
