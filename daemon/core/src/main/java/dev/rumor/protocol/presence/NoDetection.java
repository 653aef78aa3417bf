package dev.rumor.protocol.presence;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Considers all members present. A host without connections has fixed members and collects no receipts, so nothing
/// waits for a member that has failed.
@NullMarked
final class NoDetection implements AbsenceDetection {

    @Override
    public void finish(@Nullable Origin self) {}

    @Override
    public List<Member> unreachable() {
        return List.of();
    }
}
