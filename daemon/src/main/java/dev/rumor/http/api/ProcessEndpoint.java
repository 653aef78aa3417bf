package dev.rumor.http.api;

import dev.rumor.api.NodeException;
import dev.rumor.api.Renewal;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import dev.rumor.http.StreamedBody;
import dev.rumor.net.Loops;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/// Renews and ends the leases of the processes that run consumers, or watches with a name.
///
/// Used on the HTTP event loop only.
@NullMarked
final class ProcessEndpoint {

    /// The newest stream of a process.
    ///
    /// @param subject its consumer or watch, as in `the watch 'shop'`
    record OpenStream(String client, String subject, ProcessQuery query, ProcessStream body) {

        boolean isLeased() {
            return query.timeMillis().isPresent();
        }
    }

    private final Sessions sessions;
    private final Executor loop;
    private final boolean isReadOnly;
    private final Map<Long, OpenStream> open = new HashMap<>();

    ProcessEndpoint(Sessions sessions, Executor loop, boolean isReadOnly) {
        this.sessions = sessions;
        this.loop = loop;
        this.isReadOnly = isReadOnly;
    }

    List<Route> routes() {
        return List.of(Route.write("DELETE", "/v1/processes/*", 0, this::end));
    }

    private ApiResponse end(ApiRequest request) {
        HttpError.requireWritable(isReadOnly, "to end processes");
        long process = ProcessQuery.requireId(request.pathParameters().getFirst(), "the id of a process");
        return ApiResponse.after(
                sessions.of(request).consumers().endProcess(process), _ -> ApiResponse.json(new JsonObject()));
    }

    /// A process whose token has expired runs on with old data, so the node must go on counting it.
    List<Route> reportingRefusals(List<Route> routes) {
        return routes.stream().map(each -> each.whenRefused(this::refused)).toList();
    }

    private void refused(Map<String, List<String>> parameters) {
        for (String text : parameters.getOrDefault("process", List.of())) {
            ProcessQuery.parseId(text).ifPresent(sessions.node()::processRefused);
        }
    }

    /// The node grants a lease to an id, so two streams with one id could get each other's leases.
    void checkUnshared(String subject, ProcessQuery query) {
        OpenStream other = open.get(query.process().id());
        if (other != null
                && !other.subject().equals(subject)
                && (other.isLeased() || query.timeMillis().isPresent())) {
            throw HttpError.invalid("this 'process' belongs to another consumer or watch;"
                    + " with leases, each one needs the header Rumor-Process of its own response");
        }
    }

    /// Adds the answers about the lease to a new stream, and asks for its first lease.
    StreamedBody add(ApiRequest request, String subject, ProcessQuery query, StreamedBody lines) {
        long process = query.process().id();
        var body = new ProcessStream(
                lines,
                loop,
                closed -> open.computeIfPresent(process, (_, newest) -> newest.body() == closed ? null : newest));
        var stream = new OpenStream(request.client().rights().name(), subject, query, body);
        open.put(process, stream);
        query.timeMillis().ifPresent(time -> renew(request, stream, time));
        return body;
    }

    /// The stream of the process that sends this acknowledgement; empty if it has ended.
    Optional<OpenStream> find(ApiRequest request, String subject) {
        return Optional.ofNullable(open.get(ProcessQuery.acknowledgingProcess(request)))
                .filter(each -> each.subject().equals(subject)
                        && each.client().equals(request.client().rights().name()));
    }

    /// Checks the parameter `time` of an acknowledgement. Run the result after passing the body to the node.
    Runnable prepareRenewal(ApiRequest request, String subject) {
        Optional<Long> time = ProcessQuery.time(request);
        Optional<OpenStream> stream = find(request, subject);
        if (time.isEmpty() || stream.isEmpty()) {
            return () -> {};
        } else if (!stream.get().isLeased()) {
            throw HttpError.invalid("the stream of " + subject + " was opened without the parameter 'time', so it has"
                    + " no lease; pass 'time' in that request too");
        }
        return () -> renew(request, stream.get(), time.get());
    }

    private void renew(ApiRequest request, OpenStream stream, long timeMillis) {
        CompletableFuture<Renewal> answer =
                sessions.of(request).consumers().renew(stream.query().process().id(), timeMillis);
        answer.whenComplete((renewal, failure) -> {
            if (!answer.isCancelled()) {
                Renewal line = failure == null
                        ? renewal
                        : Renewal.refused(
                                String.valueOf(NodeException.of(failure).getMessage()));
                Loops.post(loop, () -> stream.body().write(line));
            }
        });
    }
}
