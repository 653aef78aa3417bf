package dev.rumor.wire.entries;

import com.google.protobuf.ByteString;
import dev.rumor.api.ExternalNode;
import dev.rumor.api.ExternalNode.Check;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.internal.Contents;
import dev.rumor.proto.entries.v1.ExternalValue;
import dev.rumor.proto.entries.v1.StatedCheck;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An external node, one of its instances, or one of its checks. Each is a system entry of its own, so concurrent
/// writes of different parts do not replace each other.
///
/// @param node an instance or a check repeats its name and address, because the entry of the node can be late or
///     deleted concurrently
@NullMarked
public record ExternalEntry(
        ExternalNode node,
        @Nullable ServiceDefinition service,
        @Nullable Check check) {

    private static final List<CheckStatus> STATUSES =
            List.of(CheckStatus.PASSING, CheckStatus.WARNING, CheckStatus.CRITICAL);

    private static final FieldLimits LIMITS = new FieldLimits(ExternalValue.getDescriptor())
            .withLists(ExternalValue.getDescriptor(), RegistrationCodec.MAX_ELEMENTS);

    public ExternalEntry {
        if (service != null || check != null) {
            node = new ExternalNode(node.name(), "", node.address(), Map.of(), Map.of());
        }
    }

    public byte[] encode() {
        ExternalValue.Builder value = ExternalValue.newBuilder()
                .setNode(node.name())
                .setAddress(node.address())
                .setId(node.id())
                .putAllTaggedAddresses(node.taggedAddresses())
                .putAllMeta(node.meta());
        if (service != null) {
            Registration instance = new Registration(service, false, Map.of(), List.of());
            value.setService(ByteString.copyFrom(RegistrationCodec.encode(instance, plain -> plain)));
        }
        return (check == null ? value : value.setCheck(encode(check))).build().toByteArray();
    }

    private static StatedCheck.Builder encode(Check check) {
        CheckState state = check.state();
        return StatedCheck.newBuilder()
                .setId(state.id())
                .setName(state.name())
                .setStatus(STATUSES.indexOf(state.status()) + 1)
                .setNotes(state.notes())
                .setOutput(state.output())
                .setServiceId(state.serviceId())
                .setDefinition(check.definition());
    }

    /// @throws IllegalArgumentException if the value is malformed or exceeds a limit
    public static ExternalEntry decode(byte[] bytes) {
        try {
            ExternalValue value =
                    ProtobufCodec.parse(ByteBuffer.wrap(bytes), LIMITS, ExternalValue.getDefaultInstance());
            return new ExternalEntry(
                    new ExternalNode(
                            value.getNode(),
                            value.getId(),
                            value.getAddress(),
                            value.getTaggedAddressesMap(),
                            value.getMetaMap()),
                    RegistrationCodec.decode(value.getService().toByteArray(), _ -> Optional.empty())
                            .service(),
                    value.hasCheck() ? decode(value.getCheck()) : null);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Check decode(StatedCheck check) {
        int index = check.getStatus() - 1;
        CheckState state = new Contents.OfCheckState(
                        check.getId(),
                        check.getName(),
                        Check.KIND,
                        index >= 0 && index < STATUSES.size() ? STATUSES.get(index) : CheckStatus.CRITICAL,
                        check.getNotes(),
                        check.getOutput(),
                        check.getServiceId())
                .result();
        return new Check(state, check.getDefinition());
    }
}
