package dev.rumor.client.protocol;

import dev.rumor.client.JobFiles;
import dev.rumor.client.JobReport;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RecordId;
import dev.rumor.proto.client.v2.JobsReply;
import dev.rumor.proto.client.v2.RetainJobsRequest;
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
        return new JobReport(
                report.getFile(),
                report.getDirectory(),
                List.copyOf(report.getPrefixesList()),
                List.copyOf(report.getSignersList()),
                new JobReport.Result(
                        report.getCursor(),
                        report.getFailure(),
                        installed,
                        report.getBehind(),
                        report.getOmitsInstances()));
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
        JobsReply.Builder reply = JobsReply.newBuilder();
        for (JobStatus each : jobs) {
            JobsReply.Job.Builder job = reply.addJobsBuilder()
                    .setHost(each.host())
                    .setName(each.name())
                    .setDirectory(each.directory())
                    .setState(each.state().label())
                    .setDescription(each.description());
            each.installed().map(JobMapper::toProtobuf).ifPresent(job::setInstalled);
        }
        return reply.build();
    }

    public static JobsReply.Change toProtobuf(JobStatus.Change change) {
        return JobsReply.Change.newBuilder()
                .setOrigin(change.id().origin())
                .setNumber(change.id().number())
                .setTimeMs(change.time().toEpochMilli())
                .setMessage(change.message())
                .setStaged(change.isStaged())
                .build();
    }
}
