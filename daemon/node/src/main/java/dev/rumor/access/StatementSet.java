package dev.rumor.access;

import static dev.rumor.wire.questions.AccessCodec.BUCKETS;

import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Rights;
import dev.rumor.client.wire.Sha256;
import dev.rumor.security.NodeKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The statements of a node: one for each subject. A statement leaves only for one that supersedes it, so members
/// agree in any order of arrival, and a replay has no effect.
public final class StatementSet {

    public static final int MAX_STATEMENTS = 20_000;
    public static final int MAX_BYTES = 8 << 20;

    /// Admins on different members can pass the limit together, and the members must still agree.
    private static final double MAX_USAGE_OF_PEERS = 2;
    private static final long KEPT_AFTER_EXPIRY_MILLIS = Duration.ofDays(30).toMillis();

    private final Function<String, Optional<Rights>> file;
    private final LongSupplier clock;
    private final List<SortedMap<String, AccessStatement>> buckets =
            Stream.<SortedMap<String, AccessStatement>>generate(TreeMap::new)
                    .limit(BUCKETS)
                    .toList();
    /// 0 if the bucket has changed.
    private final long[] hashes = new long[BUCKETS];
    private int count;
    private long bytes;
    private long newestMillis;

    /// @param file the rights of a key in the access file
    /// @param clock milliseconds since 1970
    StatementSet(Function<String, Optional<Rights>> file, LongSupplier clock) {
        this.file = file;
        this.clock = clock;
    }

    private static int bucketOf(String subject) {
        return Byte.toUnsignedInt(Base64.getUrlDecoder().decode(subject)[0]);
    }

    private @Nullable AccessStatement get(String subject) {
        return buckets.get(bucketOf(subject)).get(subject);
    }

    private boolean isByAdmins(AccessStatement statement) {
        return statement.signers().stream().allMatch(key -> {
            AccessStatement held = get(key);
            return file.apply(key).filter(Rights::isAdmin).isPresent() && (held == null || !held.isRevocation());
        });
    }

    /// Whether the statement would change this set if it were valid. A new member needs the revocation of a current
    /// admin, so that one replaces the revocation of a former admin at any time.
    boolean isNews(AccessStatement statement) {
        AccessStatement held = get(statement.subject());
        if (held == null) {
            return !isObsolete(statement);
        }
        return statement.supersedes(held) || statement.isRevocation() && !isByAdmins(held) && isByAdmins(statement);
    }

    /// Empty if the set can take the statement, or has its effect already.
    ///
    /// A signer must be an admin at this moment. The time in a statement proves nothing, because a former admin
    /// could choose it.
    ///
    /// @param isFirstCopy whether the node is new, and so knows neither former ids nor former names
    Optional<Receipt> refusal(AccessStatement statement, Collection<String> clusterIds, boolean isFirstCopy) {
        AccessStatement held = get(statement.subject());
        if (!isByAdmins(statement)) {
            return Optional.of(Receipt.NO_ADMIN);
        } else if (!isNews(statement)) {
            boolean holds = held == null || held.hasEffectOf(statement) && isByAdmins(held);
            return holds ? Optional.empty() : Optional.of(Receipt.SUPERSEDED);
        } else if (!isFirstCopy && !statement.isForAny(clusterIds)) {
            return Optional.of(Receipt.OTHER_CLUSTER);
        } else if (!isFirstCopy && hasOtherName(statement, held)) {
            return Optional.of(Receipt.OTHER_NAME);
        } else if (!hasRoom(statement, MAX_USAGE_OF_PEERS)) {
            return Optional.of(Receipt.FULL);
        }
        return statement.isSigned((proof, hash) -> NodeKey.verify(proof.key(), hash, proof.signature()))
                ? Optional.empty()
                : Optional.of(Receipt.FORGED);
    }

    /// An admin chooses a name, and learns its key from one node. A compromised node could name the key of any client.
    private boolean hasOtherName(AccessStatement statement, @Nullable AccessStatement held) {
        List<String> names = Stream.concat(
                        Stream.ofNullable(held).map(AccessStatement::name),
                        file.apply(statement.subject()).map(Rights::name).stream())
                .toList();
        return (held == null || !held.isRevocation()) && !names.isEmpty() && !names.contains(statement.name());
    }

    /// A statement about a token that the node knows always has room, so no limit prevents its revocation.
    private boolean hasRoom(AccessStatement statement, double maxUsage) {
        return usage() < maxUsage
                || get(statement.subject()) != null
                || statement.isRevocation() && file.apply(statement.subject()).isPresent();
    }

    /// Whether the statement is a grant beyond the limit for the clients of this node.
    boolean exceedsLimit(AccessStatement statement) {
        return !statement.isRevocation() && !hasRoom(statement, 1);
    }

    /// The used part of the limit.
    double usage() {
        return Math.max((double) count / MAX_STATEMENTS, (double) bytes / MAX_BYTES);
    }

    /// Checks nothing.
    void put(AccessStatement statement) {
        remove(statement.subject());
        buckets.get(bucketOf(statement.subject())).put(statement.subject(), statement);
        count++;
        bytes += statement.bytes().length;
        newestMillis = Math.max(newestMillis, statement.time().toEpochMilli());
    }

    private void remove(String subject) {
        AccessStatement old = buckets.get(bucketOf(subject)).remove(subject);
        hashes[bucketOf(subject)] = 0;
        if (old != null) {
            count--;
            bytes -= old.bytes().length;
        }
    }

    /// A later grant must stay, or a replay would restore the one that it has replaced. An admin and this node must
    /// agree on the time, so that one wrong clock removes nothing.
    private boolean isObsolete(AccessStatement statement) {
        return statement.isFirstGrant()
                && statement.hasExpired(Math.min(clock.getAsLong(), newestMillis) - KEPT_AFTER_EXPIRY_MILLIS);
    }

    /// @param signed the time of a new statement of an admin
    void removeObsolete(Instant signed) {
        newestMillis = Math.max(newestMillis, signed.toEpochMilli());
        all().stream().filter(this::isObsolete).forEach(each -> remove(each.subject()));
    }

    /// In the same order on each member.
    List<AccessStatement> all() {
        List<AccessStatement> all = new ArrayList<>(count);
        buckets.forEach(each -> all.addAll(each.values()));
        return all;
    }

    Collection<AccessStatement> bucket(int index) {
        return buckets.get(index).values();
    }

    List<Long> bucketHashes() {
        for (int k = 0; k < BUCKETS; k++) {
            if (hashes[k] == 0 && !bucket(k).isEmpty()) {
                hashes[k] = ByteBuffer.wrap(digest(bucket(k).stream())).getLong();
            }
        }
        return Arrays.stream(hashes).boxed().toList();
    }

    String hash() {
        ByteBuffer all = ByteBuffer.allocate(BUCKETS * Long.BYTES);
        bucketHashes().forEach(all::putLong);
        return Encoding.text(Encoding.hash("statements", all.array()));
    }

    /// The hash of the statements that a new member would accept, which healthy members therefore have in common.
    String commonHash() {
        return Encoding.text(digest(all().stream().filter(this::isByAdmins)));
    }

    private static byte[] digest(Stream<AccessStatement> statements) {
        MessageDigest digest = Sha256.newDigest();
        statements.forEach(each -> digest.update(each.bytes()));
        return digest.digest();
    }
}
