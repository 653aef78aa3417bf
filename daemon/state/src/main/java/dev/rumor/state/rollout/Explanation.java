package dev.rumor.state.rollout;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Why a rollout has ended.
///
/// @param promotion the final write has the author of the start, so the end names the client that has promoted it
/// @param hasMissedRead whether the deadline has passed while the deployment waited for a program to read a value
@NullMarked
public record Explanation(Reason reason, Optional<ClientAction> promotion, boolean hasMissedRead) {

    static final Explanation NONE = of("");

    static Explanation of(String summary) {
        return of(Reason.of(summary));
    }

    static Explanation of(Reason reason) {
        return new Explanation(reason, Optional.empty(), false);
    }

    static Explanation ofPromotion(Attributes by) {
        ClientAction promotion = new ClientAction(ClientAction.Kind.PROMOTE, by.author());
        return new Explanation(Reason.of("promoted" + byAuthor(by)), Optional.of(promotion), false);
    }

    static Explanation ofAbort(Attributes by) {
        return of("aborted" + byAuthor(by) + (by.message().isEmpty() ? "" : ": " + by.message()));
    }

    private static String byAuthor(Attributes by) {
        return by.author()
                .map(each -> " by " + each.name() + (each.isVerified() ? "" : " (unverified)"))
                .orElse("");
    }

    boolean isOnlySummary() {
        return equals(of(reason.summary()));
    }

    /// Writes all but the text of the reason.
    void encodeFields(Encoder encoder) {
        reason.encodeDivision(encoder);
        Optional<Attributes.Author> author = promotion.flatMap(ClientAction::author);
        encoder.number(hasMissedRead ? 1 : 0)
                .number(promotion.isPresent() ? 1 : 0)
                .number(author.isPresent() ? 1 : 0);
        author.ifPresent(each -> encoder.text(each.name()).number(each.isVerified() ? 1 : 0));
    }

    static Explanation decodeFields(String text, Decoder decoder) throws InvalidStateException {
        Reason reason = Reason.decodeDivision(text, decoder);
        boolean hasMissedRead = decoder.number() != 0;
        boolean isPromoted = decoder.number() != 0;
        Optional<Attributes.Author> author = decoder.number() == 0
                ? Optional.empty()
                : Optional.of(new Attributes.Author(decoder.text(), decoder.number() != 0));
        Optional<ClientAction> promotion =
                isPromoted ? Optional.of(new ClientAction(ClientAction.Kind.PROMOTE, author)) : Optional.empty();
        return new Explanation(reason, promotion, hasMissedRead);
    }
}
