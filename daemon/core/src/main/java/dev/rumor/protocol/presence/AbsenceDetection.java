package dev.rumor.protocol.presence;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A way to find the absent members: [HeartbeatDetection], or [AnnouncedAbsences] below the cluster version 0.4. A
/// simulation can use [OracleDetection]. All of them write the verdicts of the member list.
@NullMarked
interface AbsenceDetection {

    /// The cluster version allows this way from now on.
    default void takeOver() {}

    void linked(Link link);

    void unlinked(Link link);

    /// The host has closed an accepted link. This call follows [#unlinked].
    default void disconnected(Link link) {}

    /// This node could not connect to the member.
    default void visitFailed(Member member) {}

    /// Does the work that an event has caused.
    ///
    /// @param self null while the directory has no origin
    void finish(@Nullable Origin self);

    long alarm();

    /// False while the verdicts can still lack the failures before the start of this process.
    boolean isInformed();

    /// See [Liveness#unreachable].
    List<Member> unreachable();
}
