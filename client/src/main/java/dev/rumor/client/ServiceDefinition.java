package dev.rumor.client;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An instance of a service, as a client registers it.
///
/// A definition is immutable. Each `with` method returns a copy, or throws an [IllegalArgumentException] if the
/// value is outside the [ServiceLimits].
@NullMarked
public final class ServiceDefinition {

    /// Never changed after the constructor of the definition has received it.
    private static final class Fields implements Cloneable {
        String name = "";
        int port;
        String id = "";
        String address = "";

        /// Each value has the form `PORT ADDRESS`, see [PackedTexts].
        Map<String, String> taggedAddresses = Map.of();

        List<String> tags = List.of();
        Map<String, String> meta = Map.of();
        int weight = 1;
        int warningWeight = 1;
        boolean tagOverride;
        List<CheckDefinition> checks = List.of();

        @Override
        protected Fields clone() {
            try {
                return (Fields) super.clone();
            } catch (CloneNotSupportedException impossible) {
                throw new AssertionError(impossible);
            }
        }
    }

    private final Fields fields;

    private ServiceDefinition(Fields fields) {
        this.fields = fields;
    }

    /// @param port 0 if the service has none
    public static ServiceDefinition of(String name, int port) {
        Fields fields = new Fields();
        fields.name = ServiceLimits.serviceName(name);
        fields.port = ServiceLimits.unsignedShort("the port of a service", port, 0);
        return new ServiceDefinition(fields);
    }

    /// The name of the service. Queries ignore its case.
    public String name() {
        return fields.name;
    }

    public int port() {
        return fields.port;
    }

    /// Unique among the instances of a member. The default is the name.
    public String id() {
        return fields.id.isEmpty() ? fields.name : fields.id;
    }

    public ServiceDefinition withId(String id) {
        return with(copy -> copy.id = ServiceLimits.line("the id of an instance", id, ServiceLimits.MAX_ID));
    }

    /// An IP address or a host name; empty for the address of the member.
    public String address() {
        return fields.address;
    }

    /// `0.0.0.0` and `::` become the empty address, because a program that listens on them is reached at its host.
    public ServiceDefinition withAddress(String address) {
        String host = address.isEmpty() ? "" : ServiceLimits.host("the address of a service", address);
        return with(copy -> copy.address = ServiceLimits.isWildcard(host) ? "" : host);
    }

    /// Further addresses, sorted by their names, such as `wan` or `grpc`.
    public Map<String, TaggedAddress> taggedAddresses() {
        if (fields.taggedAddresses.isEmpty()) {
            return Map.of();
        }
        Map<String, TaggedAddress> addresses = new TreeMap<>();
        fields.taggedAddresses.forEach((name, text) -> {
            String[] parts = text.split(" ", 2);
            addresses.put(name, new TaggedAddress(parts[1], Integer.parseInt(parts[0])));
        });
        return Collections.unmodifiableMap(addresses);
    }

    public ServiceDefinition withTaggedAddresses(Map<String, TaggedAddress> addresses) {
        Map<String, String> texts = new TreeMap<>();
        ServiceLimits.taggedAddresses(addresses)
                .forEach((name, each) -> texts.put(name, each.port() + " " + each.address()));
        return with(copy -> copy.taggedAddresses = PackedTexts.copyOf(texts));
    }

    public List<String> tags() {
        return fields.tags;
    }

    public ServiceDefinition withTags(List<String> tags) {
        return with(copy -> copy.tags = ServiceLimits.tags(tags));
    }

    /// Metadata, sorted by name.
    public Map<String, String> meta() {
        return fields.meta;
    }

    public ServiceDefinition withMeta(Map<String, String> meta) {
        return with(copy -> copy.meta = ServiceLimits.pairs("metadata", meta));
    }

    /// The weight in SRV records while the instance is passing. The default is 1.
    public int weight() {
        return fields.weight;
    }

    public ServiceDefinition withWeight(int weight) {
        return with(copy -> copy.weight = ServiceLimits.unsignedShort("the weight", weight, 1));
    }

    /// The weight while the instance has a warning. The default is 1.
    public int warningWeight() {
        return fields.warningWeight;
    }

    public ServiceDefinition withWarningWeight(int warningWeight) {
        return with(copy -> copy.warningWeight = ServiceLimits.unsignedShort("the warning weight", warningWeight, 0));
    }

    /// Consul's `EnableTagOverride`. Rumor only stores it, because no other member can change an instance.
    public boolean tagOverride() {
        return fields.tagOverride;
    }

    public ServiceDefinition withTagOverride(boolean tagOverride) {
        return with(copy -> copy.tagOverride = tagOverride);
    }

    /// An instance without checks is passing while its member is.
    public List<CheckDefinition> checks() {
        return fields.checks;
    }

    public ServiceDefinition withChecks(List<CheckDefinition> checks) {
        ServiceLimits.atMost("checks", checks.size(), ServiceLimits.MAX_CHECKS);
        return with(copy -> copy.checks = List.copyOf(checks));
    }

    /// Adds a check.
    public ServiceDefinition withCheck(CheckDefinition check) {
        return withChecks(Stream.concat(checks().stream(), Stream.of(check)).toList());
    }

    private ServiceDefinition with(Consumer<Fields> change) {
        Fields copy = fields.clone();
        change.accept(copy);
        return new ServiceDefinition(copy);
    }

    private List<Object> values() {
        return List.of(
                name(),
                port(),
                id(),
                address(),
                tags(),
                meta(),
                weight(),
                warningWeight(),
                tagOverride(),
                checks(),
                taggedAddresses());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ServiceDefinition that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return "ServiceDefinition" + values();
    }
}
