package dev.rumor.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class MemberFaultsTest {

    private static MemberStatus member(String name, Reachability reachability, String... details) {
        return new MemberStatus(
                new Member(new Origin(name, 1), 1, true, 1, false, List.of(), "0.4.0")
                        .withDetails(new Details(List.of(details))),
                reachability);
    }

    @Test
    void presentMembersHaveTheirCauseAndTheirLag() {
        List<MemberStatus> members = List.of(
                member("absent", Reachability.ABSENT, "behind=1", "disk=full"),
                member("ahead", Reachability.CONNECTED, "behind=100000", "disk=hanging"),
                member("invalid", Reachability.CONNECTED, "behind=-1", "disk=<b>"),
                member("old", Reachability.INDIRECT, "too-small=loaded"),
                member("recovered", Reachability.CONNECTED, "behind=0"),
                member("recovering", Reachability.CONNECTED, "behind=8000"),
                member("self", Reachability.SELF));
        Status status =
                new Status(new Origin("self", 1), true, members, List.of(), 0, 0, ClusterVersion.LOWEST, List.of());
        Details own = new Details(List.of("behind=0", "disk=full"));
        assertThat(MemberFaults.of(status, own, Map.of("ahead", 60_000L), 50_000))
                .map(each -> each.member() + ": " + each.description())
                .containsExactly(
                        "ahead: disk hanging, 10 s behind",
                        "invalid: disk failing",
                        "old: too small",
                        "recovering: catching up, 42 s behind",
                        "self: disk full, not behind");
    }
}
