package dev.rumor.wire.questions;

import com.google.protobuf.ByteString;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.proto.peer.v2.AccessQuery;
import dev.rumor.proto.peer.v2.AccessSync;
import dev.rumor.wire.frame.FieldChecks;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts the messages about grants and revocations, see questions.proto. Invalid content has an empty result.
@NullMarked
public final class AccessCodec {

    public static final int BUCKETS = 256;
    public static final int NO_DISTANCE = 8;
    /// A page has whole buckets, so this is far more than the statements of one.
    private static final int MAX_PER_PAGE = 4_096;

    private static final FieldLimits LIMITS = new FieldLimits(AccessSync.getDescriptor())
            .with(AccessSync.Pull.getDescriptor(), AccessSync.Pull.HASHES_FIELD_NUMBER, BUCKETS)
            .with(AccessSync.Page.getDescriptor(), AccessSync.Page.STATEMENTS_FIELD_NUMBER, MAX_PER_PAGE)
            .with(AccessQuery.getDescriptor(), AccessQuery.STATEMENTS_FIELD_NUMBER, AccessStatement.MAX_PER_REQUEST);

    public sealed interface Step {}

    public record Announcement(String hash, int distance) implements Step {

        public static final Announcement NONE = new Announcement("", NO_DISTANCE);

        public boolean isReady() {
            return distance == 0;
        }
    }

    public record Pull(int fromBucket, List<Long> hashes) implements Step {}

    public record Page(List<AccessStatement> statements, int nextBucket) implements Step {}

    /// @param revokedName a name that should have no token left; may be empty
    public record Submission(List<AccessStatement> statements, String revokedName) {}

    private AccessCodec() {}

    public static byte[] encode(Step step) {
        AccessSync.Builder message = AccessSync.newBuilder();
        switch (step) {
            case Announcement it ->
                message.getAnnouncementBuilder().setHash(it.hash()).setDistance(it.distance());
            case Pull it ->
                message.getPullBuilder().setFromBucket(it.fromBucket()).addAllHashes(it.hashes());
            case Page it ->
                message.getPageBuilder()
                        .addAllStatements(encode(it.statements()))
                        .setNextBucket(it.nextBucket());
        }
        return message.build().toByteArray();
    }

    public static byte[] encode(Submission submission) {
        return AccessQuery.newBuilder()
                .addAllStatements(encode(submission.statements()))
                .setName(submission.revokedName())
                .build()
                .toByteArray();
    }

    private static List<ByteString> encode(List<AccessStatement> statements) {
        return statements.stream().map(AccessStatement::encoded).toList();
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static List<AccessStatement> decode(List<ByteString> statements) {
        return statements.stream()
                .map(each -> new AccessStatement(each.toByteArray()))
                .toList();
    }

    public static Optional<Step> decodeStep(byte[] content) {
        return ProtobufCodec.tryParse(content, LIMITS, AccessSync.getDefaultInstance(), AccessCodec::step);
    }

    private static Step step(AccessSync message) throws MalformedException {
        return switch (message.getStepCase()) {
            case ANNOUNCEMENT -> {
                AccessSync.Announcement it = message.getAnnouncement();
                FieldChecks.checkRange("the length of a hash", it.getHash().length(), 0, 64);
                FieldChecks.checkRange("a distance", it.getDistance(), 0, NO_DISTANCE);
                yield new Announcement(it.getHash(), it.getDistance());
            }
            case PULL -> {
                AccessSync.Pull it = message.getPull();
                FieldChecks.checkRange("the number of hashes", it.getHashesCount(), BUCKETS, BUCKETS);
                yield new Pull(bucket(it.getFromBucket()), it.getHashesList());
            }
            case PAGE ->
                new Page(
                        decode(message.getPage().getStatementsList()),
                        bucket(message.getPage().getNextBucket()));
            case STEP_NOT_SET -> throw new MalformedException("unknown step");
        };
    }

    private static int bucket(int index) throws MalformedException {
        return (int) FieldChecks.checkRange("a bucket", index, 0, BUCKETS);
    }

    public static Optional<Submission> decodeSubmission(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                AccessQuery.getDefaultInstance(),
                query -> new Submission(decode(query.getStatementsList()), query.getName()));
    }
}
