package dev.rumor.client;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Selects writes among those of a [HistoryQuery].
///
/// @param since the time of the earliest write, rounded down to milliseconds
/// @param author the exact [Author#name], verified or not
@NullMarked
public record HistoryFilter(Instant since, Optional<String> author) {

    /// Selects all writes.
    public static final HistoryFilter NONE = new HistoryFilter(Instant.EPOCH, Optional.empty());

    /// @throws IllegalArgumentException if the name of the author is empty
    public HistoryFilter {
        since = Arguments.required(since, "since").isBefore(Instant.EPOCH)
                ? Instant.EPOCH
                : since.truncatedTo(ChronoUnit.MILLIS);
        if (Arguments.required(author, "author").filter(String::isEmpty).isPresent()) {
            throw new IllegalArgumentException("the author must not be empty");
        }
    }

    public HistoryFilter since(Instant time) {
        return new HistoryFilter(time, author);
    }

    public HistoryFilter author(String name) {
        return new HistoryFilter(since, Optional.of(Arguments.required(name, "name")));
    }

    public boolean matches(Instant time, Optional<Author> writer) {
        return (since.equals(Instant.EPOCH) || !time.isBefore(since))
                && (author.isEmpty() || author.equals(writer.map(Author::name)));
    }
}
