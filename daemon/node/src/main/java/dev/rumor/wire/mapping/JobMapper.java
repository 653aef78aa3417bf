package dev.rumor.wire.mapping;

import dev.rumor.client.JobStatus;
import dev.rumor.client.RecordId;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.JobsReply;
import dev.rumor.proto.client.v2.RestartReply;
import dev.rumor.proto.client.v2.RetainJobsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests about jobs, and encodes their replies.
@NullMarked
public final class JobMapper {

    private JobMapper() {}

    public static JobReport fromProtobuf(dev.rumor.proto.client.v2.JobReport report) {
        Optional<JobReport.Write> installed = Optional.of(report.getInstalled())
                .filter(any -> report.hasInstalled())
                .map(write -> new JobReport.Write(
                        write.getKey(),
                        new RecordId(write.getOrigin(), write.getNumber()),
                        Instant.ofEpochMilli(write.getTimeMs()),
                        write.getStaged()));
        boolean isWatch = report.getWatch() || Release07Forms.isWatch(report);
        return new JobReport(
                isWatch,
                isWatch ? "" : report.getFile(),
                report.getDirectory(),
                List.copyOf(report.getPrefixesList()),
                List.copyOf(report.getSignersList()),
                new JobReport.Result(
                        report.getCursor(),
                        report.getFailure(),
                        installed,
                        report.getBehind(),
                        report.getOmitsInstances()),
                validPacing(report.getPacing()),
                activity(report),
                new JobReport.Flags(List.copyOf(report.getDeclaredList()), List.copyOf(report.getRefusedList())));
    }

    private static JobReport.Activity activity(dev.rumor.proto.client.v2.JobReport report) {
        return Labels.find(JobReport.Activity.Kind.values(), report.getActivity())
                .map(kind -> new JobReport.Activity(kind, report.getActivityText()))
                .orElse(JobReport.Activity.IDLE);
    }

    /// Empty if the settings are absent or invalid.
    public static Optional<Pacing> validPacing(dev.rumor.proto.client.v2.Pacing pacing) {
        try {
            return pacing.getRestarts().isEmpty() ? Optional.empty() : Optional.of(fromProtobuf(pacing));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    public static Pacing fromProtobuf(dev.rumor.proto.client.v2.Pacing pacing) {
        try {
            return new Pacing(
                    pacing.getRestarts(),
                    pacing.getLimit(),
                    Duration.ofMillis(pacing.getDrainMs()),
                    Duration.ofMillis(pacing.getTimeoutMs()),
                    Duration.ofMillis(pacing.getConfirmTimeoutMs()),
                    pacing.getConfirms());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a field of the pacing " + e.getMessage(), e);
        }
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static RestartRequest fromProtobuf(dev.rumor.proto.client.v2.RestartRequest request) {
        return new RestartRequest(
                request.getJob(),
                request.getDirectory(),
                fromProtobuf(request.getPacing()),
                request.getChange(),
                Labels.find(RestartRequest.Step.values(), request.getStep())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the step of a restart must be wait, reload, verify, failed or done")),
                Duration.ofMillis(Math.max(0, Math.min(request.getSinceReloadMs(), Integer.MAX_VALUE))));
    }

    public static RestartReply toProtobuf(RestartRequest.Reply reply) {
        return RestartReply.newBuilder()
                .setReady(reply.isReady())
                .setHasTurn(reply.hasTurn())
                .setDescription(reply.description())
                .build();
    }

    public static JobFiles fromProtobuf(RetainJobsRequest request) {
        return new JobFiles(
                request.getPath(),
                request.getJobsList().stream()
                        .map(each -> new JobFiles.Definition(
                                each.getFile(),
                                Optional.of(each.getDirectory()).filter(any -> each.hasDirectory()),
                                each.getHandler()))
                        .toList());
    }

    public static JobsReply toProtobuf(List<JobStatus> jobs) {
        return JobsReply.newBuilder().addAllJobs(Wrapping.messages(jobs)).build();
    }

    public static JobStatus status(
            String host,
            String name,
            String directory,
            String state,
            String description,
            Optional<JobStatus.Change> installed) {
        JobsReply.Job.Builder status = JobsReply.Job.newBuilder()
                .setHost(host)
                .setName(name)
                .setDirectory(directory)
                .setState(state)
                .setDescription(description);
        installed.map(Wrapping::message).ifPresent(status::setInstalled);
        return Wrapping.wrap(JobStatus.class, status.build());
    }
}
