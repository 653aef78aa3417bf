package dev.rumor.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Follows a prefix, and applies a key only if its `ModifyIndex` is above the index of the previous answer.
public final class StrictWatcher {

    private final String prefix;
    private final Map<String, String> values = new HashMap<>();
    private long index;

    public StrictWatcher(String prefix) {
        this.prefix = prefix;
    }

    public long index() {
        return index;
    }

    /// Sends one request, and checks that the watcher then has all values of the answer.
    public Map<String, String> poll(Address daemon, String wait) {
        AgentClient.Answer answer =
                new AgentClient(daemon).get("kv/" + prefix + "?recurse&wait=" + wait + "&index=" + index);
        assertThat(answer.status()).as(answer.body()).isIn(200, 404);
        long next = Long.parseLong(answer.index());
        assertThat(next).isGreaterThanOrEqualTo(index);
        Map<String, String> sent = new HashMap<>();
        for (JsonNode pair : answer.json()) {
            String key = pair.get("Key").asString().substring(prefix.length());
            sent.put(
                    key, new String(Base64.getDecoder().decode(pair.get("Value").asString()), UTF_8));
            if (pair.get("ModifyIndex").asLong() > index) {
                values.put(key, sent.get(key));
            }
        }
        if (next > index) {
            values.keySet().retainAll(sent.keySet());
        }
        assertThat(values).as("after the index %d: %s", index, answer).isEqualTo(sent);
        index = next;
        return sent;
    }

    /// A missed change ends in the timeout of a request.
    public void follow(Address daemon, Map<String, String> expected) {
        while (!values.equals(expected)) {
            poll(daemon, "10m");
        }
    }
}
