package dev.rumor.protocol.query;

import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.message.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What [MemberQueries] needs from its process. All calls and tasks run on one thread.
public interface QueryHost {

    String cluster();

    Status status();

    KnownMembers members();

    void send(List<Long> links, Message message);

    /// A monotonic clock.
    long nanos();

    /// Returns a task that cancels the timer.
    Runnable schedule(long delayNanos, Runnable task);

    /// Other members must not be able to predict the result.
    long randomId();

    /// Null without security.
    @Nullable
    Signatures signatures();

    /// A cryptographic hash, as text without spaces.
    String digest(byte[] content);
}
