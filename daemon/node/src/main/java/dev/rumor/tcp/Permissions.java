package dev.rumor.tcp;

import dev.rumor.client.security.Rights;
import dev.rumor.wire.Reply;
import dev.rumor.wire.Request;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Defines the rights that each request needs.
final class Permissions {

    /// Returns the reply if the client lacks a right.
    static Optional<Reply.Failed> denial(Rights rights, Request request) {
        if (rights.isAdmin()) {
            return Optional.empty();
        }
        return switch (request) {
            case Request.Broadcast broadcast ->
                first(request, broadcast.topics(), topic -> rights.denial(Rights.Action.WRITE, topic));
            case Request.Write write -> first(request, write.changes(), rights::changeDenial);
            case Request.Read read -> failure(request, rights.readDenial(read.topic()), 0);
            case Request.Get get -> failure(request, rights.denial(Rights.Action.GET, get.key()), 0);
            case Request.Watch watch -> failure(request, rights.watchDenial(watch.prefix()), 0);
            case Request.Leave _, Request.Evict _ -> failure(request, rights.denial(Rights.Action.ADMIN, ""), 0);
            case Request.Versions _, Request.Members _, Request.Status _, Request.Receipts _, Request.Faulty _ ->
                Optional.empty();
        };
    }

    private static <T> Optional<Reply.Failed> first(
            Request request, List<T> items, Function<T, Optional<String>> check) {
        for (int k = 0; k < items.size(); k++) {
            Optional<String> denial = check.apply(items.get(k));
            if (denial.isPresent()) {
                return failure(request, denial, k);
            }
        }
        return Optional.empty();
    }

    private static Optional<Reply.Failed> failure(Request request, Optional<String> denial, int index) {
        return denial.map(text -> new Reply.Failed(request.id(), Reply.Failed.Code.INVALID, text, index));
    }

    private Permissions() {}
}
