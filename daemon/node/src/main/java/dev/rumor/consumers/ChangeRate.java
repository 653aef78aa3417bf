package dev.rumor.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import java.util.HashMap;
import java.util.Map;

/// Limits how often a client creates or changes a consumer. Each change is a record, and the client needs only the
/// right `read`.
final class ChangeRate {

    static final int MAX_PER_MINUTE = 200;

    private final Map<String, Integer> counts = new HashMap<>();
    private long startMillis;

    /// @throws NodeException above the limit
    void count(String client, long nowMillis) {
        if (Math.abs(nowMillis - startMillis) >= 60_000) {
            startMillis = nowMillis;
            counts.clear();
        }
        if (counts.merge(client, 1, Integer::sum) > MAX_PER_MINUTE) {
            throw new NodeException(
                    ErrorCode.OVERLOADED,
                    "the client '" + client + "' has created or changed consumers " + MAX_PER_MINUTE
                            + " times within a minute, which is the limit");
        }
    }
}
