package dev.rumor.consul.catalog;

import static dev.rumor.consul.syntax.JsonShape.BOOLEAN;
import static dev.rumor.consul.syntax.JsonShape.NUMBER;
import static dev.rumor.consul.syntax.JsonShape.TEXT;
import static dev.rumor.consul.syntax.JsonShape.TEXTS;
import static dev.rumor.consul.syntax.JsonShape.TEXT_MAP;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.ExternalNode;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.TaggedAddress;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.consul.syntax.ObjectShape;
import io.netty.util.NetUtil;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/// Consul's JSON objects for nodes, services and checks.
public final class CatalogShapes {

    private static final JsonShape<ServiceDefinition> WEIGHTS = new ObjectShape<ServiceDefinition>()
            .field("Passing", NUMBER, ServiceDefinition::weight)
            .field("Warning", NUMBER, ServiceDefinition::warningWeight);

    private static final JsonShape<Map<String, TaggedAddress>> ADDRESSES =
            new JsonShape.MapOf<>(new ObjectShape<TaggedAddress>()
                    .text("Address", TaggedAddress::address)
                    .field("Port", NUMBER, TaggedAddress::port));

    /// Rumor has no service mesh, but clients use `Kind`, `Proxy` and `Connect` to exclude its proxies.
    private static final JsonShape<ServiceInstance> PROXY = new ObjectShape<ServiceInstance>()
            .constant("MeshGateway", "{}")
            .constant("Expose", "{}")
            .selector("DestinationServiceName", TEXT, _ -> "")
            .selector("DestinationServiceID", TEXT, _ -> "");

    private static final JsonShape<ServiceInstance> CONNECT =
            new ObjectShape<ServiceInstance>().selector("Native", BOOLEAN, _ -> false);

    /// As the agent lists it.
    public static final JsonShape<CheckRow> CHECK = check(_ -> ContentVersion.NONE, ExternalFields.NONE);

    public static final JsonShape<ServiceDefinition> AGENT_SERVICE = agentService();

    final JsonShape<CatalogMember> node;
    final JsonShape<ServiceInstance> service;
    final JsonShape<CheckRow> check;
    final Function<CheckRow, ContentVersion> versionOfCheck;

    /// An element of `/health/service`.
    final JsonShape<ServiceInstance> health;

    /// An element of `/catalog/service`.
    final JsonShape<ServiceInstance> flat;

    CatalogShapes(String datacenter, CatalogVersions versions, ExternalFields external) {
        versionOfCheck = row -> versions.ofCheck(row, external.definition(row));
        check = check(versionOfCheck, external);
        service = instanceFields(new ObjectShape<>(), "", versions)
                .text("Service", ServiceInstance::name)
                .nullIfEmpty("Meta", instance -> instance.definition().meta());
        node = nodeFields(datacenter, "Meta", (CatalogMember member) -> member, external)
                .indexes(member -> versions.ofNode(member, external.node(member)));
        health = new ObjectShape<ServiceInstance>()
                .field("Node", node, ServiceInstance::member)
                .field("Service", service, instance -> instance)
                .field("Checks", new JsonShape.ListOf<>(check), CheckRow::affecting);
        flat = instanceFields(
                        nodeFields(datacenter, "NodeMeta", ServiceInstance::member, external), "Service", versions)
                .text("ServiceKind", _ -> "")
                .text("ServiceName", ServiceInstance::name)
                .field(
                        "ServiceMeta",
                        TEXT_MAP,
                        instance -> instance.definition().meta());
    }

    private static JsonShape<CheckRow> check(Function<CheckRow, ContentVersion> version, ExternalFields external) {
        return new ObjectShape<CheckRow>()
                .indexes(version)
                .text("Node", CheckRow::node)
                .text("CheckID", row -> row.state().id())
                .text("Name", row -> row.state().name())
                .text("Status", row -> row.state().status().label())
                .text("Notes", CheckRow::notes)
                .text("Output", row -> row.state().output())
                .text("ServiceID", row -> row.state().serviceId())
                .text("ServiceName", CheckRow::serviceName)
                .field("ServiceTags", TEXTS, CheckRow::serviceTags)
                .text("Type", row -> row.state().kind())
                .encoded("Definition", external::definition);
    }

