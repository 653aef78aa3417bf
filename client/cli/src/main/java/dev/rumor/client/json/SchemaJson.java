package dev.rumor.client.json;

import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
import org.jspecify.annotations.NullMarked;

/// The JSON of the rules for values, for the commands and for HTTP.
@NullMarked
public final class SchemaJson {
    private SchemaJson() {}

    /// The schema is a string, so that it keeps the text of its author.
    public static JsonObject rule(SchemaRule rule) {
        JsonObject json = new JsonObject().put("pattern", rule.pattern()).put("format", rule.format());
        return rule.jsonSchema().isEmpty() ? json : json.put("json_schema", rule.jsonSchema());
    }

    /// @param waited whether the request waited for other members
    public static JsonObject report(SchemaReport report, boolean waited, HiddenValues hidden) {
        return JsonFormat.acknowledgement(report.acknowledgement(), 0, waited)
                .put("checked", report.checked())
                .put("unchecked", report.unchecked())
                .put("invalid", report.invalid())
                .put(
                        "violations",
                        report.violations().stream()
                                .map(each -> violation(each, hidden))
                                .toList());
    }

    private static JsonObject violation(SchemaReport.Violation violation, HiddenValues hidden) {
        return new JsonObject()
                .put("key", violation.key())
                .put("problem", hidden.problem(violation.key(), violation.problem()));
    }
}
