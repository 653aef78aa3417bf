package dev.rumor.host;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Health;
import dev.rumor.client.Member;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.Versions;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.ClusterResults;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.Format1Id;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.OriginCodec;
import dev.rumor.wire.records.StoredRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// Converts the types of `dev.rumor.protocol` to the public types of `dev.rumor.client`, and back.
public final class ApiMapper {

    // --- records

    /// @param base64 see [dev.rumor.protocol.cluster.Proof#key]
    public static String key(String base64) {
        return TrustedOrigins.keyText(Base64.getDecoder().decode(base64));
    }

    public static RecordId id(Origin origin, long number) {
        return new RecordId(origin.toString(), number);
    }

    /// @throws IllegalArgumentException if the id does not contain a valid origin; the message is for users
    public static Origin origin(RecordId id) {
        try {
            return OriginCodec.decode(id.origin());
        } catch (MalformedException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    /// Like [#origin], for an id in the request of a client.
    ///
    /// @throws NodeException if the id does not contain a valid origin
    public static Origin requireOrigin(RecordId id) {
        try {
            return origin(id);
        } catch (IllegalArgumentException invalid) {
            throw new NodeException(ErrorCode.INVALID, String.valueOf(invalid.getMessage()));
        }
    }

    /// For errors: the id, followed by the id of 0.1 that a user may have entered instead.
    public static String describe(RecordId id) {
        String tag = id.origin().substring(id.origin().indexOf('~') + 1);
        boolean isOld = id.number() > Format1Id.MAX_SEQUENCE && tag.matches("[0-9a-z]{" + Format1Id.TAG_DIGITS + "}");
        Optional<Format1Id> old = isOld
                ? Format1Id.of(id.node(), (int) Long.parseLong(tag, Character.MAX_RADIX), id.number())
                : Optional.empty();
        return id + old.map(each -> " (" + each + " from Rumor 0.1)").orElse("");
    }

    public static ReceivedRecord record(StoredRecord record) {
        return new Contents.OfReceivedRecord(
                        id(record.origin(), record.number()),
                        record.topic(),
                        record.payload(),
                        Instant.ofEpochMilli(record.timeMillis()),
                        "")
                .result();
    }

    public static NodeException failure(Effect.Reject reject) {
        ErrorCode code = switch (reject.kind()) {
            case INVALID -> ErrorCode.INVALID;
            case TOO_LARGE -> ErrorCode.TOO_LARGE;
            case FULL -> ErrorCode.QUOTA;
            case NOT_READY -> ErrorCode.NOT_READY;
            case OVERLOADED -> ErrorCode.OVERLOADED;
            case STOPPING -> ErrorCode.STOPPED;
            case NEEDS_UPGRADE -> ErrorCode.NEEDS_UPGRADE;
        };
        return new NodeException(code, reject.reason());
    }

    // --- receipts

    public static Quorum quorum(Wait wait) {
        return switch (wait.quorum()) {
            case LOCAL -> Quorum.ONE;
            case COUNT -> Quorum.of(wait.members());
            case MAJORITY -> Quorum.MAJORITY;
            case ALL -> Quorum.ALL;
        };
    }

    /// Returns nothing if the node does not know which members have stored the record.
    public static Optional<Receipts> receipts(Message.StatusAnswer answer, int activeMembers) {
        return answer.isKnown()
                ? Optional.of(new Contents.OfReceipts(answer.stored(), activeMembers, answer.missing()).result())
                : Optional.empty();
    }

    // --- state of the node

    public static List<Member> members(NodeState state) {
        return state.status().members().stream().map(ApiMapper::member).toList();
    }

    static Member member(Status.MemberStatus status) {
        return ClusterResults.member(
                status.member().name(),
                status.member().isActive() ? "active" : "joining",
                status.reachability().name().toLowerCase(Locale.ROOT),
                status.member().isEphemeral(),
                Instant.ofEpochMilli(status.member().joinedMillis()),
                status.member().addresses(),
                status.member().release());
    }

    public static dev.rumor.client.Status status(NodeState state, List<String> awaitedSeeds) {
        Settings settings = state.settings();
        Status status = state.status();
        return ClusterResults.status(
                settings.name(),
                settings.cluster(),
                state.isReady() ? status.origin().toString() : "",
                state.records(),
                status.bytes(),
                status.logs().stream().map(ApiMapper::log).toList(),
                status.members().size(),
                (int) status.members().stream()
                        .filter(each -> each.reachability() == Status.Reachability.CONNECTED)
                        .count(),
                ClusterResults.limits(
                        settings.maxPayload(),
                        settings.retention().bytes(),
                        settings.retention().maxBytes()),
                settings.software(),
                settings.isEphemeral(),
                state.health().orElseThrow(),
                state.faults(),
                awaitedSeeds);
    }

    static Health health(Status status, KeyHealth keys, String name) {
        Map<String, Duration> absentFor = new TreeMap<>();
        for (Status.MemberStatus each : status.members()) {
            if (each.reachability() == Status.Reachability.ABSENT) {
                absentFor.merge(
                        each.member().name(),
                        Duration.ofMillis(each.absentNanos() / 1_000_000),
                        BinaryOperator.minBy(Duration::compareTo));
            }
        }
        Map<String, Duration> clockOffsets = new TreeMap<>();
        keys.contact().clockOffsets().forEach((member, millis) -> clockOffsets.put(member, Duration.ofMillis(millis)));
        return ClusterResults.health(
                keys.contact().isSynchronised(), keys.outOfContact(), clockOffsets, absentFor, keys.usage(name));
    }

    public static Versions versions(NodeState state) {
        return ClusterResults.versions(
                state.settings().software(),
                state.status().clusterVersion().toString(),
                state.status().heldBackBy());
    }

    private static dev.rumor.client.Status.Log log(Status.LogStatus log) {
        return ClusterResults.log(
                log.origin().toString(), log.begin().number(), log.stored().number(), log.committed());
    }

    private ApiMapper() {}
}
