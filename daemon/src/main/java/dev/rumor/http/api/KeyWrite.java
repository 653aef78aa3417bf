package dev.rumor.http.api;

import dev.rumor.api.NodeException;
import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Wait;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Writes a key if its [Preconditions] hold. The node compares only one id. If it reports another id that the
/// conditions allow, the next attempt expects that id. So the check and the write are atomic, and the client needs
/// no right to read the key.
@NullMarked
record KeyWrite(Session session, KeyChange change, WriteNote note, Wait quorum, Preconditions conditions) {

    private static final int MAX_ATTEMPTS = 250;
    private static final int PAUSE_MILLIS = 20;

    ApiResponse start() {
        conditions.checkSyntax();
        return attempt(conditions.firstExpectedId(), 1);
    }

    private ApiResponse attempt(Optional<String> expected, int number) {
        if (number > MAX_ATTEMPTS) {
            throw new HttpError(
                    ErrorCode.OVERLOADED,
                    "other clients were writing the key during all " + MAX_ATTEMPTS
                            + " attempts to check the condition");
        }
        KeyChange conditional =
                new KeyChange(change.key(), change.value(), change.ttl(), change.whileUp(), expected, change.flags());
        CompletableFuture<Session.Written> write = session.write(List.of(conditional), note, quorum);
        CompletableFuture<Boolean> conditionFailed = write.handle((written, failure) ->
                failure != null && NodeException.of(failure).code() == ErrorCode.CONDITION_FAILED);
        // The server cancels only the future that it waits for.
        conditionFailed.whenComplete((result, cancelled) -> {
            if (cancelled != null) {
                write.cancel(false);
            }
        });
        return ApiResponse.after(
                conditionFailed,
                failed -> failed
                        ? retry(NodeException.of(write.exceptionNow()), expected, number + 1)
                        : response(write.join()));
    }

    private ApiResponse retry(NodeException failure, Optional<String> expected, int number) {
        String current = failure.currentId().orElse(Preconditions.ABSENT);
        if (failure.isStaged()) {
            throw failure;
        } else if (failure.isKeyBusy() && conditions.allowsNewValue()) {
            return ApiResponse.after(
                    new CompletableFuture<Boolean>().completeOnTimeout(true, PAUSE_MILLIS, TimeUnit.MILLISECONDS),
                    paused -> attempt(expected, number));
        } else if (!failure.isKeyBusy() && conditions.allows(current)) {
            return attempt(Optional.of(current), number);
        }
        throw NodeException.conditionFailed(
                failure.getMessage() + conditions.hint(), failure.currentId().orElse(null));
    }

    private ApiResponse response(Session.Written written) {
        boolean isDelete = change.value() == null;
        Acknowledgement result = written.acknowledgement();
        return WaitResponse.of(
                written.existed() || isDelete ? 200 : 201,
                isDelete ? Map.of() : ApiResponse.tagHeader(result.first().toString()),
                JsonFormat.acknowledgement(result, 0, !quorum.isLocal()),
                result::orThrow);
    }
}
