package dev.rumor.client;

import dev.rumor.client.wire.Labels;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/// The result that a [RecordConsumer] reports for a record.
///
/// @param text with [Kind#HANDLED], the reply, which may be empty. Otherwise the reason, of which 200 characters are
///     kept
@NullMarked
public record Outcome(Kind kind, String text) {

    /// The maximum size of a reply in UTF-8.
    public static final int MAX_REPLY_BYTES = 1_024;

    public static final int MAX_REASON_CHARACTERS = 200;

    public static final Outcome HANDLED = new Outcome(Kind.HANDLED, "");

    public enum Kind implements Labelled {
        HANDLED,
        /// The consumer has given up, and continues with the next record.
        FAILED,
        /// The consumer has decided not to act.
        SKIPPED,
        /// An attempt has failed. The record remains unacknowledged.
        RETRYING;

        /// @throws IllegalArgumentException with a sentence for the user
        public static Kind parse(String label) {
            return Labels.find(values(), label)
                    .orElseThrow(() ->
                            new IllegalArgumentException("the outcome must be handled, failed, skipped or retrying"));
        }
    }

    /// @throws IllegalArgumentException with a sentence for the user if a reply is too long
    public Outcome {
        Arguments.required(text, "text");
        if (Arguments.required(kind, "kind") == Kind.HANDLED) {
            int bytes = text.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > MAX_REPLY_BYTES) {
                throw new IllegalArgumentException(
                        "the reply has " + bytes + " bytes, and the limit is " + MAX_REPLY_BYTES);
            }
        } else if (text.length() > MAX_REASON_CHARACTERS) {
            int end = MAX_REASON_CHARACTERS - 1;
            text = text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + "…";
        }
    }

    /// The record is handled. A sender that may read its topic sees this text.
    public static Outcome reply(String text) {
        return new Outcome(Kind.HANDLED, text);
    }

    public static Outcome failed(String reason) {
        return new Outcome(Kind.FAILED, reason);
    }

    public static Outcome skipped(String reason) {
        return new Outcome(Kind.SKIPPED, reason);
    }

    public static Outcome retrying(String reason) {
        return new Outcome(Kind.RETRYING, reason);
    }
}
