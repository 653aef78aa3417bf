package dev.rumor.simulation;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Makes a simulated process behave like release 0.2 where this differs from the current code: it knows nothing
/// about the cluster version, and counts changes of keys that it cannot decode as applied.
@NullMarked
public final class Release02 {

    /// The version that this release reports.
    public static final String SOFTWARE = "0.1.0";

    /// Its only format of changes of keys, and of messages about them. The format is their first byte.
    private static final int FORMAT = 1;

    private Release02() {}

    /// Drops the field of a hello message, and the messages about keys, that this release does not know.
    static Core wrap(Core core) {
        return (event, now) -> switch (event) {
            case Event.Received(long link, Message.Hello hello) ->
                core.handle(new Event.Received(link, hello.with(ClusterVersion.V0_2)), now);
            case Event.Received(long _, Message.StateSync sync) when !canDecode(sync.content()) -> List.of();
            default -> core.handle(event, now);
        };
    }

    public static boolean canDecode(byte[] content) {
        return content[0] == FORMAT;
    }
}
