package dev.rumor.protocol.presence;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A way to find the absent members, which writes the verdicts of the member list. A daemon uses [HeartbeatDetection],
/// a simulation can use [OracleDetection], and a host without connections has [NoDetection].
@NullMarked
interface AbsenceDetection {

    /// See [HeartbeatDetection#connectEarly].
    default void connectEarly(Origin self) {}

    default void linked(Link link) {}

    default void unlinked(Link link) {}

    /// Does the work that an event has caused.
    ///
    /// @param self null while the directory has no origin
    void finish(@Nullable Origin self);

    default long alarm() {
        return Context.NEVER;
    }

    /// False while the verdicts can still lack the failures before the start of this process.
    default boolean isInformed() {
        return true;
    }

    /// See [Liveness#unreachable].
    List<Member> unreachable();
}
