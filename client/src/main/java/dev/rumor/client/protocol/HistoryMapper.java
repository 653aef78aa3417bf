package dev.rumor.client.protocol;

import dev.rumor.client.Author;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryFilter;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertProgress;
import dev.rumor.client.RevertReport;
import dev.rumor.client.Wait;
import dev.rumor.proto.client.v2.HistoryReply;
import dev.rumor.proto.client.v2.HistoryRequest;
import dev.rumor.proto.client.v2.HistoryWrite;
import dev.rumor.proto.client.v2.PurgeRequest;
import dev.rumor.proto.client.v2.RevertProgressReply;
import dev.rumor.proto.client.v2.RevertReply;
import dev.rumor.proto.client.v2.RevertRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts the requests and replies about earlier values to protobuf and back.
@NullMarked
public final class HistoryMapper {

    /// The longest user name that a connection can state.
    public static final int MAX_USER_CHARACTERS = 256;

    private HistoryMapper() {}

    public static HistoryRequest toProtobuf(HistoryQuery query, HistoryFilter filter) {
        return HistoryRequest.newBuilder()
                .setKey(query.key())
                .setPrefix(query.isPrefix())
                .setLimit(query.limit())
                .setPage(query.page())
                .setSinceMs(filter.since().toEpochMilli())
                .setAuthor(filter.author().orElse(""))
                .build();
    }

    public static HistoryQuery fromProtobuf(HistoryRequest request) {
        return new HistoryQuery(request.getKey(), request.getPrefix(), request.getLimit(), request.getPage());
    }

    public static HistoryFilter filter(HistoryRequest request) {
        return new HistoryFilter(
                Instant.ofEpochMilli(request.getSinceMs()),
                Optional.of(request.getAuthor()).filter(name -> !name.isEmpty()));
    }

    public static HistoryReply toProtobuf(HistoryPage page) {
        HistoryReply.Builder reply = HistoryReply.newBuilder().setNext(page.next());
        page.begins().ifPresent(time -> reply.setBeginsMs(time.toEpochMilli()));
        for (HistoryEntry entry : page.entries()) {
            HistoryWrite.Builder write = reply.addWritesBuilder()
                    .setValue(ProtobufMapper.toProtobuf(entry.value()))
                    .setFlags(entry.attributes().flags())
                    .setRevert(entry.attributes().isRevert())
                    .setLate(entry.attributes().isLate())
                    .setMessage(entry.message())
                    .setFollowsGap(entry.followsGap())
                    .setLost(entry.isLost());
            entry.author().ifPresent(author -> write.setAuthor(author.name()).setAuthorVerified(author.isVerified()));
        }
        return reply.build();
    }

    public static HistoryPage fromProtobuf(HistoryReply reply) {
        return new HistoryPage(
                reply.getWritesList().stream().map(HistoryMapper::entry).toList(),
                reply.getNext(),
                time(reply.hasBeginsMs(), reply.getBeginsMs()));
    }

    private static HistoryEntry entry(HistoryWrite write) {
        Author author = new Author(write.getAuthor(), write.getAuthorVerified());
        return new HistoryEntry(
                ProtobufMapper.fromProtobuf(write.getValue()),
                KeyAttributes.NONE
                        .withFlags(write.getFlags())
                        .withRevert(write.getRevert())
                        .withLate(write.getLate()),
                write.hasAuthor() ? Optional.of(author) : Optional.empty(),
                write.getMessage(),
                write.getFollowsGap(),
                write.getLost());
    }

    public static RevertRequest.Builder toProtobuf(Revert revert, String message, Wait wait) {
        RevertRequest.Builder request = RevertRequest.newBuilder()
                .setKey(revert.key())
                .setPrefix(revert.isPrefix())
                .setId(text(revert.id()))
                .setPlan(revert.plan())
                .setMessage(message);
        revert.time().ifPresent(time -> request.setTimeMs(time.toEpochMilli()));
        return wait.isLocal()
                ? request
                : request.setWait(ProtobufMapper.toProtobuf(wait).getWait());
    }

    /// @throws IllegalArgumentException if the id is invalid; the message is for users
    public static Revert fromProtobuf(RevertRequest request) {
        Optional<Instant> time = time(request.hasTimeMs(), request.getTimeMs());
        return new Revert(request.getKey(), request.getPrefix(), id(request.getId()), time, request.getPlan());
    }

    public static RevertReply toProtobuf(RevertReport result, Wait wait) {
        RevertPlan plan = result.plan();
        RevertReply.Builder reply = RevertReply.newBuilder()
                .setPlan(plan.id())
                .setChanges(plan.changes())
                .setDeletions(plan.deletions())
                .setRecords(plan.records())
                .addAllSkippedKeys(result.skipped().keys())
                .setSkippedCount(result.skipped().count())
                .setSkippedUnnamed(result.skipped().hasUnnamed());
        for (RevertPlan.Step step : plan.steps()) {
            reply.addStepsBuilder()
                    .setKey(step.key())
                    .setCurrent(text(step.current()))
                    .setRestored(text(step.restored()));
        }
        result.acknowledgement().ifPresent(written -> reply.setWritten(ProtobufMapper.toProtobuf(written, wait)));
        return reply.build();
    }

    public static RevertReport fromProtobuf(RevertReply reply, Wait wait) {
        List<RevertPlan.Step> steps = reply.getStepsList().stream()
                .map(step -> new RevertPlan.Step(step.getKey(), id(step.getCurrent()), id(step.getRestored())))
                .toList();
        return new RevertReport(
                new RevertPlan(reply.getPlan(), steps, reply.getChanges(), reply.getDeletions(), reply.getRecords()),
                new RevertReport.Skipped(
                        reply.getSkippedKeysList(), reply.getSkippedCount(), reply.getSkippedUnnamed()),
                reply.hasWritten()
                        ? Optional.of(ProtobufMapper.fromProtobuf(reply.getWritten(), wait))
                        : Optional.empty());
    }

    public static RevertProgressReply toProtobuf(RevertProgress step) {
        return RevertProgressReply.newBuilder()
                .setWritten(step.isWritten())
                .setKeys(step.keys())
                .setValueBytes(step.bytes())
                .build();
    }

    public static RevertProgress fromProtobuf(RevertProgressReply reply) {
        return new RevertProgress(reply.getWritten(), reply.getKeys(), reply.getValueBytes());
    }

    public static PurgeRequest.Builder purgeRequest(String key, String message, Wait wait) {
        PurgeRequest.Builder request = PurgeRequest.newBuilder().setKey(key).setMessage(message);
        return wait.isLocal()
                ? request
                : request.setWait(ProtobufMapper.toProtobuf(wait).getWait());
    }

    private static Optional<Instant> time(boolean isPresent, long millis) {
        return isPresent ? Optional.of(Instant.ofEpochMilli(millis)) : Optional.empty();
    }

    private static String text(Optional<RecordId> id) {
        return id.map(RecordId::toString).orElse("");
    }

    private static Optional<RecordId> id(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(RecordId.parse(text));
    }
}
