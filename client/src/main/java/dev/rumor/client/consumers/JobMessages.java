package dev.rumor.client.consumers;

import dev.rumor.client.JobStatus;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.proto.client.v2.AwaitJobsRequest;
import dev.rumor.proto.client.v2.JobsReply;
import dev.rumor.proto.client.v2.RetainJobsRequest;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Encodes the requests about jobs, and decodes their replies.
///
/// Members use the same replies among each other.
@NullMarked
public final class JobMessages {

    public static final int MAX_KEYS = 4_096;

    private JobMessages() {}

    public static dev.rumor.proto.client.v2.JobReport toProtobuf(JobReport job) {
        var report = dev.rumor.proto.client.v2.JobReport.newBuilder()
                .setWatch(job.isWatch())
                .setFile(job.file())
                .setDirectory(job.directory())
                .addAllPrefixes(first(job.prefixes(), JobReport.MAX_ITEMS))
                .addAllSigners(first(job.signers(), JobReport.MAX_ITEMS))
                .setCursor(job.result().cursor())
                .setFailure(job.result().failure())
                .setBehind(job.result().isBehind())
                .setOmitsInstances(job.result().omitsInstances())
                .addAllDeclared(job.flags().declared())
                .addAllRefused(job.flags().refused())
                .setActivity(job.activity().kind().label())
                .setActivityText(job.activity().text());
        job.pacing().map(JobMessages::toProtobuf).ifPresent(report::setPacing);
        job.result()
                .installed()
                .ifPresent(write -> report.getInstalledBuilder()
                        .setKey(write.key())
                        .setOrigin(write.id().origin())
                        .setNumber(write.id().number())
                        .setTimeMs(write.time().toEpochMilli())
                        .setStaged(write.isStaged()));
        return report.build();
    }

    public static dev.rumor.proto.client.v2.Pacing toProtobuf(Pacing pacing) {
        return dev.rumor.proto.client.v2.Pacing.newBuilder()
                .setRestarts(pacing.restarts())
                .setLimit(pacing.limit())
                .setDrainMs(pacing.drain().toMillis())
                .setTimeoutMs(pacing.timeout().toMillis())
                .setConfirmTimeoutMs(pacing.confirmTimeout().toMillis())
                .setConfirms(pacing.confirms())
                .build();
    }

    public static dev.rumor.proto.client.v2.RestartRequest toProtobuf(RestartRequest request) {
        return dev.rumor.proto.client.v2.RestartRequest.newBuilder()
                .setJob(request.job())
                .setDirectory(request.directory())
                .setPacing(toProtobuf(request.pacing()))
                .setChange(request.change())
                .setStep(request.step().label())
                .setSinceReloadMs(request.sinceReload().toMillis())
                .build();
    }

    public static dev.rumor.proto.client.v2.RestartRequest toProtobuf(String listedService, Pacing pacing) {
        return dev.rumor.proto.client.v2.RestartRequest.newBuilder()
                .setListedService(listedService)
                .setPacing(toProtobuf(pacing))
                .build();
    }

    private static List<String> first(List<String> all, int count) {
        return all.subList(0, Math.min(all.size(), count));
    }

    /// A source of a job is a folder, so one key can stand for the others in its folder, except for a manifest. Too
    /// many folders become their common prefix, which can select more jobs.
    public static AwaitJobsRequest.Builder toProtobuf(Collection<String> keys) {
        TreeMap<String, String> byFolder = new TreeMap<>();
        for (String key : keys) {
            boolean standsAlone = keys.size() <= MAX_KEYS || ManifestKey.matches(key);
            byFolder.putIfAbsent(standsAlone ? key : key.substring(0, key.lastIndexOf('/') + 1), key);
        }
        if (keys.size() <= MAX_KEYS) {
            return AwaitJobsRequest.newBuilder().addAllKeys(byFolder.values());
        } else if (byFolder.size() <= MAX_KEYS) {
            // With any prefix, the daemon does not take the keys for a complete list, and counts each refused flag.
            return AwaitJobsRequest.newBuilder()
                    .addAllKeys(byFolder.values())
                    .setPrefix(byFolder.firstEntry().getValue());
        }
        return AwaitJobsRequest.newBuilder().setPrefix(commonFolder(byFolder.firstKey(), byFolder.lastKey()));
    }

    /// The longest common prefix that ends with a slash, or an empty string.
    public static String commonFolder(String one, String other) {
        int length = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        return one.substring(0, one.lastIndexOf('/', length < 0 ? one.length() : length - 1) + 1);
    }

    public static RetainJobsRequest toProtobuf(JobFiles files) {
        RetainJobsRequest.Builder request = RetainJobsRequest.newBuilder().setPath(files.path());
        for (JobFiles.Definition each : files.definitions()) {
            RetainJobsRequest.Job.Builder job =
                    request.addJobsBuilder().setFile(each.file()).setHandler(each.isHandler());
            each.directory().ifPresent(job::setDirectory);
        }
        return request.build();
    }

    public static List<JobStatus> fromProtobuf(JobsReply reply) {
        return reply.getJobsList().stream()
                .map(each -> Wrapping.wrap(JobStatus.class, each))
                .toList();
    }

    public static Optional<JobStatus.Change> installed(JobsReply.Job job) {
        return job.hasInstalled()
                ? Optional.of(Wrapping.wrap(JobStatus.Change.class, job.getInstalled()))
                : Optional.empty();
    }
}