    public static ObjectShape<ServiceDefinition> agentService() {
        return definitionFields(new ObjectShape<ServiceDefinition>(), "", service -> service)
                .optional("TaggedAddresses", ADDRESSES, CatalogShapes::serviceAddresses)
                .text("Service", ServiceDefinition::name)
                .field("Meta", TEXT_MAP, ServiceDefinition::meta);
    }

    /// Like the id of a Consul node, it lasts as long as the data directory.
    public static String nodeId(CatalogMember member) {
        return UUID.nameUUIDFromBytes(member.origin().getBytes(UTF_8)).toString();
    }

    public static Map<String, String> nodeMeta(CatalogMember member) {
        if (member.isExternal()) {
            return member.tags();
        }
        Map<String, String> meta = new HashMap<>(member.tags());
        meta.putIfAbsent("consul-network-segment", "");
        return meta;
    }

    private static <T> ObjectShape<T> nodeFields(
            String datacenter, String meta, Function<T, CatalogMember> member, ExternalFields external) {
        Function<CatalogMember, Map<String, String>> addresses =
                each -> external.node(each).map(ExternalNode::taggedAddresses).orElseGet(() -> nodeAddresses(each));
        return new ObjectShape<T>()
                .text(
                        "ID",
                        member.andThen(each ->
                                external.node(each).map(ExternalNode::id).orElseGet(() -> nodeId(each))))
                .text("Node", member.andThen(CatalogMember::name))
                .text("Address", member.andThen(CatalogMember::address))
                .text("Datacenter", _ -> datacenter)
                .nullIfEmpty("TaggedAddresses", member.andThen(addresses))
                .nullIfEmpty(meta, member.andThen(CatalogShapes::nodeMeta));
    }

    private static ObjectShape<ServiceInstance> instanceFields(
            ObjectShape<ServiceInstance> shape, String prefix, CatalogVersions versions) {
        return definitionFields(shape, prefix, ServiceInstance::definition)
                .optional(prefix + "TaggedAddresses", ADDRESSES, CatalogShapes::instanceAddresses)
                .indexes(versions::ofInstance)
                .field(prefix + "Proxy", PROXY, instance -> instance)
                .field(prefix + "Connect", CONNECT, instance -> instance);
    }

    private static <T> ObjectShape<T> definitionFields(
            ObjectShape<T> shape, String prefix, Function<T, ServiceDefinition> service) {
        return shape.text(prefix + "ID", service.andThen(ServiceDefinition::id))
                .selector(prefix + "Kind", TEXT, _ -> "")
                .field(prefix + "Tags", TEXTS, service.andThen(ServiceDefinition::tags))
                .text(prefix + "Address", service.andThen(ServiceDefinition::address))
                .field(prefix + "Port", NUMBER, service.andThen(ServiceDefinition::port))
                .field(prefix + "Weights", WEIGHTS, service)
                .field(prefix + "EnableTagOverride", BOOLEAN, service.andThen(ServiceDefinition::tagOverride));
    }

    private static Map<String, String> nodeAddresses(CatalogMember member) {
        Map<String, String> addresses = new HashMap<>(tagged(member.address(), member.address()));
        addresses.put("lan", member.address());
        addresses.put("wan", member.address());
        return addresses;
    }

    private static Map<String, TaggedAddress> instanceAddresses(ServiceInstance instance) {
        ServiceDefinition service = instance.definition();
        return instance.member().isExternal() ? service.taggedAddresses() : serviceAddresses(service);
    }

    /// A Consul agent adds the address of the instance under the names that the definition does not use.
    private static Map<String, TaggedAddress> serviceAddresses(ServiceDefinition service) {
        Map<String, TaggedAddress> addresses =
                new HashMap<>(tagged(service.address(), new TaggedAddress(service.address(), service.port())));
        addresses.putAll(service.taggedAddresses());
        return addresses;
    }

    private static <V> Map<String, V> tagged(String address, V value) {
        if (NetUtil.isValidIpV4Address(address)) {
            return Map.of("lan_ipv4", value, "wan_ipv4", value);
        }
        return address.contains(":") ? Map.of("lan_ipv6", value, "wan_ipv6", value) : Map.of();
    }
}
