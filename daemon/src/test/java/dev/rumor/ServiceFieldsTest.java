package dev.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.CatalogBatch;
import dev.rumor.api.ExternalNode;
import dev.rumor.api.ServiceChange;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ClientSide;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.TaggedAddress;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.json.ServiceJson;
import dev.rumor.consul.definitions.DefinitionJson;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.wire.entries.ExternalEntry;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.RegistrationCodec;
import dev.rumor.wire.mapping.CatalogMapper;
import dev.rumor.wire.mapping.ServiceMapper;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Each format of a service has its own mapping. A new field fails the first test until a sample sets it, and the
/// other tests until each mapping has it.
class ServiceFieldsTest {

    private static final ServiceDefinition INSTANCE = ServiceDefinition.of("web", 80)
            .withId("web-1")
            .withAddress("192.0.2.1")
            .withTaggedAddresses(Map.of("wan", new TaggedAddress("192.0.2.2", 81)))
            .withTags(List.of("b", "a"))
            .withMeta(Map.of("k", "v"))
            .withWeight(7)
            .withWarningWeight(3)
            .withTagOverride(true);

    private static final CheckDefinition HTTP = CheckDefinition.http("https://web.example/")
            .withId("c1")
            .withName("page")
            .withServiceId("web-1")
            .withNotes("note")
            .withInterval(Duration.ofSeconds(11))
            .withTimeout(Duration.ofSeconds(12))
            .withInitialStatus(CheckStatus.WARNING)
            .withDeregisterAfter(Duration.ofMinutes(13))
            .withMethod("POST")
            .withHeaders(Map.of("Accept", List.of("a:b", "c")))
            .withBody("body")
            .withSkipVerify(true)
            .withTlsServerName("tls.example")
            .withFollowRedirects(true)
            .withSuccessesBeforePassing(2)
            .withFailuresBeforeCritical(5)
            .withFailuresBeforeWarning(4);

    private static final ServiceDefinition SERVICE = INSTANCE.withCheck(HTTP)
            .withCheck(CheckDefinition.tcp("web.example:82").withTls(true))
            .withCheck(CheckDefinition.grpc("web.example:83/api").withTls(true))
            .withCheck(CheckDefinition.ttl(Duration.ofSeconds(14)));

    /// The client protocol refuses scripts.
    private static final ServiceDefinition WITH_SCRIPT =
            SERVICE.withCheck(CheckDefinition.script(List.of("test", "x")));

    private static final byte[] JSON = """
        {"Name": "web", "Port": 80, "ID": "web-1", "Address": "192.0.2.1",
         "TaggedAddresses": {"wan": {"Address": "192.0.2.2", "Port": 81}}, "Tags": ["b", "a"], "Meta": {"k": "v"},
         "Weights": {"Passing": 7, "Warning": 3}, "EnableTagOverride": true,
         "Checks": [
           {"HTTP": "https://web.example/", "CheckID": "c1", "Name": "page", "ServiceID": "web-1", "Notes": "note",
            "Interval": "11s", "Timeout": "12s", "Status": "warning", "DeregisterCriticalServiceAfter": "13m",
            "Method": "POST", "Header": {"Accept": ["a:b", "c"]}, "Body": "body", "TLSSkipVerify": true,
            "TLSServerName": "tls.example", "FollowRedirects": true, "SuccessBeforePassing": 2,
            "FailuresBeforeCritical": 5, "FailuresBeforeWarning": 4},
           {"TCP": "web.example:82", "TCPUseTLS": true, "Interval": "10s"},
           {"GRPC": "web.example:83/api", "GRPCUseTLS": true, "Interval": "10s"},
           {"TTL": "14s"},
           {"Args": ["test", "x"], "Interval": "10s"}]}
        """.getBytes(StandardCharsets.UTF_8);

    /// The other tests compare with `equals`, so this one also shows that it and the copies have each field.
    @Test
    void theSamplesSetEachField() throws ReflectiveOperationException {
        assertThat(fieldsWithoutEffect(List.of(SERVICE), ServiceFieldsTest::copy, service -> service))
                .isEmpty();
        assertThat(fieldsWithoutEffect(WITH_SCRIPT.checks(), check -> check.withId(check.id()), check -> check))
                .isEmpty();
        assertThat(WITH_SCRIPT.checks()).extracting(CheckDefinition::kind).contains(CheckDefinition.Kind.values());
    }

