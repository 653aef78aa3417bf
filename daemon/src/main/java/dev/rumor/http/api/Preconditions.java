package dev.rumor.http.api;

import dev.rumor.client.RecordId;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.HttpError;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The headers `If-Match` and `If-None-Match` of a request for a key (RFC 9110, section 13.1). A component is null
/// if the request lacks its header.
@NullMarked
record Preconditions(@Nullable Tags match, @Nullable Tags noneMatch) {

    /// Stands for the id of a key that does not exist.
    static final String ABSENT = "";

    private static final String ANY = "*";

    /// An entity tag, or any other element of a list. `"*"` is no tag, because its author has meant `*`.
    private static final Pattern ELEMENT = Pattern.compile("(W/)?\"(?!\\*\")([^\"]*)\"|[^,\\s]+");

    /// @param ids the tags that can match a value, and [#ANY]
    record Tags(List<String> ids, boolean hasWeakTag, boolean isValid) {

        boolean contains(String id) {
            return !id.equals(ABSENT) && (ids.contains(ANY) || ids.contains(id));
        }
    }

    static Preconditions of(ApiRequest request) {
        return new Preconditions(
                request.listHeader(HttpHeaderNames.IF_MATCH)
                        .map(list -> parse(list, true))
                        .orElse(null),
                request.listHeader(HttpHeaderNames.IF_NONE_MATCH)
                        .map(list -> parse(list, false))
                        .orElse(null));
    }

    /// In `If-Match`, a weak tag matches no value, and an id needs no quotes.
    private static Tags parse(String list, boolean isIfMatch) {
        List<String> ids = new ArrayList<>();
        boolean hasWeakTag = false;
        boolean isValid = true;
        boolean isEmpty = true;
        Matcher element = ELEMENT.matcher(list);
        while (element.find()) {
            isEmpty = false;
            if (element.group().equals(ANY)) {
                ids.add(ANY);
            } else if (element.group(2) == null) {
                Optional<String> id = isIfMatch ? recordId(element.group()) : Optional.empty();
                id.ifPresent(ids::add);
                isValid &= id.isPresent();
            } else if (isIfMatch && element.group(1) != null) {
                hasWeakTag = true;
            } else {
                recordId(element.group(2)).ifPresent(ids::add);
            }
        }
        return new Tags(ids, hasWeakTag, isValid && !isEmpty);
    }

    private static Optional<String> recordId(String tag) {
        try {
            return Optional.of(RecordId.parse(tag).toString());
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    /// A write must not ignore a condition with a typing error.
    void checkSyntax() {
        if (match != null && !match.isValid()) {
            throw HttpError.invalid("If-Match must contain the ETag of the current value, a list of ETags, or *");
        } else if (noneMatch != null && !noneMatch.isValid()) {
            throw HttpError.invalid("If-None-Match must be * or a list of ETags in quotes");
        }
    }

    boolean passesIfMatch(String id) {
        return match == null || match.contains(id);
    }

    boolean passesIfNoneMatch(String id) {
        return noneMatch == null || !noneMatch.contains(id);
    }

    boolean allows(String id) {
        return passesIfMatch(id) && passesIfNoneMatch(id);
    }

    /// Whether the id of a future write passes both conditions.
    boolean allowsNewValue() {
        return allows(ANY);
    }

    /// The id that a write expects in its first attempt; empty without conditions. If the headers name no allowed
    /// id, the result is [#ANY]. No value has this id, so the attempt fails and reports the current one.
    Optional<String> firstExpectedId() {
        if (match == null) {
            return noneMatch == null ? Optional.empty() : Optional.of(ABSENT);
        }
        return Optional.of(match.ids().stream().filter(this::allows).findFirst().orElse(ANY));
    }

    /// An addition to the message of a failed condition. Proxies make a tag weak when they compress a response.
    String hint() {
        return match != null && match.hasWeakTag() ? "; a weak ETag (W/) never matches in If-Match" : "";
    }
}
