package dev.rumor.client.json;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.text.JsonObject;
import org.jspecify.annotations.NullMarked;

/// The JSON of `rumor doctor` and of `GET /v1/doctor`.
@NullMarked
public final class DoctorJson {

    private DoctorJson() {}

    public static String format(DoctorReport report) {
        return new JsonObject()
                .put("status", report.status().label())
                .put("members", report.members())
                .put("answered", report.answered())
                .put(
                        "findings",
                        report.findings().stream().map(DoctorJson::finding).toList())
                .toString();
    }

    private static JsonObject finding(Finding finding) {
        return new JsonObject()
                .put("severity", finding.severity().label())
                .put("kind", finding.kind())
                .put("member", finding.member())
                .put("message", finding.message())
                .put("remedy", finding.remedy());
    }
}
