package dev.rumor.wire.entries;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.TaggedAddress;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.wire.OlderServices;
import dev.rumor.proto.entries.v1.AddressEntry;
import dev.rumor.proto.entries.v1.CheckEntry;
import dev.rumor.proto.entries.v1.PrivateCheck;
import dev.rumor.proto.entries.v1.RegistrationEntry;
import dev.rumor.wire.entries.Registration.Check;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Converts a [Registration] to the value of its system entry, and back.
@NullMarked
public final class RegistrationCodec {

    /// Far more than a valid list has. It only limits the memory.
    static final int MAX_ELEMENTS = 4_096;

    private static final FieldLimits LIMITS = new FieldLimits(RegistrationEntry.getDescriptor())
            .withLists(RegistrationEntry.getDescriptor(), MAX_ELEMENTS);

    private RegistrationCodec() {}

    /// @param encrypt hides the definitions of checks from other members
    public static byte[] encode(Registration registration, UnaryOperator<byte[]> encrypt) {
        RegistrationEntry.Builder entry = RegistrationEntry.newBuilder().setFromFile(registration.isFromFile());
        ServiceDefinition service = registration.service();
        if (service != null) {
            entry.setName(service.name())
                    .setId(service.id())
                    .setAddress(service.address())
                    .setPort(service.port())
                    .addAllTags(OlderServices.firstTags(service.tags()))
                    .addAllMoreTags(OlderServices.moreTags(service.tags()))
                    .putAllMeta(service.meta())
                    .setWeight(service.weight())
                    .setWarningWeight(service.warningWeight())
                    .setTagOverride(service.tagOverride());
            service.taggedAddresses()
                    .forEach((name, each) -> entry.putTaggedAddresses(
                            name,
                            AddressEntry.newBuilder()
                                    .setAddress(each.address())
                                    .setPort(each.port())
                                    .build()));
        }
        registration.memberTags().forEach((name, value) -> entry.addTags(name + "=" + value));
        registration.checks().forEach(check -> entry.addChecks(encode(check, encrypt)));
        return entry.build().toByteArray();
    }

    private static CheckEntry encode(Check check, UnaryOperator<byte[]> encrypt) {
        CheckState state = check.state();
        CheckDefinition definition = check.definition();
        CheckEntry.Builder entry = CheckEntry.newBuilder();
        if (definition != null) {
            ByteString encrypted = ByteString.copyFrom(encrypt.apply(encode(definition)));
            if (OlderServices.knows(definition.kind().label())) {
                entry.setEncryptedDefinition(encrypted);
            } else {
                entry.setEncryptedNewerDefinition(encrypted);
            }
        }
        return entry.setId(state.id())
                .setName(state.name())
                .setKind(state.kind())
                .setStatus(state.status().label())
                .setNotes(state.notes())
                .setOutput(state.output())
                .setSeparate(check.isSeparate())
                .setFromFile(check.isFromFile())
                .build();
    }

    private static byte[] encode(CheckDefinition check) {
        PrivateCheck.Builder fields = PrivateCheck.newBuilder()
                .setTarget(check.target())
                .setTtlMs(check.ttl().toMillis())
                .setIntervalMs(check.interval().toMillis())
                .setTimeoutMs(check.timeout().toMillis())
                .setDeregisterAfterMs(check.deregisterAfter().toMillis())
                .setInitialStatus(check.initialStatus().label())
                .setMethod(check.method())
                .setBody(check.body())
                .setSkipVerify(check.skipVerify())
                .setTls(check.usesTls())
                .setTlsServerName(check.tlsServerName())
                .setFollowRedirects(check.followsRedirects())
                .setSuccessesBeforePassing(check.successesBeforePassing())
                .setFailuresBeforeWarning(check.failuresBeforeWarning())
                .setFailuresBeforeCritical(check.failuresBeforeCritical())
                .addAllArgs(check.args());
        check.headers().forEach((name, values) -> values.forEach(value -> fields.addHeaders(name + ":" + value)));
        return fields.build().toByteArray();
    }

