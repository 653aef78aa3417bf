package dev.rumor.wire.clients;

import com.google.protobuf.Descriptors.Descriptor;
import dev.rumor.api.JobWatch;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.wire.ScopeLimits;
import dev.rumor.proto.client.v2.GateReport;
import dev.rumor.proto.client.v2.ScopeReport;
import dev.rumor.proto.client.v2.WatchRequest;
import dev.rumor.state.entry.Change;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.mapping.ScopeMapper;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decodes the watches of clients, and the reports of their gates.
@NullMarked
final class WatchCodec {

    private static final int MAX_PREFIXES = 256;
    private static final int MAX_NAME_CHARACTERS = 120;
    private static final String LONG_PREFIX = "a prefix of a job has at most " + Change.MAX_KEY_BYTES + " characters";

    private WatchCodec() {}

    static FieldLimits addLimits(FieldLimits limits) {
        Descriptor scope = ScopeReport.getDescriptor();
        scope.getFields().forEach(field -> limits.with(scope, field.getNumber(), ScopeLimits.MAX_ENTRIES));
        return limits.with(scope, ScopeReport.SOURCES_FIELD_NUMBER, MAX_PREFIXES)
                .with(scope, ScopeReport.MANIFESTS_FIELD_NUMBER, MAX_PREFIXES)
                .with(GateReport.getDescriptor(), GateReport.REFUSED_FIELD_NUMBER, JobReport.MAX_ITEMS)
                .with(WatchRequest.getDescriptor(), WatchRequest.JOB_FIELD_NUMBER, 1)
                .with(WatchRequest.Job.getDescriptor(), WatchRequest.Job.PREFIXES_FIELD_NUMBER, MAX_PREFIXES);
    }

    static Request decode(long id, ScopeReport report) {
        return hasLongPrefix(report.getSourcesList()) || hasLongPrefix(report.getManifestsList())
                ? ClientCodec.invalid(id, LONG_PREFIX, 0)
                : new Request.Scope(id, ScopeMapper.fromProtobuf(report));
    }

    private static boolean hasLongPrefix(List<String> prefixes) {
        return prefixes.stream().anyMatch(each -> each.length() > Change.MAX_KEY_BYTES);
    }

    private static Optional<String> findJobProblem(WatchRequest watch) {
        int length = watch.getJob().getName().length();
        if (length == 0 || length > MAX_NAME_CHARACTERS) {
            return Optional.of("the name of a job has 1 to " + MAX_NAME_CHARACTERS + " characters, not " + length);
        } else if (watch.getStable() || !watch.getFollow()) {
            return Optional.of("a job must follow the staged values");
        }
        return hasLongPrefix(watch.getJob().getPrefixesList()) ? Optional.of(LONG_PREFIX) : Optional.empty();
    }

    static Request decode(long id, GateReport report) {
        return new Request.Gate(
                id,
                report.getCursor(),
                report.hasFailure() ? Optional.of(report.getFailure()) : Optional.empty(),
                report.getOutput(),
                List.copyOf(report.getRefusedList()));
    }

    static Request decode(long id, WatchRequest watch) {
        if (!watch.getGate().isEmpty() && (watch.getStable() || !watch.getFollow())) {
            return ClientCodec.invalid(id, "a gate must follow the staged values", 0);
        }
        Optional<WatchRequest.Job> job = watch.hasJob() ? Optional.of(watch.getJob()) : Optional.empty();
        Optional<String> problem = job.flatMap(any -> findJobProblem(watch));
        if (problem.isPresent()) {
            return ClientCodec.invalid(id, problem.get(), 0);
        }
        return new Request.Watch(
                id,
                watch.getPrefix(),
                watch.getAfter(),
                watch.getFollow(),
                watch.getStable(),
                watch.getGate(),
                watch.getShareOutput(),
                watch.getCursorSuffixes(),
                job.map(each -> new JobWatch(each.getName(), each.getPrefixesList(), each.getGate())));
    }
}
