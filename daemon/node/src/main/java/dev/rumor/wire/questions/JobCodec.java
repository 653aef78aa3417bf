package dev.rumor.wire.questions;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.JobStatus;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.JobsReply;
import dev.rumor.proto.peer.v2.JobsQuery;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import dev.rumor.wire.records.OriginCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Converts the question about jobs in questions.proto, and its answer. Invalid content has an empty result.
@NullMarked
public final class JobCodec {

    /// The number of jobs that a node remembers.
    public static final int MAX_JOBS = 256;

    /// The origins that fit into one question.
    public static final int MAX_ORIGINS = 20_000;

    private static final int MAX_ITEMS = 65_536;

    /// With texts of this length, all jobs fit into one answer.
    private static final int SHORT_CHARACTERS = 80;

    private static final FieldLimits LIMITS = new FieldLimits(JobsQuery.getDescriptor())
            .with(JobsQuery.getDescriptor(), JobsQuery.HOSTS_FIELD_NUMBER, ConsumerCodec.MAX_HOSTS)
            .with(JobsQuery.getDescriptor(), JobsQuery.AFTER_FIELD_NUMBER, MAX_ITEMS)
            .with(JobsQuery.getDescriptor(), JobsQuery.KEYS_FIELD_NUMBER, JobReport.MAX_ITEMS)
            .with(JobsQuery.getDescriptor(), JobsQuery.REMOVE_FIELD_NUMBER, MAX_ITEMS)
            .with(JobsReply.getDescriptor(), JobsReply.JOBS_FIELD_NUMBER, MAX_JOBS);

    /// @param hosts the members that answer
    /// @param after asks whether the jobs have applied these records, instead of for their states
    /// @param keys see `JobsQuery`
    public record Inquiry(Set<String> hosts, Optional<Map<Origin, Long>> after, Set<Long> keys, List<Long> removals) {

        public boolean concerns(String member) {
            return hosts.isEmpty() || hosts.contains(member);
        }
    }

    /// @param state the label of a [dev.rumor.client.ConsumerResult.State] for an inquiry about records, and
    ///     otherwise of a [dev.rumor.client.ConsumerStatus.State]
    /// @param processes for how many processes a result stands
    public record Answer(String state, String description, Optional<JobStatus.Change> installed, int processes) {

        public Answer(String state, String description, Optional<JobStatus.Change> installed) {
            this(state, description, installed, 1);
        }

        public Answer withProcesses(int count) {
            return new Answer(state, description, installed, Math.max(1, count));
        }
    }

    private JobCodec() {}

    /// Too many hosts are left out, so that all members with jobs answer.
    public static byte[] encode(Inquiry inquiry) {
        JobsQuery.Builder query = JobsQuery.newBuilder()
                .addAllHosts(inquiry.hosts().size() <= ConsumerCodec.MAX_HOSTS ? inquiry.hosts() : List.of())
                .setAwaits(inquiry.after().isPresent())
                .addAllKeys(inquiry.keys())
                .addAllRemove(inquiry.removals());
        inquiry.after().orElse(Map.of()).forEach((origin, number) -> query.putAfter(origin.toString(), number));
        return query.build().toByteArray();
    }

    public static Optional<Inquiry> decodeInquiry(byte[] content) {
        return ProtobufCodec.tryParse(content, LIMITS, JobsQuery.getDefaultInstance(), query -> {
            Map<Origin, Long> after = new HashMap<>();
            for (Map.Entry<String, Long> each : query.getAfterMap().entrySet()) {
                after.put(OriginCodec.decode(each.getKey()), each.getValue());
            }
            return new Inquiry(
                    Set.copyOf(query.getHostsList()),
                    query.getAwaits() ? Optional.of(after) : Optional.empty(),
                    Set.copyOf(query.getKeysList()),
                    List.copyOf(query.getRemoveList()));
        });
    }

    /// @param answers by the id of the job
    public static byte[] encodeAnswers(Map<Long, Answer> answers, OptionalLong entriesHash) {
        JobsReply.Builder reply = toProtobuf(answers);
        entriesHash.ifPresent(reply::setEntriesHash);
        if (reply.build().getSerializedSize() > Message.QueryAnswer.MAX_BYTES) {
            reply.getJobsBuilderList().forEach(JobCodec::shorten);
        }
        return reply.build().toByteArray();
    }

    private static void shorten(JobsReply.Job.Builder job) {
        job.setDescription(MalformedException.printable(job.getDescription(), SHORT_CHARACTERS));
        if (job.hasInstalled()) {
            JobsReply.Change.Builder change = job.getInstalledBuilder();
            change.setMessage(MalformedException.printable(change.getMessage(), SHORT_CHARACTERS));
        }
    }

    private static JobsReply.Builder toProtobuf(Map<Long, Answer> answers) {
        JobsReply.Builder reply = JobsReply.newBuilder();
        answers.forEach((id, each) -> {
            JobsReply.Job.Builder job =
                    reply.addJobsBuilder().setId(id).setState(each.state()).setDescription(each.description());
            job.setFurtherProcesses(each.processes() - 1);
            each.installed().map(Wrapping::message).ifPresent(job::setInstalled);
        });
        return reply;
    }

    /// A job never forgets a result, so only its silence makes one unknown.
    private static ConsumerCodec.Result result(JobsReply.Job job) {
        ConsumerResult.State state = ConsumerMessages.resultState(job.getState());
        return state == ConsumerResult.State.UNKNOWN
                ? ConsumerCodec.Result.silent(job.getId(), job.getDescription())
                : ConsumerCodec.Result.of(job.getId(), state, job.getDescription())
                        .withProcesses(job.getFurtherProcesses() + 1L);
    }

    public static Optional<Map<Long, Answer>> decodeAnswers(byte[] content) {
        return ProtobufCodec.tryParse(content, LIMITS, JobsReply.getDefaultInstance(), reply -> {
            Map<Long, Answer> answers = new HashMap<>();
            reply.getJobsList()
                    .forEach(each -> answers.put(
                            each.getId(),
                            new Answer(each.getState(), each.getDescription(), JobMessages.installed(each))));
            return answers;
        });
    }

    /// For the answer to an inquiry about records.
    public static Optional<ConsumerCodec.Results> decodeResults(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                JobsReply.getDefaultInstance(),
                reply -> new ConsumerCodec.Results(
                        reply.getJobsList().stream().map(JobCodec::result).toList(),
                        Map.of(),
                        reply.hasEntriesHash() ? OptionalLong.of(reply.getEntriesHash()) : OptionalLong.empty()));
    }
}
