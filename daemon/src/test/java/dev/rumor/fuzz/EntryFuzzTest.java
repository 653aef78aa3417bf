package dev.rumor.fuzz;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.api.Catalog;
import dev.rumor.api.CatalogBatch;
import dev.rumor.api.ExternalNode;
import dev.rumor.api.JobWatch;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.TaggedAddress;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.json.ConsumerJson;
import dev.rumor.client.json.ServiceJson;
import dev.rumor.client.security.Rights;
import dev.rumor.proto.entries.v1.ConsumerValue;
import dev.rumor.proto.entries.v1.ExternalValue;
import dev.rumor.proto.entries.v1.JobValue;
import dev.rumor.proto.entries.v1.LifespanValue;
import dev.rumor.proto.entries.v1.PrivateCheck;
import dev.rumor.proto.entries.v1.ProcessValue;
import dev.rumor.proto.entries.v1.RegistrationEntry;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.services.catalog.CatalogBuilder;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.ExternalEntry;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.RegistrationCodec;
import dev.rumor.wire.mapping.CatalogMapper;
import dev.rumor.wire.mapping.ConsumerMapper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// The entries that one member writes, and all others decode. See [FuzzTarget].
class EntryFuzzTest {

    private static final ServiceDefinition WEB = ServiceDefinition.of("web", 80)
            .withId("web-1")
            .withAddress("192.0.2.1")
            .withTags(List.of("v1", "canary"))
            .withMeta(Map.of("team", "shop"))
            .withTaggedAddresses(Map.of("wan", new TaggedAddress("web.example", 443)));

    private static final ExternalNode DB =
            new ExternalNode("db", "", "db.example", Map.of("wan", "192.0.2.2"), Map.of("rack", "7"));

    private static final List<MemberStatus> MEMBERS = Stream.of("a", "b")
            .map(name -> new MemberStatus(
                    new Member(new Origin(name, 1), 1, true, 1, false, List.of(), "0.7.0"), Reachability.CONNECTED))
            .toList();

    private static final FuzzTarget REGISTRATIONS = new FuzzTarget(200)
            .protobuf(
                    "registration",
                    RegistrationEntry.getDefaultInstance(),
                    EntryFuzzTest::registration,
                    encode(new Registration(WEB, true, Map.of(), List.of(check("http", null)))),
                    encode(new Registration(null, false, Map.of("zone", "a"), List.of(check("ttl", null)))))
            .protobuf(
                    "HTTP check",
                    PrivateCheck.getDefaultInstance(),
                    plain -> ownCheck("http", plain),
                    plain(CheckDefinition.http("https://web.example/up").withHeaders(Map.of("Accept", List.of("a")))))
            .protobuf(
                    "gRPC check",
                    PrivateCheck.getDefaultInstance(),
                    plain -> ownCheck("grpc", plain),
                    plain(CheckDefinition.grpc("web.example:50051/shop")))
            .protobuf(
                    "external entry",
                    ExternalValue.getDefaultInstance(),
                    EntryFuzzTest::external,
                    new ExternalEntry(DB, null, null).encode(),
                    new ExternalEntry(DB, WEB, null).encode(),
                    new ExternalEntry(DB, null, new ExternalNode.Check(state("stated"), "{}")).encode());

    private static final LifespanValue LEAVING = LifespanValue.newBuilder()
            .setTemporary(true)
            .setLeaving(true)
            .addProcesses(ProcessValue.newBuilder().setId(7).setPlace("pod").setPhase("lost"))
            .build();

    private static final ConsumerValue CONSUMER = ConsumerValue.newBuilder()
            .setId(7)
            .setClient("shop")
            .addAllTopics(List.of("news", "cache.*"))
            .setExpiryMs(60_000)
            .setBeganMs(1_000)
            .build();

    private static final FuzzTarget PROGRAMS = new FuzzTarget(300)
            .protobuf(
                    "consumer",
                    CONSUMER,
                    EntryFuzzTest::consumer,
                    CONSUMER.toByteArray(),
                    CONSUMER.toBuilder().setLifespan(LEAVING).build().toByteArray())
            .protobuf(
                    "job",
                    JobValue.getDefaultInstance(),
                    EntryFuzzTest::job,
                    JobValue.newBuilder()
                            .setName("web")
                            .setFile("/jobs/web.toml")
                            .addAllPrefixes(List.of("web/", "web/.rumor-manifest"))
                            .addSigners("ci")
                            .setSignersKnown(true)
                            .setPacing(JobMessages.toProtobuf(
                                    new Pacing("web", "25%", ofSeconds(1), ofSeconds(2), ofSeconds(3), true)))
                            .setLifespan(LEAVING)
                            .build()
                            .toByteArray());

    static Stream<byte[]> registrations() {
        return REGISTRATIONS.samples();
    }

    @MethodSource("registrations")
    @FuzzTest
    void anyRegistrationIsListedOrRefused(byte[] input) {
        REGISTRATIONS.run(input);
    }

    static Stream<byte[]> programs() {
        return PROGRAMS.samples();
    }

