package dev.rumor.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.RumorClient;
import dev.rumor.client.json.JsonStreams;
import dev.rumor.client.text.Quantity;
import dev.rumor.consul.syntax.JsonFields;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/// Reads the bodies of `POST /v1/rollouts` and `POST /v1/deployments`.
@NullMarked
final class RolloutPlanJson {

    /// A small JSON value needs far more memory than text, so the size of the body is no sufficient limit.
    private static final JsonFactory JSON = JsonStreams.builder()
            .streamReadConstraints(JsonStreams.LIMITS
                    .rebuild()
                    .maxTokenCount(16L * RumorClient.MAX_RECORDS)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private RolloutPlanJson() {}

    /// @throws IllegalArgumentException with a sentence for the user
    static RolloutPlan rollout(byte[] body) {
        JsonFields json = JsonFields.parse(JSON, body);
        RolloutPlan plan = commonFields(json, false);
        json.refuseOthers("the fields are changes, stages, soak, tolerate, services and message");
        return plan;
    }

    /// @throws IllegalArgumentException with a sentence for the user
    static DeployPlan deployment(byte[] body) {
        JsonFields json = JsonFields.parse(JSON, body);
        DeployPlan plan = DeployPlan.of(commonFields(json, true))
                .deadline(json.has("deadline") ? Quantity.parseTimeout(json.text("deadline")) : Duration.ZERO)
                .allowUntested(json.flag("allow_untested"))
                .approveAfter(json.integers("approve_after"))
                .skipSyntaxCheck(json.texts("skip_syntax_check"));
        json.refuseOthers(
                "the fields are changes, stages, soak, tolerate, services, message, prune, deadline,"
                        + " skip_syntax_check, allow_untested and approve_after",
                "prune");
        return json.has("prune") ? plan.prune(prune(json.object("prune"))) : plan;
    }

    private static DeployPlan.Prune prune(JsonFields json) {
        DeployPlan.Prune prune =
                new DeployPlan.Prune(unicode(json, "prefix"), json.flag("force"), Set.copyOf(json.texts("keep")));
        json.refuseOthers("the fields of 'prune' are prefix, force and keep");
        return prune;
    }

    private static RolloutPlan commonFields(JsonFields json, boolean allowsFlags) {
        return new RolloutPlan(
                json.objects("changes").stream()
                        .map(each -> change(each, allowsFlags))
                        .toList(),
                RolloutStage.parseList(json.has("stages") ? json.text("stages") : RolloutPlan.DEFAULT_STAGES),
                json.has("soak") ? Quantity.parseTimeout(json.text("soak")) : RolloutPlan.DEFAULT_SOAK,
                json.integer("tolerate"),
                unicode(json, "message"),
                json.texts("services"));
    }

    private static KeyChange change(JsonFields json, boolean allowsFlags) {
        long flags = allowsFlags && json.has("flags") ? json.unsigned("flags") : 0;
        String key = unicode(json, "key");
        byte[] text = unicode(json, "value").getBytes(UTF_8);
        byte[] binary = json.bytes("value_base64");
        boolean isDeleted = json.flag("deleted");
        boolean ifAbsent = json.flag("if_absent");
        String expected = json.text("if_match");
        json.refuseOthers("the fields of a change are key, value, value_base64, deleted, if_match and if_absent,"
                + " and in a deployment also flags");
        if (Collections.frequency(List.of(json.has("value"), json.has("value_base64"), isDeleted), true) != 1) {
            throw new IllegalArgumentException("a change needs exactly one of 'value', 'value_base64' and 'deleted'");
        }
        KeyChange change = isDeleted
                ? KeyChange.delete(key)
                : KeyChange.set(key, json.has("value") ? text : binary).flags(flags);
        if (!json.has("if_match")) {
            return ifAbsent ? change.ifAbsent() : change;
        } else if (ifAbsent) {
            throw new IllegalArgumentException("'if_match' and 'if_absent' cannot be combined");
        }
        return change.ifMatch(RecordId.parse(expected));
    }

    private static String unicode(JsonFields json, String name) {
        String text = json.text(name);
        if (!UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("the field '" + name + "' is not valid Unicode");
        }
        return text;
    }
}
