package dev.rumor.client.json;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Handling;
import dev.rumor.client.JobStatus;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The JSON of consumers and of their results, for commands and HTTP.
@NullMarked
public final class ConsumerJson {

    private ConsumerJson() {}

    public static JsonObject handling(Handling handling) {
        return withResults(new JsonObject().put("id", handling.id().toString()), handling.consumers());
    }

    public static JsonObject results(List<ConsumerResult> results) {
        return withResults(new JsonObject(), results);
    }

    private static JsonObject withResults(JsonObject json, List<ConsumerResult> results) {
        return json.put("handled", Handling.areHandled(results))
                .put("hosts", Handling.hosts(results))
                .put("handled_hosts", Handling.handledHosts(results))
                .put("processes", Handling.handledProcesses(results))
                .put("consumers", results.stream().map(ConsumerJson::result).toList());
    }

    private static JsonObject result(ConsumerResult result) {
        JsonObject json = new JsonObject()
                .put("host", result.host())
                .put("name", result.name())
                .put("state", result.state().label())
                .put("description", result.description())
                .put("processes", result.processes());
        if (result.hasEnded()) {
            json.put("ended", true);
        }
        if (result.isCutShort()) {
            json.put("cut_short", true);
        }
        result.reply().ifPresent(reply -> json.put("reply", reply));
        return json;
    }

    public static JsonObject consumers(List<ConsumerStatus> consumers) {
        return new JsonObject()
                .put("consumers", consumers.stream().map(ConsumerJson::status).toList());
    }

    private static JsonObject status(ConsumerStatus status) {
        JsonObject json = new JsonObject()
                .put("host", status.host())
                .put("name", status.name())
                .put("client", status.client())
                .put("topics", status.topics())
                .put("state", status.state().label())
                .put("description", status.description())
                .put("needs_attention", status.needsAttention())
                .put("temporary", status.isTemporary());
        if (status.processes() > 0) {
            json.put("processes", status.processes()).put("processes_in_state", status.processesInState());
        }
        status.lag().ifPresent(lag -> json.put("lag", lag));
        status.expiry().ifPresent(expiry -> json.put("expiry_ms", expiry.toMillis()));
        status.lastFailure()
                .ifPresent(failure -> json.put(
                        "last_failure",
                        new JsonObject()
                                .put("id", failure.id().toString())
                                .put("reason", failure.reason())
                                .put("time", Timestamps.format(failure.time()))));
        return json;
    }

    /// Adds the key `jobs`.
    public static JsonObject withJobs(JsonObject json, List<JobStatus> jobs) {
        return json.put("jobs", jobs.stream().map(ConsumerJson::job).toList());
    }

    private static JsonObject job(JobStatus job) {
        JsonObject json = new JsonObject()
                .put("host", job.host())
                .put("name", job.name())
                .put("directory", job.directory())
                .put("state", job.state().label())
                .put("description", job.description())
                .put("needs_attention", job.needsAttention());
        job.installed()
                .ifPresent(change -> json.put(
                        "installed",
                        new JsonObject()
                                .put("id", change.id().toString())
                                .put("time", Timestamps.format(change.time()))
                                .put("message", change.message())
                                .put("staged", change.isStaged())));
        return json;
    }

    /// @param hosts the members that have removed a consumer
    public static JsonObject removed(List<String> hosts) {
        return new JsonObject().put("removed_on", hosts);
    }

    /// @param hosts the members that have had failures of a consumer
    public static JsonObject dismissed(List<String> hosts) {
        return new JsonObject().put("dismissed_on", hosts);
    }
}
