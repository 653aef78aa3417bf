package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.text.ShortList;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.entry.Change;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RecordCodec;
import java.util.List;
import java.util.Optional;

/// Checks the arguments of requests. A problem is a [NodeException].
final class Checks {

    interface Parser<T> {
        T parse() throws MalformedException;
    }

    private static final int MAX_NAMED_MEMBERS = 10;

    private Checks() {}

    /// @param denial the result of a check of [dev.rumor.client.security.Rights]
    /// @param index see [NodeException#index]
    static void allow(Optional<String> denial, int index) {
        if (denial.isPresent()) {
            throw new NodeException(ErrorCode.DENIED, denial.get(), index);
        }
    }

    static void allow(Optional<String> denial) {
        allow(denial, 0);
    }

    static void key(String key, int index) {
        String problem = Change.findProblem(key);
        if (!problem.isEmpty()) {
            throw new NodeException(ErrorCode.INVALID, problem, index);
        }
    }

    /// Says before a write whether its record can have this version. A lone node raises its version with the record.
    static Optional<NodeException> findVersionProblem(Status status, ClusterVersion needed, String feature) {
        if (!status.clusterVersion().isBefore(needed)) {
            return Optional.empty();
        }
        List<String> older = status.membersBefore(needed);
        String problem = feature + " needs the cluster version " + needed + ", but it is " + status.clusterVersion();
        if (older.isEmpty()) {
            return status.members().size() < 2
                    ? Optional.empty()
                    : Optional.of(new NodeException(ErrorCode.NOT_READY, problem + " and about to rise; try again"));
        }
        return Optional.of(new NodeException(
                ErrorCode.NEEDS_UPGRADE,
                problem + ": upgrade " + ShortList.first(MAX_NAMED_MEMBERS, older)
                        + " and remove --max-cluster-version there, or evict members that will not return"));
    }

    static void payload(int bytes, int limit, int index) {
        if (bytes > limit) {
            throw new NodeException(
                    ErrorCode.TOO_LARGE,
                    "the payload has " + bytes + " bytes, and the limit is " + limit + " (--max-payload)",
                    index);
        }
    }

    static byte[] encode(String topic, byte[] payload, int maxPayload) {
        payload(payload.length, maxPayload, 0);
        return parse(() -> RecordCodec.encode(topic, payload));
    }

    static <T> T parse(Parser<T> parser) {
        try {
            return parser.parse();
        } catch (MalformedException | IllegalArgumentException invalid) {
            throw new NodeException(ErrorCode.INVALID, String.valueOf(invalid.getMessage()));
        }
    }
}