    @MethodSource("programs")
    @FuzzTest
    void anyConsumerOrJobIsUsableOrRefused(byte[] input) {
        PROGRAMS.run(input);
    }

    private static CheckState state(String kind) {
        return new Contents.OfCheckState("up", "Up", kind, CheckStatus.WARNING, "notes", "output", "web-1").result();
    }

    private static Registration.Check check(String kind, CheckDefinition definition) {
        return new Registration.Check(state(kind), definition, false, false);
    }

    private static byte[] encode(Registration registration) {
        return RegistrationCodec.encode(registration, plain -> plain);
    }

    /// The encoding of a definition before its encryption.
    private static byte[] plain(CheckDefinition definition) {
        List<byte[]> encoded = new ArrayList<>();
        Registration.Check check = check(definition.kind().label(), definition);
        RegistrationCodec.encode(new Registration(WEB, false, Map.of(), List.of(check)), plain -> {
            encoded.add(plain);
            return plain;
        });
        return encoded.getFirst();
    }

    private static boolean registration(byte[] value) {
        Registration decoded;
        try {
            decoded = RegistrationCodec.decode(value, _ -> Optional.empty());
        } catch (IllegalArgumentException refused) {
            return false;
        }
        assertThat(RegistrationCodec.decode(encode(decoded), _ -> Optional.empty()))
                .isEqualTo(decoded);
        CatalogBuilder builder = new CatalogBuilder("a", Map.of());
        for (String path : List.of(RegistrationStore.PREFIX, RegistrationStore.path("web-1"))) {
            builder.setEntry("b", path, Optional.of(decoded), Instant.EPOCH);
        }
        assertThat(list(builder)).hasSize(decoded.service() == null ? 0 : 1);
        return true;
    }

    /// Only its own member can decrypt a definition. No check runs here.
    private static boolean ownCheck(String kind, byte[] plain) {
        byte[] value = encode(new Registration(WEB, false, Map.of(), List.of(check(kind, null))));
        Registration decoded;
        try {
            decoded = RegistrationCodec.decode(value, _ -> Optional.of(plain));
        } catch (IllegalArgumentException refused) {
            return false;
        }
        assertThat(RegistrationCodec.decode(encode(decoded), Optional::of)).isEqualTo(decoded);
        return true;
    }

    private static boolean external(byte[] value) {
        CatalogBuilder builder = new CatalogBuilder("a", Map.of());
        builder.setExternal(
                "db/" + RegistrationStore.path("web-1"), Optional.of(new ExternalEntry(DB, WEB, null)), Instant.EPOCH);
        ExternalEntry decoded;
        try {
            decoded = ExternalEntry.decode(value);
            builder.setExternal(pathOf(decoded), Optional.of(decoded), Instant.EPOCH);
        } catch (IllegalArgumentException refused) {
            return false;
        }
        assertThat(ExternalEntry.decode(decoded.encode())).isEqualTo(decoded);
        assertThat(list(builder)).hasSize(1);
        return true;
    }

    /// The builder refuses an entry that has other names than its sample.
    private static String pathOf(ExternalEntry entry) {
        if (entry.service() != null) {
            return "db/" + RegistrationStore.path("web-1");
        }
        return entry.check() == null
                ? "db"
                : "db/" + RegistrationStore.path("up").replace(RegistrationStore.PREFIX, "checks/");
    }

    /// Also formats the instances for both kinds of clients.
    private static List<ServiceInstance> list(CatalogBuilder builder) {
        builder.setMembers(MEMBERS);
        Catalog catalog = builder.build().orElseThrow().catalog();
        List<ServiceInstance> instances = catalog.services().stream()
                .flatMap(each -> each.instances().stream())
                .toList();
        CatalogMapper.toProtobuf(new CatalogBatch(instances, catalog.members(), true, true));
        ServiceJson.instances(instances);
        return instances;
    }

    private static boolean consumer(byte[] value) {
        ConsumerEntry entry = ConsumerEntry.decode(value).orElse(null);
        if (entry == null) {
            return false;
        }
        assertThat(ConsumerEntry.decode(entry.encode())).contains(entry);
        entry.topics().matches("cache.web");
        assertThat(entry.lifespan().awaited()).isNotEmpty();
        List<ConsumerStatus> listed = List.of(entry.status("b", "shop", Optional.empty(), ""));
        assertThat(ConsumerMessages.fromProtobuf(ConsumerMapper.statusesToProtobuf(listed)))
                .isEqualTo(listed);
        ConsumerJson.consumers(listed);
        return true;
    }

    private static boolean job(byte[] value) {
        JobEntry entry = JobEntry.decode(value).orElse(null);
        if (entry == null) {
            return false;
        }
        assertThat(JobEntry.decode(entry.encode())).contains(entry);
        assertThat(entry.isReadableWith(Rights.ALL)).isTrue();
        assertThat(new JobWatch("", entry.prefixes(), false).prefixes().isEmpty())
                .isEqualTo(!entry.usesKeysIn(""));
        entry.pacing().ifPresent(pacing -> {
            assertThat(pacing.limitOf(10)).isPositive();
            assertThat(pacing.longestTurn().toNanos()).isNotNegative();
        });
        return true;
    }
}
