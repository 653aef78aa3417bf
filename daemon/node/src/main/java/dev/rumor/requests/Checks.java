package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.state.entry.Change;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RecordCodec;
import java.util.Optional;

/// Checks the arguments of requests. A problem is a [NodeException].
final class Checks {

    interface Parser<T> {
        T parse() throws MalformedException;
    }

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

    /// An embedded node reports a broadcast that is too large at once, so it cannot leave this to the event loop.
    static void fitsIntoLog(RequestHandler handler, int records, long bytes) {
        NodeException excess = handler.findExcess(records, bytes, true);
        if (excess != null) {
            throw excess;
        }
    }

    static <T> T parse(Parser<T> parser) {
        try {
            return parser.parse();
        } catch (MalformedException | IllegalArgumentException invalid) {
            throw new NodeException(ErrorCode.INVALID, String.valueOf(invalid.getMessage()));
        }
    }
}