    @Test
    void aRequestKeepsEachField() {
        ServiceChange change = new ServiceChange.Register(SERVICE);
        assertThat(ServiceMapper.fromProtobuf(ClientSide.encode(change))).isEqualTo(change);
    }

    @Test
    void aListOfInstancesKeepsEachField() {
        ServiceInstance instance = listed(INSTANCE);
        CatalogBatch batch = new CatalogBatch(List.of(instance), List.of(instance.member()), true, true);
        assertThat(ClientSide.decode(CatalogMapper.toProtobuf(batch))).isEqualTo(batch);
    }

    @Test
    void aStoredEntryKeepsEachField() {
        List<Registration.Check> checks = WITH_SCRIPT.checks().stream()
                .map(check -> check.withServiceId(INSTANCE.id()))
                .map(check -> new Registration.Check(state(check), check, true, true))
                .toList();
        Registration entry = new Registration(INSTANCE, true, Map.of(), checks);
        assertThat(RegistrationCodec.decode(RegistrationCodec.encode(entry, plain -> plain), Optional::of))
                .isEqualTo(entry);
    }

    @Test
    void anExternalEntryKeepsEachField() {
        ExternalEntry entry =
                new ExternalEntry(new ExternalNode("db", "", "192.0.2.3", Map.of(), Map.of()), INSTANCE, null);
        assertThat(ExternalEntry.decode(entry.encode())).isEqualTo(entry);
    }

    @Test
    void jsonCanSetEachField() {
        assertThat(DefinitionJson.service(JsonFields.parse(JSON))).isEqualTo(WITH_SCRIPT);
        assertThat(DefinitionJson.nativeService(JsonFields.parse(JSON))).isEqualTo(WITH_SCRIPT);
    }

    /// The output has the states of the checks instead of their definitions.
    @Test
    void theJsonOutputOmitsOnlyTheListedFields() throws ReflectiveOperationException {
        assertThat(fieldsWithoutEffect(
                        List.of(SERVICE),
                        ServiceFieldsTest::copy,
                        service -> ServiceJson.instances(List.of(listed(service)))))
                .containsExactlyInAnyOrder("checks", "warningWeight", "tagOverride");
    }

    /// The fields that can be reset to their defaults in all samples without a change of the output.
    private static <T> List<String> fieldsWithoutEffect(List<T> samples, UnaryOperator<T> copy, Function<T, ?> output)
            throws ReflectiveOperationException {
        Field holder = samples.getFirst().getClass().getDeclaredField("fields");
        holder.setAccessible(true);
        Constructor<?> defaults = holder.getType().getDeclaredConstructor();
        defaults.setAccessible(true);
        List<String> names = new ArrayList<>();
        for (Field field : holder.getType().getDeclaredFields()) {
            if (field.isSynthetic()) {
                continue;
            }
            field.setAccessible(true);
            boolean hasEffect = false;
            for (T sample : samples) {
                T reset = copy.apply(sample);
                field.set(holder.get(reset), field.get(defaults.newInstance()));
                hasEffect |= !output.apply(reset).equals(output.apply(copy.apply(sample)));
            }
            if (!hasEffect) {
                names.add(field.getName());
            }
        }
        return names;
    }

    private static ServiceDefinition copy(ServiceDefinition service) {
        return service.withId(service.id());
    }

    private static CheckState state(CheckDefinition check) {
        return new Contents.OfCheckState(
                        check.id(),
                        check.name(),
                        check.kind().label(),
                        CheckStatus.PASSING,
                        check.notes(),
                        "output",
                        check.serviceId())
                .result();
    }

    private static ServiceInstance listed(ServiceDefinition service) {
        List<CheckState> checks = List.of(state(HTTP));
        CatalogMember member = new Contents.OfCatalogMember(
                        "n1",
                        "n1~000001",
                        "192.0.2.4",
                        7400,
                        "0.4.0",
                        Map.of("zone", "a"),
                        true,
                        checks,
                        Instant.ofEpochMilli(1))
                .result();
        return new Contents.OfServiceInstance(member, service, checks, CheckStatus.WARNING, Instant.ofEpochMilli(2))
                .result();
    }
}