    /// @param decrypt returns nothing if this node lacks the key
    /// @throws IllegalArgumentException if the value is malformed or exceeds a limit
    public static Registration decode(byte[] value, Function<byte[], Optional<byte[]>> decrypt) {
        try {
            RegistrationEntry entry =
                    ProtobufCodec.parse(ByteBuffer.wrap(value), LIMITS, RegistrationEntry.getDefaultInstance());
            ServiceDefinition service = entry.getName().isEmpty() ? null : service(entry);
            List<Check> checks = new ArrayList<>();
            for (CheckEntry check : entry.getChecksList()) {
                CheckState state = state(check, service == null ? "" : service.id());
                ByteString encrypted = check.getEncryptedDefinition().isEmpty()
                        ? check.getEncryptedNewerDefinition()
                        : check.getEncryptedDefinition();
                Optional<byte[]> plain = decrypt.apply(encrypted.toByteArray());
                CheckDefinition definition =
                        plain.isEmpty() ? null : definition(PrivateCheck.parseFrom(plain.get()), state);
                checks.add(new Check(state, definition, check.getSeparate(), check.getFromFile()));
            }
            return service == null
                    ? new Registration(null, false, ServiceLimits.memberTags(entry.getTagsList()), checks)
                    : new Registration(service, entry.getFromFile(), Map.of(), checks);
        } catch (InvalidProtocolBufferException | MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static ServiceDefinition service(RegistrationEntry entry) {
        Map<String, TaggedAddress> addresses = new TreeMap<>();
        entry.getTaggedAddressesMap()
                .forEach((name, each) -> addresses.put(name, new TaggedAddress(each.getAddress(), each.getPort())));
        return ServiceDefinition.of(entry.getName(), entry.getPort())
                .withTaggedAddresses(addresses)
                .withId(entry.getId())
                .withAddress(entry.getAddress())
                .withTags(OlderServices.allTags(entry.getTagsList(), entry.getMoreTagsList()))
                .withMeta(entry.getMetaMap())
                .withWeight(entry.getWeight())
                .withWarningWeight(entry.getWarningWeight())
                .withTagOverride(entry.getTagOverride());
    }

    private static CheckState state(CheckEntry check, String serviceId) {
        return new Contents.OfCheckState(
                        check.getId(),
                        check.getName(),
                        check.getKind(),
                        CheckStatus.parse(check.getStatus()),
                        check.getNotes(),
                        check.getOutput(),
                        serviceId)
                .result();
    }

    private static CheckDefinition definition(PrivateCheck fields, CheckState state) {
        Map<String, List<String>> headers = new TreeMap<>();
        for (String header : fields.getHeadersList()) {
            String[] parts = header.split(":", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("a header of a check has no colon");
            }
            headers.computeIfAbsent(parts[0], name -> new ArrayList<>()).add(parts[1]);
        }
        CheckDefinition check =
                switch (CheckDefinition.Kind.valueOf(state.kind().toUpperCase(Locale.ROOT))) {
                    case HTTP -> CheckDefinition.http(fields.getTarget());
                    case TCP -> CheckDefinition.tcp(fields.getTarget());
                    case GRPC -> CheckDefinition.grpc(fields.getTarget());
                    case SCRIPT -> CheckDefinition.script(fields.getArgsList());
                    case TTL -> CheckDefinition.ttl(Duration.ofMillis(fields.getTtlMs()));
                };
        return check.withId(state.id())
                .withName(state.name())
                .withServiceId(state.serviceId())
                .withNotes(state.notes())
                .withInterval(Duration.ofMillis(fields.getIntervalMs()))
                .withTimeout(Duration.ofMillis(fields.getTimeoutMs()))
                .withDeregisterAfter(Duration.ofMillis(fields.getDeregisterAfterMs()))
                .withInitialStatus(CheckStatus.parse(fields.getInitialStatus()))
                .withMethod(fields.getMethod())
                .withHeaders(headers)
                .withBody(fields.getBody())
                .withSkipVerify(fields.getSkipVerify())
                .withTls(fields.getTls())
                .withTlsServerName(fields.getTlsServerName())
                .withFollowRedirects(fields.getFollowRedirects())
                .withSuccessesBeforePassing(Math.max(1, fields.getSuccessesBeforePassing()))
                .withFailuresBeforeCritical(Math.max(1, fields.getFailuresBeforeCritical()))
                .withFailuresBeforeWarning(Math.max(1, fields.getFailuresBeforeWarning()));
    }
}
