package dev.rumor.wire.clients;

import com.google.protobuf.Descriptors.Descriptor;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.JobStatus;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.proto.client.v2.AwaitJobsRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.JobsRequest;
import dev.rumor.proto.client.v2.RetainJobsRequest;
import dev.rumor.proto.client.v2.SkipTurnsRequest;
import dev.rumor.proto.client.v2.WatcherReport;
import dev.rumor.wire.clients.ClientOperation.Effect;
import dev.rumor.wire.clients.ClientOperation.Size;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.mapping.ConsumerMapper;
import dev.rumor.wire.mapping.JobMapper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The operations about jobs. Their reports belong to a watch, and they are removed like consumers.
@NullMarked
final class JobOperations {

    static final ClientOperation<JobsRequest, List<JobStatus>> LIST = new ClientOperation<>(
            "jobs",
            "jobs",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasJobs,
            ClientRequest::getJobs,
            (caller, request) -> caller.session().jobs().list(request.getHost()),
            (reply, _, jobs) -> reply.setJobs(JobMapper.toProtobuf(jobs)));

    static final ClientOperation<AwaitJobsRequest, List<ConsumerResult>> AWAIT = new ClientOperation<>(
            "await_jobs",
            "job_results",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasAwaitJobs,
            ClientRequest::getAwaitJobs,
            (caller, request) -> caller.session()
                    .jobs()
                    .await(
                            request.getKeysList(),
                            request.hasPrefix() ? Optional.of(request.getPrefix()) : Optional.empty(),
                            Duration.ofMillis(Integer.toUnsignedLong(request.getWithinMs()))),
            (reply, _, results) -> reply.setAwaitJobs(ConsumerMapper.resultsToProtobuf(results)),
            limits -> limits.with(
                    AwaitJobsRequest.getDescriptor(), AwaitJobsRequest.KEYS_FIELD_NUMBER, JobMessages.MAX_KEYS));

    record Retention(JobFiles files, ClientProcess process) {}

    static final ClientOperation<Retention, Boolean> RETAIN = new ClientOperation<>(
            "retain_jobs",
            "jobs_retained",
            Size.LARGE,
            Effect.WRITE,
            ClientRequest::hasRetainJobs,
            request -> new Retention(
                    JobMapper.fromProtobuf(request.getRetainJobs()),
                    ClientProcess.fromProtobuf(request.getRetainJobs().getProcess())),
            (caller, kept) -> caller.session().jobs().retain(kept.files(), kept.process()),
            (reply, _, isComplete) -> reply.getRetainJobsBuilder().setComplete(isComplete),
            limits -> limits.with(
                    RetainJobsRequest.getDescriptor(), RetainJobsRequest.JOBS_FIELD_NUMBER, JobFiles.MAX_DEFINITIONS));

    record Listing(String service, Pacing pacing) {}

    static final ClientOperation<Listing, List<String>> RESTARTING = new ClientOperation<>(
            "restart",
            "restart",
            Size.LARGE,
            Effect.READ,
            request -> !request.getRestart().getListedService().isEmpty(),
            request -> new Listing(
                    request.getRestart().getListedService(),
                    JobMapper.fromProtobuf(request.getRestart().getPacing())),
            (caller, listing) -> caller.session().jobs().restarting(listing.service(), listing.pacing()),
            (reply, _, instances) -> reply.getRestartBuilder().addAllRestarting(instances));

    static final ClientOperation<RestartRequest, RestartRequest.Reply> RESTART = new ClientOperation<>(
            "restart",
            "restart",
            Size.LARGE,
            Effect.WRITE,
            ClientRequest::hasRestart,
            request -> JobMapper.fromProtobuf(request.getRestart()),
            (caller, step) -> caller.session().jobs().restart(step),
            (reply, _, result) -> reply.setRestart(JobMapper.toProtobuf(result)));

    static final ClientOperation<SkipTurnsRequest, List<String>> SKIP_TURNS = new ClientOperation<>(
            "skip_turns",
            "turns_skipped",
            Size.LARGE,
            Effect.WRITE,
            ClientRequest::hasSkipTurns,
            ClientRequest::getSkipTurns,
            (caller, request) -> caller.session().jobs().skipTurns(request.getService()),
            (reply, _, hosts) -> reply.getSkipTurnsBuilder().addAllHosts(hosts));

    static final List<ClientOperation<?, ?>> ALL = List.of(LIST, AWAIT, RETAIN, RESTARTING, RESTART, SKIP_TURNS);

    private JobOperations() {}

    static FieldLimits addLimitsOfReports(FieldLimits limits) {
        Descriptor report = dev.rumor.proto.client.v2.JobReport.getDescriptor();
        report.getFields()
                .forEach(field -> limits.with(report, field.getNumber(), field.isRepeated() ? JobReport.MAX_ITEMS : 1));
        return limits.with(WatcherReport.getDescriptor(), WatcherReport.JOB_REPORT_FIELD_NUMBER, 1);
    }

    static Request decode(long id, WatcherReport report) {
        return new Request.Watcher(
                id,
                report.getName(),
                report.getProblem(),
                report.getJob(),
                report.hasJobReport() ? Optional.of(JobMapper.fromProtobuf(report.getJobReport())) : Optional.empty(),
                ClientProcess.fromProtobuf(report.getJobReport().getProcess()));
    }
}
