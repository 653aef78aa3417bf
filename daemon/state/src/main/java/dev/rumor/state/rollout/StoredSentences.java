package dev.rumor.state.rollout;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.rollout.JobRestarts.Progress;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Recovers the facts that releases up to 0.7 have stored only in the reason of a [RolloutNote] or a [RolloutEnd].
/// Only the decoders of these two use it. The texts are those of the old entries, and never change.
@NullMarked
final class StoredSentences {

    private static final String END_OF_GATE = "' failed";
    private static final String MISSED_READ = "the deadline has passed while waiting for a read";
    private static final String PROMOTED = "promoted";
    private static final String PROMOTED_BY = "promoted by ";
    private static final String UNVERIFIED = " (unverified)";

    private StoredSentences() {}

    /// The first match counts, so neither the name of a gate nor its output can move output into the summary.
    static Reason reason(String text) {
        int end = text.indexOf(END_OF_GATE + ": ");
        return end < 0 ? Reason.of(text) : Reason.split(text, end + END_OF_GATE.length());
    }

    static Progress progress(String text) {
        return Stream.of(Progress.values())
                .filter(each -> each.text.equals(text))
                .findAny()
                .orElse(Progress.NONE);
    }

    static Explanation explanation(String text) {
        return new Explanation(reason(text), promotion(text), text.startsWith(MISSED_READ));
    }

    private static Optional<ClientAction> promotion(String text) {
        if (text.equals(PROMOTED)) {
            return Optional.of(new ClientAction(ClientAction.Kind.PROMOTE, Optional.empty()));
        } else if (!text.startsWith(PROMOTED_BY)) {
            return Optional.empty();
        }
        boolean isVerified = !text.endsWith(UNVERIFIED);
        int end = isVerified ? text.length() : Math.max(PROMOTED_BY.length(), text.length() - UNVERIFIED.length());
        Attributes.Author author = new Attributes.Author(text.substring(PROMOTED_BY.length(), end), isVerified);
        return Optional.of(new ClientAction(ClientAction.Kind.PROMOTE, Optional.of(author)));
    }
}
