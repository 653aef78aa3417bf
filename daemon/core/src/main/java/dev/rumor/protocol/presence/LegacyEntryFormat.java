package dev.rumor.protocol.presence;

import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.members.VersionAgreement;
import dev.rumor.protocol.version.ClusterVersion;
import org.jspecify.annotations.NullMarked;

/// An entry at the cluster version 0.2, which has no details. Only a stop is announced, as a suffix of the software.
///
/// A seed that has never answered holds the cluster version back. A stop must not raise it, because that seed can run
/// release 0.2.
@NullMarked
record LegacyEntryFormat(Membership membership, VersionAgreement versions) implements EntryFormat {

    @Override
    public Details details(Details all) {
        return Details.NONE;
    }

    @Override
    public String software(String release, Details all) {
        return all.has(Details.STOPPED) && allMembersKnowStops() ? release + Member.STOPPED_SUFFIX : release;
    }

    /// The entry of a stopped member keeps this format after the cluster version has risen.
    boolean statesStop(Member member) {
        return member.software().endsWith(Member.STOPPED_SUFFIX) && allMembersKnowStops();
    }

    private boolean allMembersKnowStops() {
        return !membership.others().isEmpty()
                && versions.findProblemOfRequest(ClusterVersion.V0_3).isEmpty();
    }
}
