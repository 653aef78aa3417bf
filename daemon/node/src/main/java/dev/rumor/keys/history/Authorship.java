package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.NodeException;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Author;
import dev.rumor.client.ErrorCode;
import dev.rumor.state.entry.Attributes;
import java.util.Optional;

/// The author and the message of a write.
///
/// @param label the topic of the record: `+` and a verified name, `?` and a stated name, or empty. It takes no
///     memory in the map
public record Authorship(String label, String message) {

    public static final Authorship NONE = new Authorship("", "");

    private static final int MAX_NAME_LENGTH = 64;

    /// @param verifiedName empty if the node does not use security
    /// @throws NodeException if the message is too long
    public static Authorship of(String verifiedName, WriteNote note) {
        int bytes = note.message().isEmpty() ? 0 : note.message().getBytes(UTF_8).length;
        if (bytes > WriteNote.MAX_MESSAGE_BYTES) {
            throw new NodeException(
                    ErrorCode.TOO_LARGE,
                    "the message has " + bytes + " bytes, the limit is " + WriteNote.MAX_MESSAGE_BYTES);
        }
        return new Authorship(
                verifiedName.isEmpty() ? label(note.user(), false) : label(verifiedName, true), note.message());
    }

    private static String label(String name, boolean isVerified) {
        String cut = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
        return cut.isEmpty() ? "" : (isVerified ? "+" : "?") + cut;
    }

    public Optional<Author> author() {
        return label.isEmpty() ? Optional.empty() : Optional.of(new Author(label.substring(1), label.startsWith("+")));
    }

    /// Empty without a message, because the label names the author without any memory.
    public Attributes attributes() {
        if (message.isEmpty()) {
            return Attributes.NONE;
        }
        Attributes plain = Attributes.NONE.withMessage(message);
        return author().map(each -> plain.withAuthor(new Attributes.Author(each.name(), each.isVerified())))
                .orElse(plain);
    }

    /// The most bytes that the author and the message add to a record.
    public int encodedBytes() {
        int topic = label.isEmpty() ? 0 : label.getBytes(UTF_8).length + 3;
        return message.isEmpty() ? topic : 2 * topic + message.getBytes(UTF_8).length + 8;
    }
}
