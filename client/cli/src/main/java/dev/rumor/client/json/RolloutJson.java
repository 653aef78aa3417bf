package dev.rumor.client.json;

import dev.rumor.client.Author;
import dev.rumor.client.DeployReport;
import dev.rumor.client.DeployResult;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutAction;
import dev.rumor.client.RolloutDetails;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import dev.rumor.client.text.Utf8;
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
    public static JsonObject summary(RolloutStatus status) {
        JsonObject json = new JsonObject()
                .put("id", status.id())
                .put("state", status.state().label())
                .put("reason", status.reason())
                .put("author", status.author())
                .put("author_verified", status.isAuthorVerified())
                .put("message", status.message())
                .put("advancing_member", status.advancingMember())
                .put("started", Timestamps.format(status.started()));
        status.ended().ifPresent(time -> json.put("ended", Timestamps.format(time)));
        List<JsonObject> stages = IntStream.range(0, status.stages().size())
                .mapToObj(index -> stage(status.stages().get(index), status.hostsOf(index)))
                .toList();
        return json.put("keys", status.changes().stream().map(KeyChange::key).toList())
                .put("hidden_keys", status.hiddenKeys())
                .put("soak_ms", status.soak().toMillis())
                .put("tolerate", status.tolerated())
                .put("has_gates", status.hasGates())
                .put("stage", status.stage() + 1)
                .put("stages", stages);
    }

    public static JsonObject status(RolloutStatus status) {
        List<JsonObject> hosts = status.hosts().stream().map(RolloutJson::host).toList();
        return summary(status).put("hosts", hosts);
    }

    public static JsonObject withValues(RolloutStatus status) {
        return status(status)
                .put(
                        "changes",
                        status.changes().stream().map(RolloutJson::change).toList());
    }

    /// Contains neither values nor hosts.
    public static JsonObject summary(RolloutDetails details) {
        RolloutReport report = details.report();
        List<JsonObject> coverage = new TreeMap<>(report.coverage())
                .entrySet().stream()
                        .map(each -> new JsonObject()
                                .put("key", each.getKey())
                                .put("state", each.getValue().label()))
                        .toList();
        JsonObject json = summary(report.status())
                .put("succeeded", report.hasSucceeded())
                .put("undone", details.isUndone())
                .put("coverage", coverage)
                .put("untested_keys", report.untestedKeys())
                .put("services", report.services())
                .put("waiting_for", report.waitingFor())
                .put("awaits_approval", report.awaitsApproval())
                .put("remaining_ms", report.remaining().toMillis())
                .put(
                        "actions",
                        details.actions().stream().map(RolloutJson::action).toList())
                .put("deployment", report.deployment().isPresent());
        report.deployment()
                .ifPresent(deployment -> json.put("deadline", Timestamps.format(deployment.deadline()))
                        .put("allow_untested", deployment.allowsUntested())
                        .put("approve_after", deployment.approvals()));
        return json;
    }

    public static JsonObject status(RolloutDetails details) {
        RolloutReport report = details.report();
        List<JsonObject> hosts = report.status().hosts().stream()
                .map(each -> host(each).put("role", report.roleOf(each).label()))
                .toList();
        return summary(details).put("hosts", hosts);
    }

    public static JsonObject withValues(RolloutDetails details) {
        RolloutReport report = details.report();
        List<JsonObject> changes =
                report.status().changes().stream().map(RolloutJson::change).toList();
        return status(details).put("changes", changes);
    }

    /// Has no `rollout` if no value differs.
    public static JsonObject result(DeployReport deployed) {
        DeployResult result = deployed.result();
        JsonObject json = new JsonObject()
                .put("dry_run", result.isDryRun())
                .put("changed", result.changes().size())
                .put("unchanged", result.unchanged())
                .put(
                        "previous",
                        result.previous().stream().map(JsonFormat::value).toList());
        json.put("warnings", deployed.warnings());
        result.rollout().ifPresent(report -> json.put("rollout", withValues(RolloutDetails.of(report))));
        return json;
    }

    /// A staged value names its rollout.
    public static JsonObject value(KeyValue value, KeyAttributes attributes) {
        JsonObject json = JsonFormat.value(value);
        return attributes.isStaged() ? json.put("staged", true).put("rollout", attributes.rollout()) : json;
    }

    private static JsonObject action(RolloutAction action) {
        JsonObject json = new JsonObject().put("action", action.kind().label());
        action.author().ifPresent(author -> json.put("author", author.name()));
        return json.put("verified", action.author().filter(Author::isVerified).isPresent())
                .put("time", Timestamps.format(action.time()));
    }

    private static JsonObject stage(RolloutStage stage, List<RolloutStatus.Host> hosts) {
        JsonObject json = new JsonObject().put("selector", stage.toString()).put("members", hosts.size());
        for (RolloutStatus.HostState state : RolloutStatus.HostState.values()) {
            long count = hosts.stream().filter(host -> host.state() == state).count();
            json.put(state.label(), count);
        }
        return json;
    }

    private static JsonObject host(RolloutStatus.Host host) {
        return new JsonObject()
                .put("name", host.name())
                .put("stage", host.stage() + 1)
                .put("state", host.state().label())
                .put("reason", host.reason());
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
