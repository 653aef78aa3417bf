package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.HttpError;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Parses an acknowledgement: ids in the body, and their common outcome in the parameters.
@NullMarked
final class AckRequest {

    static final int MAX_IDS = 1_000;

    /// The longest id has 84 characters.
    static final int MAX_BODY_BYTES = 128 << 10;

    private AckRequest() {}

    static List<ConsumerAck> parse(ApiRequest request) {
        Outcome outcome = outcome(request);
        String body = new String(request.body(), UTF_8).strip();
        String[] ids = body.split("\\s+");
        if (body.isEmpty()) {
            return List.of(); // a sign of life
        } else if (ids.length > MAX_IDS) {
            throw new HttpError(
                    ErrorCode.TOO_LARGE, "the body has " + ids.length + " ids, and the limit is " + MAX_IDS);
        } else if (ids.length > 1 && outcome.kind() == Outcome.Kind.RETRYING) {
            throw HttpError.invalid("outcome=retrying applies to one id, not to " + ids.length);
        }
        return HttpError.parse(() -> Stream.of(ids)
                .map(id -> ConsumerAck.of(RecordId.parse(id), outcome))
                .toList());
    }

    static Outcome outcome(ApiRequest request) {
        Outcome.Kind kind = HttpError.parse(
                () -> request.parameter("outcome").map(Outcome.Kind::parse).orElse(Outcome.Kind.HANDLED));
        boolean isHandled = kind == Outcome.Kind.HANDLED;
        if (request.parameter(isHandled ? "reason" : "reply").isPresent()) {
            throw HttpError.invalid(
                    isHandled
                            ? "the parameter 'reason' needs 'outcome' with failed, skipped or retrying"
                            : "the parameter 'reply' needs the outcome handled; use 'reason'");
        }
        try {
            return new Outcome(
                    kind, request.parameter(isHandled ? "reply" : "reason").orElse(""));
        } catch (IllegalArgumentException tooLong) {
            throw new HttpError(ErrorCode.TOO_LARGE, String.valueOf(tooLong.getMessage()));
        }
    }
}
