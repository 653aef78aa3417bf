package dev.rumor.client.json;

import dev.rumor.client.Author;
import dev.rumor.client.DeployResult;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutAction;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import dev.rumor.client.text.Utf8;
import dev.rumor.client.wire.Labels;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The JSON of rollouts, for the commands and the HTTP interface. Stages count from 1, as in messages.
@NullMarked
public final class RolloutJson {

    private RolloutJson() {}

    /// Contains neither values nor hosts.
    public static JsonObject summary(RolloutReport report, HiddenValues hidden) {
        List<JsonObject> coverage = new TreeMap<>(report.coverage())
                .entrySet().stream()
                        .map(each -> new JsonObject()
                                .put("key", each.getKey())
                                .put("state", each.getValue().label()))
                        .toList();
        JsonObject json = plan(report, hidden)
                .put("succeeded", report.hasSucceeded())
                .put("undone", report.isUndone())
                .put("coverage", coverage)
                .put("untested_keys", report.untestedKeys())
                .put("services", report.services())
                .put("waiting_for", report.waitingFor())
                .put("awaits_approval", report.awaitsApproval())
                .put("remaining_ms", report.remaining().toMillis())
                .put(
                        "actions",
                        report.actions().stream().map(RolloutJson::action).toList())
                .put("deployment", report.deployment().isPresent());
        report.deployment()
                .ifPresent(deployment -> json.put("deadline", Timestamps.format(deployment.deadline()))
                        .put("allow_untested", deployment.allowsUntested())
                        .put("approve_after", deployment.approvals()));
        return json;
    }

    private static JsonObject plan(RolloutReport report, HiddenValues hidden) {
        JsonObject json = new JsonObject()
                .put("id", report.id())
                .put("state", report.state().label())
                .put("reason", hidden.reason(report.reason(), report.reasonWithoutOutput()))
                .put("author", report.author())
                .put("author_verified", report.isAuthorVerified())
                .put("message", report.message())
                .put("advancing_member", report.advancingMember())
                .put("started", Timestamps.format(report.started()));
        report.ended().ifPresent(time -> json.put("ended", Timestamps.format(time)));
        List<JsonObject> stages = IntStream.range(0, report.stages().size())
                .mapToObj(index -> stage(report.stages().get(index), report.hostsOf(index)))
                .toList();
        return json.put("keys", report.keys())
                .put("hidden_keys", report.hiddenKeys())
                .put("soak_ms", report.soak().toMillis())
                .put("tolerate", report.tolerated())
                .put("has_gates", report.hasGates())
                .put("stage", report.stage() + 1)
                .put("stages", stages);
    }

    public static JsonObject status(RolloutReport report, HiddenValues hidden) {
        return summary(report, hidden)
                .put(
                        "hosts",
                        report.hosts().stream().map(host -> host(host, hidden)).toList());
    }

    public static JsonObject withValues(RolloutReport report, HiddenValues hidden) {
        return status(report, hidden)
                .put(
                        "changes",
                        report.changes().stream()
                                .map(change -> hidden.filter(change(change)))
                                .toList());
    }

    /// Has no `rollout` if no value differs.
    public static JsonObject result(DeployResult result, HiddenValues hidden) {
        JsonObject json = new JsonObject()
                .put("dry_run", result.isDryRun())
                .put("changed", result.changes().size())
                .put("unchanged", result.unchanged())
                .put(
                        "previous",
                        result.previous().stream()
                                .map(JsonFormat::value)
                                .map(hidden::filter)
                                .toList());
        json.put("warnings", result.warnings());
        result.rollout().ifPresent(report -> json.put("rollout", withValues(report, hidden)));
        return json;
    }

    /// A staged value names its rollout.
    public static JsonObject value(KeyValue value) {
        KeyAttributes attributes = value.attributes();
        JsonObject json = JsonFormat.value(value);
        return attributes.isStaged() ? json.put("staged", true).put("rollout", attributes.rollout()) : json;
    }

    private static JsonObject action(RolloutAction action) {
        JsonObject json = new JsonObject().put("action", action.kind().label());
        action.author().ifPresent(author -> json.put("author", author.name()));
        return json.put("verified", action.author().filter(Author::isVerified).isPresent())
                .put("time", Timestamps.format(action.time()));
    }

    private static JsonObject stage(RolloutStage stage, List<RolloutReport.Host> hosts) {
        JsonObject json = new JsonObject().put("selector", stage.toString()).put("members", hosts.size());
        for (RolloutReport.HostState state : RolloutReport.HostState.values()) {
            long count = hosts.stream().filter(host -> host.state() == state).count();
            json.put(state.label(), count);
        }
        return json;
    }

    private static JsonObject host(RolloutReport.Host host, HiddenValues hidden) {
        boolean hasStoppedJob = host.role() == RolloutReport.Role.STOPPED;
        return new JsonObject()
                .put("name", host.name())
                .put("stage", host.stage() + 1)
                .put("state", host.state().label())
                .put("reason", hidden.reason(host.reason(), host.reasonWithoutOutput()))
                .put("role", Labels.label(hasStoppedJob ? RolloutReport.Role.ABSENT : host.role()))
                .put("has_stopped_job", hasStoppedJob);
    }

    private static JsonObject change(KeyChange change) {
        JsonObject json = new JsonObject().put("key", change.key());
        if (change.value() == null) {
            return json.put("deleted", true);
        }
        return Utf8.decode(change.value())
                .map(text -> json.put("value", text))
                .orElseGet(() -> json.put("value_base64", Base64.getEncoder().encodeToString(change.value())));
    }
}
