package dev.rumor.usage;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.host.Callback;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.ForgetCodec;
import dev.rumor.wire.questions.ForgetCodec.Order;
import dev.rumor.wire.questions.ForgetCodec.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Judges the answers to one request to forget a reader. It succeeds only if no concerned member still has the reads.
@NullMarked
final class ReaderRemoval {

    private final List<String> members;
    private final Map<String, Result> results = new HashMap<>();

    /// @throws NodeException if the order names an unknown member
    ReaderRemoval(Order order, MemberQueries queries) {
        members = Stream.concat(
                        Stream.of(queries.self().name()),
                        queries.members().stream().map(each -> each.member().name()))
                .filter(order::concerns)
                .distinct()
                .sorted()
                .toList();
        if (members.isEmpty()) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "no member has the name " + MalformedException.quote(order.host())
                            + "; 'rumor usage' shows the hosts");
        }
    }

    void conclude(Map<String, byte[]> answers, Callback<List<String>> done) {
        answers.forEach((name, answer) -> ForgetCodec.decodeResult(answer).ifPresent(each -> results.put(name, each)));
        if (!with(Result.DENIED).isEmpty()) {
            done.failed(failure(
                    Result.DENIED,
                    ErrorCode.DENIED,
                    "it has read a wider prefix, and you need the right 'set' for all of it"));
        } else if (!with(Result.WATCHING).isEmpty()) {
            done.failed(failure(Result.WATCHING, ErrorCode.CONDITION_FAILED, "it is watching the keys; stop it first"));
        } else if (!with(null).isEmpty()) {
            done.failed(failure(
                    null, ErrorCode.OUTCOME_UNKNOWN, "the member is absent or silent; try again later, or use --host"));
        } else {
            done.succeeded(with(Result.FORGOTTEN));
        }
    }

    /// @param result null for the members without an answer
    private List<String> with(@Nullable Result result) {
        return members.stream().filter(name -> results.get(name) == result).toList();
    }

    /// Each other code than [ErrorCode#OUTCOME_UNKNOWN] says that the request had no effect.
    private NodeException failure(@Nullable Result result, ErrorCode code, String reason) {
        List<String> forgotten = with(Result.FORGOTTEN);
        return new NodeException(
                forgotten.isEmpty() && with(null).isEmpty() ? code : ErrorCode.OUTCOME_UNKNOWN,
                (forgotten.isEmpty()
                                ? "cannot forget the client"
                                : "forgot the client on " + ReaderText.abridge(forgotten) + ", but not")
                        + " on " + ReaderText.abridge(with(result)) + ": " + reason);
    }
}
