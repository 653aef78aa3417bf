package dev.rumor.services.catalog;

import static dev.rumor.client.CheckStatus.CRITICAL;
import static dev.rumor.client.CheckStatus.PASSING;
import static dev.rumor.client.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.rumor.api.Catalog;
import dev.rumor.api.ExternalNode;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.wire.entries.ExternalEntry;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.Registration.Check;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CatalogBuilderTest {

    private final CatalogBuilder builder = new CatalogBuilder("a", Map.of());

    private void add(String member, String service, CheckStatus status) {
        add(builder, member, service, status);
    }

    private static void add(CatalogBuilder builder, String member, String service, CheckStatus status) {
        Check check = new Check(
                new Contents.OfCheckState("c", "c", "ttl", status, "", "", service).result(), null, false, false);
        Registration entry = new Registration(ServiceDefinition.of(service, 1), false, Map.of(), List.of(check));
        builder.setEntry(member, RegistrationStore.path(service), Optional.of(entry), Instant.EPOCH);
    }

    /// The members are a, b, c and d.
    private Catalog withAbsent(String absent) {
        builder.setMembers(members(Stream.of("a", "b", "c", "d"), absent));
        return builder.build().orElseThrow().catalog();
    }

    private static List<MemberStatus> members(Stream<String> names, String absent) {
        return names.map(name -> new MemberStatus(
                        new Member(new Origin(name, 1), 1, true, 1, false, List.of("[::1]:7"), "0.3.0"),
                        absent.contains(name) ? Reachability.ABSENT : Reachability.CONNECTED))
                .toList();
    }

    private static Stream<CheckStatus> statuses(Catalog catalog, String service) {
        return catalog.instances(service).stream().map(ServiceInstance::status);
    }

    private void addExternal(ExternalEntry entry) {
        builder.setExternal(ExternalHost.empty(entry.node().name()).path(entry), Optional.of(entry), Instant.EPOCH);
    }

    private static ExternalNode external(String name, String wan) {
        return new ExternalNode(name, "", "db.example", Map.of("wan", wan), Map.of());
    }

    @Test
    void theEntriesOfAnExternalNodeCanArriveInAnyOrder() {
        ExternalNode node = external("x", "one");
        CheckState state = new Contents.OfCheckState("c", "c", "stated", WARNING, "", "", "db").result();
        addExternal(new ExternalEntry(node, null, new ExternalNode.Check(state, "{}")));
        assertThat(withAbsent("").services()).isEmpty();

        // A concurrent removal of the node leaves the same entries.
        addExternal(new ExternalEntry(node, ServiceDefinition.of("db", 1), null));
        Catalog early = withAbsent("");
        assertThat(early.instances("db")).map(ServiceInstance::address).containsExactly("db.example");
        assertThat(statuses(early, "db")).containsExactly(WARNING);

        addExternal(new ExternalEntry(node, null, null));
        Catalog complete = withAbsent("");
        assertThat(complete.externalNode("X")).contains(node);
        assertThat(complete.service("db")).isNotEqualTo(early.service("db"));

        addExternal(new ExternalEntry(node, ServiceDefinition.of("other", 1), null));
        assertThat(withAbsent("").service("db")).isEqualTo(complete.service("db"));
    }

    @Test
    void anExternalNodeIsNoMember() {
        addExternal(new ExternalEntry(external("x", ""), ServiceDefinition.of("db", 1), null));
        addExternal(new ExternalEntry(external("y", ""), ServiceDefinition.of("db", 2), null));
        Catalog catalog = withAbsent("bc");

        assertThat(catalog.isIsolated()).isTrue();
        assertThat(catalog.members()).hasSize(4);
        assertThat(catalog.member("x")).isEmpty();
        assertThat(catalog.instancesOf(catalog.node("y").orElseThrow()))
                .map(ServiceInstance::port)
                .containsExactly(2);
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

    @Test
    void aChangeAllocatesLittleMoreInALargeCluster() {
        assertThat(bytesOfChanges(5_000)).isLessThan(3 * bytesOfChanges(50));
    }

    /// Each member has an instance of a common service, and a service of its own.
    private static long bytesOfChanges(int members) {
        CatalogBuilder large = new CatalogBuilder("m0", Map.of());
        List<String> names = IntStream.range(0, members).mapToObj(k -> "m" + k).toList();
        large.setMembers(members(names.stream(), ""));
        names.forEach(name -> List.of("web", name).forEach(service -> add(large, name, service, PASSING)));
        large.build();
        Registration tagged = new Registration(null, false, Map.of("canary", ""), List.of());
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (String name : names.subList(1, 50)) {
            add(large, name, "web", CRITICAL);
            assertThat(large.build().orElseThrow().services()).containsExactly("web");
            large.setEntry(name, RegistrationStore.PREFIX, Optional.of(tagged), Instant.EPOCH);
            assertThat(large.build().orElseThrow().services()).containsExactly(name, "web");
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void anIsolatedNodeKeepsThePassingInstancesBesideAnExternalOne() {
        add("b", "web", PASSING);
        addExternal(new ExternalEntry(external("x", ""), ServiceDefinition.of("web", 1), null));

        assertThat(statuses(withAbsent("bc"), "web")).containsExactly(PASSING, PASSING);
        assertThat(statuses(withAbsent("b"), "web")).containsExactly(CRITICAL, PASSING);
    }

    @Test
    void manySmallChangesGiveTheSameCatalogueAsOneBuild() {
        Random random = new Random(1);
        List<Consumer<CatalogBuilder>> changes = new ArrayList<>();
        Catalog current = withAbsent("");
        changes.add(each -> each.setMembers(members(Stream.of("a", "b", "c", "d"), "")));
        for (int round = 0; round < 300; round++) {
            changes.add(randomChange(random));
            changes.getLast().accept(builder);
            Optional<CatalogBuilder.Update> update = builder.build();
            current = update.isPresent() ? update.get().catalog() : current;

            CatalogBuilder fresh = new CatalogBuilder("a", Map.of());
            changes.forEach(change -> change.accept(fresh));
            Catalog expected = fresh.build().orElseThrow().catalog();
            assertThat(current.instancesOrAll("")).isEqualTo(expected.instancesOrAll(""));
            assertThat(current.members()).isEqualTo(expected.members());
            assertThat(current.isIsolated()).isEqualTo(expected.isIsolated());
        }
    }

    private static Consumer<CatalogBuilder> randomChange(Random random) {
        String member = "" + "abcd".charAt(random.nextInt(4));
        String service = "s" + random.nextInt(3);
        CheckStatus status = CheckStatus.values()[random.nextInt(3)];
        String names = "abcd".substring(0, 2 + random.nextInt(3));
        String absent = "bcd".substring(random.nextInt(4));
        return switch (random.nextInt(4)) {
            case 0 -> each -> each.setMembers(members(Stream.of(names.split("")), absent));
            case 1 -> each -> each.setEntry(member, RegistrationStore.path(service), Optional.empty(), Instant.EPOCH);
            default -> each -> add(each, member, service, status);
        };
    }
}
