package dev.rumor.client.cli.watch;

import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordId;
import dev.rumor.client.consumers.Acknowledger;
import dev.rumor.client.security.TrustedOrigins;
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
/// @param replies whether the standard output of `command` is the reply
@NullMarked
public record Handler(
        String command,
        Optional<String> gapCommand,
        Map<String, String> connection,
        Optional<Duration> timeout,
        long maxAttempts,
        Optional<Duration> maxAge,
        TrustedOrigins origins,
        boolean replies) {

    public Handler withConnection(Map<String, String> variables) {
        return new Handler(command, gapCommand, variables, timeout, maxAttempts, maxAge, origins, replies);
    }

    /// Returns the outcome of a record or a gap for which no command may run. The lost records of a gap have no known
    /// age.
    Optional<Outcome> refuse(ReadEvent event, Instant now) {
        String key = Acknowledger.records(event).originKey();
        RecordId first = Acknowledger.records(event).first();
        String member = first.node();
        // A gap with this tag can hide records of any member.
        boolean isOfAnyMember = event instanceof ReadEvent.Gap && first.origin().endsWith("~000000");
        List<String> keys = origins.keys();
        if (!isOfAnyMember && !origins.all().isEmpty() && !origins.matchesName(member) && !keys.contains(key)) {
            String subject = (keys.isEmpty() ? "" : "the key of ") + "the origin " + member;
            // An unknown key may be a trusted one, so the operator has to learn of it.
            return Optional.of(
                    !keys.isEmpty() && key.isEmpty()
                            ? Outcome.failed(subject + " cannot be verified")
                            : Outcome.skipped(subject + " is not accepted"));
        } else if (event instanceof ReadEvent.Received received) {
            Duration age = Duration.between(received.record().time(), now);
            return maxAge.filter(limit -> age.compareTo(limit) > 0)
                    .map(limit -> Outcome.skipped("older than " + Quantity.format(limit)));
        }
        return Optional.empty();
    }

    /// Sets each variable, so that a command inherits none from an outer handler.
    Map<String, String> environment(ReadEvent event, long attempt) {
        Map<String, String> all = new HashMap<>(connection);
        List.of("RUMOR_ID", "RUMOR_TOPIC", "RUMOR_TIME", "RUMOR_GAP").forEach(name -> all.put(name, ""));
        all.put("RUMOR_ORIGIN", Acknowledger.records(event).first().node());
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
}
