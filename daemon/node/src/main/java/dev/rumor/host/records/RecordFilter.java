package dev.rumor.host.records;

import dev.rumor.protocol.log.Run;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Selects the records of a reader. Both tests run on the event loop.
///
/// @param isOld selects runs that precede the start of the reader, although its position does not cover them
@NullMarked
public record RecordFilter(Predicate<String> topics, Predicate<Run> isOld) {

    public static RecordFilter of(Predicate<String> topics) {
        return new RecordFilter(topics, _ -> false);
    }

    public static boolean isBefore(Run run, long millis) {
        return run.clock() >>> Run.CLOCK_COUNTER_BITS < millis;
    }
}
