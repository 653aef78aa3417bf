package dev.rumor.services;

import static dev.rumor.client.CheckStatus.CRITICAL;
import static dev.rumor.client.CheckStatus.PASSING;
import static dev.rumor.client.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.Catalog;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.Registration;
import dev.rumor.wire.Registration.Check;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CatalogBuilderTest {

    private final CatalogBuilder builder = new CatalogBuilder("a", Map.of());

    private void add(String member, String service, CheckStatus status) {
        Check check = new Check(new CheckState("c", "c", "ttl", status, "", "", service), null, false, false);
        Registration entry = new Registration(ServiceDefinition.of(service, 1), false, Map.of(), List.of(check));
        builder.setEntry(member, RegistrationStore.path(service), Optional.of(entry), Instant.EPOCH);
    }

    /// The members are a, b, c and d.
    private Catalog withAbsent(String absent) {
        builder.setMembers(Stream.of("a", "b", "c", "d")
                .map(name -> new MemberStatus(
                        new Member(new Origin(name, 1), 1, true, 1, false, List.of("[::1]:7"), "0.3.0"),
                        absent.contains(name) ? Reachability.ABSENT : Reachability.CONNECTED))
                .toList());
        return builder.build().orElseThrow().catalog();
    }

    private static Stream<CheckStatus> statuses(Catalog catalog, String service) {
        return catalog.instances(service).stream().map(ServiceInstance::status);
    }

    @Test
    void theInstancesOfAnAbsentMemberAreCriticalAndOtherServicesKeepTheirIdentity() {
        add("b", "web", PASSING);
        add("c", "db", PASSING);
        add("unknown", "db", PASSING);
        Catalog before = withAbsent("");
        Catalog after = withAbsent("b");

        assertThat(statuses(before, "web")).containsExactly(PASSING);
        assertThat(statuses(after, "web")).containsExactly(CRITICAL);
        assertThat(after.service("DB")).containsSame(before.service("db").orElseThrow());
        assertThat(after.instances("db")).map(ServiceInstance::address).containsExactly("::1");
        assertThat(builder.build()).isEmpty();
    }

    @Test
    void anIsolatedNodeKeepsThePassingInstancesOfAServiceWithoutOthers() {
        add("a", "web", WARNING);
        add("b", "web", PASSING);
        add("b", "db", PASSING);
        add("c", "db", CRITICAL);

        Catalog isolated = withAbsent("bc");
        assertThat(isolated.isIsolated()).isTrue();
        assertThat(statuses(isolated, "web")).containsExactly(WARNING, CRITICAL);
        assertThat(statuses(isolated, "db")).containsExactly(PASSING, CRITICAL);
        add("a", "web", CRITICAL);
        assertThat(statuses(withAbsent("bc"), "web")).containsExactly(CRITICAL, PASSING);
        assertThat(statuses(withAbsent("b"), "web")).containsExactly(CRITICAL, CRITICAL);
    }
}
