package dev.rumor.host.records;

import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Keeps unread records in the log until it is halfway between its two limits.
@NullMarked
final class HeldRecords {

    private Optional<LogHolder> holder = Optional.empty();
    private boolean isAgeTurn;

    void setHolder(LogHolder newHolder) {
        holder = Optional.of(newHolder);
    }

    Optional<LogHolder> holder() {
        return holder;
    }

    /// @param read the part of the trim that the subscribers in this process have read
    Effect.Trim limit(Effect.Trim trim, Effect.Trim read, ProtocolNode node) {
        Effect.Trim released = holder.map(each -> releasedBy(each, read)).orElse(read);
        if (released.equals(trim)) {
            return trim;
        }
        Settings.Retention limits = node.settings().retention();
        long bytes = node.status().bytes();
        if (bytes > limits.almostFullBytes()) {
            return new Effect.Trim(trim.removable(), limits.almostFullBytes(), trim.maxAgeMillis());
        }
        // The limit of age also applies to consumers. A trim has one list of records, so the two limits take turns.
        isAgeTurn = trim.maxAgeMillis() > 0 && !released.equals(read) && (!isAgeTurn || bytes <= limits.bytes());
        return isAgeTurn ? new Effect.Trim(read.removable(), limits.almostFullBytes(), trim.maxAgeMillis()) : released;
    }

    /// A purge marks its records as expired, and no holder keeps those.
    private static Effect.Trim releasedBy(LogHolder holder, Effect.Trim trim) {
        List<Effect.Removable> released = trim.removable().stream()
                .map(each -> each.isExpired()
                        ? each
                        : new Effect.Removable(
                                each.origin(), Math.min(each.upTo(), holder.releasedUpTo(each.origin()))))
                .toList();
        return new Effect.Trim(released, trim.maxBytes(), trim.maxAgeMillis());
    }
}
