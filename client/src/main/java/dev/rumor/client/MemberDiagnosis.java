package dev.rumor.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Explains why one node considers a member present or absent.
///
/// @param suspected whether the member is unreachable, but not absent yet
/// @param recentAbsences how often the member was absent recently
/// @param heldAbsent how long a flapping member that is reachable again remains absent, or zero
/// @param observers the reachable members that hear the member, have lost it or cannot connect to it, ordered by name.
///     Empty below the cluster version 0.4
/// @param changes the last changes that the node has seen since its start, the oldest one first
/// @param brokenLinks all broken links that the node knows, including those between other members
/// @param flappingMembers the names of all members that were absent several times recently
@NullMarked
public record MemberDiagnosis(
        Member member,
        boolean suspected,
        int recentAbsences,
        Duration heldAbsent,
        List<Observer> observers,
        List<Change> changes,
        List<BrokenLink> brokenLinks,
        List<String> flappingMembers) {

    /// Whether the member was absent several times recently.
    public boolean flapping() {
        return flappingMembers.contains(member.name());
    }

    /// @param state `heard`, `lost` (the heartbeats have ended), or `broken` (the observer cannot connect to the
    ///     member, but other members can)
    /// @param lastHeard empty if never. Another node reports only changes, so this is the current time
    ///     while it hears the member
    /// @param roundTrip empty if it is unknown. The value of another node is that of its last report
    public record Observer(String name, String state, Optional<Instant> lastHeard, Optional<Duration> roundTrip) {}

    /// @param kind `unreachable` (the member is suspected), `stopped` (the same, after it has announced its stop),
    ///     `reachable` (the suspicion has ended), `absent`, or `present` (the absence has ended)
    public record Change(Instant time, String kind) {}

    /// The names of two reachable members that cannot connect to each other.
    public record BrokenLink(String one, String other) {}
}
