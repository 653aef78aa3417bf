package dev.rumor;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.RumorClient;
import dev.rumor.client.text.Quantity;
import dev.rumor.consul.JsonFields;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Reads the body of `POST /v1/rollouts`.
@NullMarked
final class RolloutPlanJson {

    /// A small JSON value needs far more memory than text, so the size of the body is no sufficient limit.
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxTokenCount(16L * RumorClient.MAX_RECORDS)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private RolloutPlanJson() {}

    /// @throws IllegalArgumentException with a sentence for the user
    static RolloutPlan parse(byte[] body) {
        JsonFields json = JsonFields.parse(JSON, body);
        RolloutPlan plan = new RolloutPlan(
                json.objects("changes").stream().map(RolloutPlanJson::change).toList(),
                RolloutStage.parseList(json.has("stages") ? json.text("stages") : RolloutPlan.DEFAULT_STAGES),
                json.has("soak") ? Quantity.parseTimeout(json.text("soak")) : RolloutPlan.DEFAULT_SOAK,
                json.integer("tolerate"),
                unicode(json, "message"));
        json.refuseOthers("the fields are changes, stages, soak, tolerate and message");
        return plan;
    }

    private static KeyChange change(JsonFields json) {
        String key = unicode(json, "key");
        byte[] text = unicode(json, "value").getBytes(UTF_8);
        byte[] binary = json.bytes("value_base64");
        boolean isDeleted = json.flag("deleted");
        boolean ifAbsent = json.flag("if_absent");
        String expected = json.text("if_match");
        json.refuseOthers("the fields of a change are key, value, value_base64, deleted, if_match and if_absent");
        if (Collections.frequency(List.of(json.has("value"), json.has("value_base64"), isDeleted), true) != 1) {
            throw new IllegalArgumentException("a change needs exactly one of 'value', 'value_base64' and 'deleted'");
        }
        KeyChange change = isDeleted ? KeyChange.delete(key) : KeyChange.set(key, json.has("value") ? text : binary);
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
