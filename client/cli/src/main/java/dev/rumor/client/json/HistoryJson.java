package dev.rumor.client.json;

import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertReport;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import org.jspecify.annotations.NullMarked;

/// The JSON of histories and reverts, for the commands and for HTTP.
@NullMarked
public final class HistoryJson {

    private HistoryJson() {}

    public static JsonObject page(HistoryPage page) {
        JsonObject json = new JsonObject().put("complete", page.isComplete());
        page.begins().ifPresent(time -> json.put("begins", Timestamps.format(time)));
        if (!page.next().isEmpty()) {
            json.put("next", page.next());
        }
        return json.put(
                "entries", page.entries().stream().map(HistoryJson::entry).toList());
    }

    public static JsonObject entry(HistoryEntry entry) {
        JsonObject json = JsonFormat.value(entry.value());
        if (entry.value().attributes().flags() != 0) {
            json.put(
                    "consul_flags",
                    Long.toUnsignedString(entry.value().attributes().flags()));
        }
        entry.author()
                .ifPresent(author -> json.put("author", author.name()).put("author_verified", author.isVerified()));
        if (!entry.message().isEmpty()) {
            json.put("message", entry.message());
        }
        if (entry.value().attributes().isLate()) {
            json.put("late", true);
        }
        if (entry.value().attributes().isRevert()) {
            json.put("revert", true);
        }
        if (entry.isLost()) {
            json.put("lost", true);
        }
        return entry.followsGap() ? json.put("follows_gap", true) : json;
    }

    /// @param waited whether the revert waited for other members
    public static JsonObject reverted(RevertReport result, boolean waited) {
        JsonObject json = result.acknowledgement()
                .map(written -> JsonFormat.acknowledgement(written, 0, waited))
                .orElseGet(JsonObject::new);
        RevertReport.Skipped skipped = result.skipped();
        if (!skipped.isEmpty()) {
            json.put(
                    "skipped",
                    new JsonObject()
                            .put("count", skipped.count())
                            .put("keys", skipped.keys())
                            .put("unnamed", skipped.hasUnnamed()));
        }
        RevertPlan plan = result.plan();
        return json.put("plan", plan.id())
                .put("atomic", plan.isAtomic())
                .put("count", plan.changes())
                .put("changes", plan.steps().stream().map(HistoryJson::step).toList());
    }

    private static JsonObject step(RevertPlan.Step step) {
        String action = step.restored().isEmpty() ? "delete" : step.current().isEmpty() ? "add" : "change";
        JsonObject json = new JsonObject().put("key", step.key()).put("action", action);
        step.current().ifPresent(id -> json.put("current", id.toString()));
        step.restored().ifPresent(id -> json.put("restored", id.toString()));
        return json;
    }
}
