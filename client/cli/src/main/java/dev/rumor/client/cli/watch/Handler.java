package dev.rumor.client.cli.watch;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.text.HostText;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The commands that a [RecordHandler] runs, and the records that it accepts.
///
/// @param command for the shell; runs for each record
/// @param gapCommand runs for each gap
/// @param connection variables with which commands of Rumor connect to the same node
/// @param timeout for each run of a command
/// @param maxAttempts 0 to repeat a command until it succeeds
/// @param origins names of members, each with an optional `*` at its end; empty to accept all
/// @param replies whether the standard output of `command` is the reply
@NullMarked
public record Handler(
        String command,
        Optional<String> gapCommand,
        Map<String, String> connection,
        Optional<Duration> timeout,
        long maxAttempts,
        Optional<Duration> maxAge,
        List<String> origins,
        boolean replies) {

    /// @throws IllegalArgumentException with a sentence for the user
    public Handler {
        for (String each : origins) {
            if (!each.matches("[\\w.-]{1,64}\\*?|\\*")) {
                throw new IllegalArgumentException(
                        "an origin is the name of a member, or its beginning and *, not '" + each + "'");
            }
        }
    }

    public Handler withConnection(Map<String, String> variables) {
        return new Handler(command, gapCommand, variables, timeout, maxAttempts, maxAge, origins, replies);
    }

    /// Returns the reason to skip a record or a gap. The lost records of a gap have no known age.
    Optional<String> reasonToSkip(ReadEvent event, Instant now) {
        String member = firstId(event).node();
        // A gap with this tag can hide records of any member.
        boolean isOfAnyMember =
                event instanceof ReadEvent.Gap && firstId(event).origin().endsWith("~000000");
        if (!isOfAnyMember && !origins.isEmpty() && origins.stream().noneMatch(each -> matches(each, member))) {
            return Optional.of("the origin " + member + " is not accepted");
        } else if (event instanceof ReadEvent.Received received) {
            Duration age = Duration.between(received.record().time(), now);
            return maxAge.filter(limit -> age.compareTo(limit) > 0)
                    .map(limit -> "older than " + Quantity.format(limit));
        }
        return Optional.empty();
    }

    private static boolean matches(String pattern, String member) {
        return pattern.endsWith("*")
                ? member.startsWith(pattern.substring(0, pattern.length() - 1))
                : member.equals(pattern);
    }

    /// Sets each variable, so that a command inherits none from an outer handler.
    Map<String, String> environment(ReadEvent event, long attempt) {
        Map<String, String> all = new HashMap<>(connection);
        List.of("RUMOR_ID", "RUMOR_TOPIC", "RUMOR_TIME", "RUMOR_GAP").forEach(name -> all.put(name, ""));
        all.put("RUMOR_ORIGIN", firstId(event).node());
        all.put("RUMOR_ATTEMPT", String.valueOf(attempt));
        if (event instanceof ReadEvent.Received received) {
            all.put("RUMOR_ID", received.record().id().toString());
            all.put("RUMOR_TOPIC", HostText.escapeForVariable(received.record().topic()));
            all.put("RUMOR_TIME", Timestamps.format(received.record().time()));
        } else {
            all.put("RUMOR_GAP", ((ReadEvent.Gap) event).records().toString());
        }
        return all;
    }

    static RecordId firstId(ReadEvent event) {
        return records(event).first();
    }

    static RecordRange records(ReadEvent event) {
        return event instanceof ReadEvent.Received received
                ? new RecordRange(received.record().id(), received.record().id().number())
                : ((ReadEvent.Gap) event).records();
    }
}
