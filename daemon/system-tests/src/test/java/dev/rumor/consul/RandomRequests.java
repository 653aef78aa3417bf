package dev.rumor.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.text.JsonObject;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A seeded sequence of requests that both Consul and Rumor support. It uses few names, so that requests collide.
final class RandomRequests {

    /// Stands for the `ModifyIndex` of the key `a`, which differs between the servers.
    static final String CURRENT_INDEX = "424242";

    /// @param path follows `/v1/`
    record Request(String method, String path, String body) {}

    private final Random random;
    private final Map<String, List<String>> tagsById = new HashMap<>();

    RandomRequests(long seed) {
        random = new Random(seed);
    }

    Request next() {
        return switch (random.nextInt(16)) {
            case 0, 1 -> keyWrite();
            case 2, 3 ->
                get("kv/" + pick(key(), key(), "")
                        + pick("", "?raw", "?recurse", "?keys", "?keys&separator=/", "?recurse&raw", "?consistent"));
            case 4 -> put("txn", JsonObject.array(several(1, this::operation)));
            case 5, 6 -> registration();
            case 7, 8 -> agentWrite();
            case 9 -> random.nextBoolean() ? event() : mistake();
            default -> get(catalogRead());
        };
    }

    private Request keyWrite() {
        return switch (random.nextInt(6)) {
            case 0 -> new Request("DELETE", "kv/" + key() + pick("", "?recurse", "?cas=0", "?cas=1"), "");
            case 1 -> new Request(pick("PUT", "DELETE"), "kv/a?cas=" + CURRENT_INDEX, "");
            default -> put("kv/" + key() + pick("", "?flags=7", "?flags=18446744073709551615", "?cas=0"), value());
        };
    }

    private JsonObject operation() {
        String verb = random.nextBoolean()
                ? pick("set", "set", "get", "get-tree", "delete")
                : pick("set", "delete-tree", "cas", "delete-cas", "check-index", "check-not-exists");
        JsonObject fields = new JsonObject().put("Verb", verb).put("Key", pick("a", "a/b", "ab", "b"));
        fields.put("Value", Base64.getEncoder().encodeToString(value().getBytes(UTF_8)));
        fields.put("Flags", random.nextInt(2)).put("Index", random.nextInt(2));
        return new JsonObject().put("KV", fields);
    }

    private Request registration() {
        String id = id();
        boolean replacesChecks = random.nextInt(3) == 0;
        // Consul keeps outdated tags in the checks that a registration does not replace.
        if (replacesChecks || !tagsById.containsKey(id)) {
            tagsById.put(id, several(0, this::tag));
        }
        JsonObject service = new JsonObject()
                .put(pick("Name", "name"), id.replaceAll("\\d", ""))
                .put("ID", id)
                .put("Tags", tagsById.get(id))
                .put("Port", random.nextInt(3) * 80)
                .put("Address", pick("", "127.0.0.2", "::1", "localhost"))
                .put("Meta", orNull(new JsonObject().put(pick("env", "a-b"), tag())))
                .put("Weights", orNull(new JsonObject().put("Passing", 5).put("Warning", random.nextInt(2))))
                .put("Check", orNull(check()))
                .put("Checks", orNull(several(0, this::check)));
        return put("agent/service/register" + (replacesChecks ? "?replace-existing-checks" : ""), service.toString());
    }

    private JsonObject check() {
        return new JsonObject().put("TTL", "1h").put("Notes", value()).put("Status", pick("", "passing"));
    }

    /// Each status has one output, because both servers delay a change of only the output.
    private Request agentWrite() {
        String maintenance = "?enable=" + pick("true", "1&reason=a+b", "false", "false", "false", "0");
        String owner = pick("", id(), id());
        JsonObject check = check().put("Name", "extra" + owner).put("ServiceID", owner);
        return switch (random.nextInt(9)) {
            case 0 -> put("agent/service/deregister/" + id(), "");
            case 1 -> put("agent/service/maintenance/" + id() + maintenance, "");
            case 2 -> put("agent/maintenance" + maintenance, "");
            case 3 -> put("agent/check/register", check.toString());
            case 4 -> put("agent/check/deregister/" + checkId(), "");
            case 5 -> put("agent/check/update/" + checkId(), "{\"Status\":\"warning\",\"output\":\"is slow\"}");
            case 6 -> put("agent/check/warn/" + checkId() + "?note=is+slow", "");
            default -> put("agent/check/" + pick("pass/", "pass/", "fail/") + checkId(), "");
        };
    }

