package dev.rumor.jobs;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.questions.JobCodec.Answer;
import java.util.Map;
import java.util.function.BiConsumer;

/// Asks some members about their jobs.
///
/// @param receiver gets a member, and its answers by the ids of its jobs
record JobQuestion(JobCodec.Inquiry inquiry, BiConsumer<String, Map<Long, Answer>> receiver, Runnable done)
        implements Question {

    @Override
    public Topic topic() {
        return Topic.JOBS;
    }

    @Override
    public boolean concerns(String member) {
        return inquiry.hosts().contains(member);
    }

    @Override
    public byte[] content() {
        return JobCodec.encode(inquiry);
    }

    @Override
    public void answered(Origin member, byte[] answer, long roundTripNanos) {
        JobCodec.decodeAnswers(answer).ifPresent(all -> receiver.accept(member.name(), all));
    }

    @Override
    public void ended() {
        done.run();
    }
}