    private String catalogRead() {
        String name = pick("web", "web", "WEB", "db", "none");
        String node = pick("n1", "N1", "none");
        String meta = "?" + pick("", "", "stale", "dc=dc1", "near=_agent", "node-meta=zone:a", "node-meta=zone:b");
        String tags = meta + pick("", "", "&tag=" + tag(), "&tag=v1&tag=v2");
        return switch (random.nextInt(14)) {
            case 0 -> "agent/services?" + filter(() -> serviceTerm(""));
            case 1 -> "agent/checks?" + filter(() -> checkTerm(""));
            case 2 ->
                pick("agent/service/%s", "agent/health/service/id/%s?format=text")
                        .formatted(id());
            case 3 -> pick("catalog/datacenters", "catalog/services" + meta, "catalog/services");
            case 4 -> "catalog/nodes" + meta + filter(() -> textTerm(pick("Node", "Meta.zone", "Meta.none")));
            case 5 -> "catalog/service/" + name + tags + filter(() -> serviceTerm("Service"));
            case 6 -> pick("catalog/node/", "catalog/node-services/") + node + "?" + filter(() -> serviceTerm(""));
            case 7 -> "health/checks/" + name + meta + filter(() -> checkTerm(""));
            case 8 -> "health/node/" + node + "?" + filter(() -> checkTerm(""));
            case 9 -> "health/state/" + pick("any", status()) + meta + filter(() -> checkTerm(""));
            default ->
                "health/service/" + name + tags + pick("", "&passing", "&passing=1", "&passing=false")
                        + filter(() -> pick(serviceTerm("Service."), checkTerm("Checks."), textTerm("Node.Meta.zone")));
        };
    }

    private String filter(Supplier<String> term) {
        return random.nextBoolean() ? "" : "&filter=" + URLEncoder.encode(expression(term, 2), UTF_8);
    }

    private String expression(Supplier<String> term, int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 1 -> pick("not %s", "not (%s)", "( %s )").formatted(expression(term, depth - 1));
            case 2, 3 -> expression(term, depth - 1) + pick(" and ", " or ") + expression(term, depth - 1);
            default -> term.get();
        };
    }

    private String serviceTerm(String prefix) {
        return pick(
                textTerm(prefix + pick("ID", "Address", "Meta.env", "Meta[\"a-b\"]", "Kind")),
                prefix + pick("Port", "Weights.Passing") + pick("==", " != ") + pick("80", "5", "\"0\""),
                pick(tag(), "env") + pick(" in ", " not in ") + prefix + pick("Tags", "Meta"),
                prefix + pick("Tags", "Meta", "TaggedAddresses") + pick(" is empty", " is not empty"));
    }

    private String checkTerm(String prefix) {
        return pick(
                prefix + "Status" + pick(" == ", " != ") + status(),
                textTerm(prefix + pick("CheckID", "ServiceName", "Notes")),
                prefix + "ServiceTags" + pick(" contains ", " not contains ") + tag());
    }

    private String textTerm(String selector) {
        return selector
                + pick(" == ", " != ", " contains ", " not contains ", " matches ", " not matches ")
                + pick("web", "a", "v1", "\"\"", "`^.+\\d$`", "1");
    }

    private Request event() {
        String name = pick("deploy", "restart");
        return random.nextBoolean()
                ? put("event/fire/" + name + pick("", "?node=n.", "?node=other"), value())
                : get("event/list" + pick("", "?name=" + name));
    }

    private Request mistake() {
        return switch (random.nextInt(6)) {
            case 0 -> get(pick("health/service/", "health/state/", "catalog/node/", "agent/service/deregister/db"));
            case 1 -> get("health/service/web?" + pick("passing=x", "dc=x", "index=x", "wait=1", "stale&consistent"));
            case 2 -> put("agent/service/register", pick("", "{", "{}", "{\"Name\":\"x\",\"Port\":\"x\"}"));
            case 3 -> put("agent/check/" + pick("register", "update/extra"), pick("{}", "[]", "{\"Status\":\"x\"}"));
            case 4 -> get("health/service/none?filter=" + pick("X==1", "(", "Service.Tags==a", "Service.Port==a"));
            default -> put(pick("agent/maintenance", "agent/service/maintenance/?enable=1", "catalog/nodes"), "");
        };
    }

    private String key() {
        return pick("a", "a/", "a/b", "a%2Fb/c", "ab", "b", "b/%C3%A9+%20x");
    }

    private String value() {
        return pick("", "1", "a \"é\" <b>");
    }

    private String id() {
        return pick("web", "web1", "Web2", "db");
    }

    private String checkId() {
        return pick("service:" + id(), "service:" + id() + pick(":1", ":2"), "extra" + pick("", id()));
    }

    private String tag() {
        return pick("v1", "v2", "V1");
    }

    private String status() {
        return pick("passing", "warning", "critical");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private Object orNull(Object value) {
        return random.nextBoolean() ? value : null;
    }

    private <T> List<T> several(int min, Supplier<T> element) {
        return Stream.generate(element).limit(min + random.nextInt(3)).toList();
    }

    private static Request get(String path) {
        return new Request("GET", path, "");
    }

    private static Request put(String path, String body) {
        return new Request("PUT", path, body);
    }
}
