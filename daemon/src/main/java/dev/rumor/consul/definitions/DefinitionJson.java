package dev.rumor.consul.definitions;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.TaggedAddress;
import dev.rumor.consul.syntax.JsonFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Reads Consul's definitions of services and checks. Each method throws an [IllegalArgumentException] with a
/// sentence for the user.
public final class DefinitionJson {

    private static final String NO_MESH = "Rumor has no service mesh";

    private DefinitionJson() {}

    public static ServiceDefinition service(JsonFields json) {
        return service(json, CheckJson.CONSUL);
    }

    public static CheckDefinition check(JsonFields json) {
        return CheckJson.CONSUL.read(json);
    }

    /// For Rumor's own HTTP API, whose checks follow redirects only on request.
    public static ServiceDefinition nativeService(JsonFields json) {
        return service(json, CheckJson.NATIVE);
    }

    public static CheckDefinition nativeCheck(JsonFields json) {
        return CheckJson.NATIVE.read(json);
    }

    private static ServiceDefinition service(JsonFields json, CheckJson checks) {
        ServiceDefinition service = instance(json, "Name")
                .withChecks(Stream.concat(json.blocks("Check").stream(), json.objects("Checks").stream())
                        .filter(check -> !check.isZero())
                        .map(check -> check.read(checks::read))
                        .toList());
        json.refuseOthers(
                "a service has Name, ID, Address, Port, TaggedAddresses, Tags, Meta, Weights, Check and Checks",
                "Token");
        return service;
    }

    /// Reads a service without its checks. The caller refuses the remaining fields.
    public static ServiceDefinition instance(JsonFields json, String nameField) {
        refuseMesh(json);
        requireDefaultNamespace(json);
        refuse(json, "SocketPath", "an instance has an Address and a Port; put the path into Meta");
        refuse(json, "Ports", "use Port, and TaggedAddresses or further instances for the other ports");
        json.object("Locality"); // only a mesh uses it
        ServiceDefinition service = ServiceDefinition.of(json.text(nameField), json.integer("Port"))
                .withId(json.text("ID"))
                .withAddress(json.text("Address"))
                .withTaggedAddresses(taggedAddresses(json))
                .withTags(json.texts("Tags"))
                .withMeta(json.textMap("Meta"))
                .withTagOverride(json.flag("EnableTagOverride"));
        return withWeights(service, json.object("Weights"));
    }

    /// In Consul, a missing weight is 1 in a file, and 0 in a request.
    private static ServiceDefinition withWeights(ServiceDefinition service, JsonFields weights) {
        int missing = weights.line() > 0 ? 1 : 0;
        int passing = weights.has("Passing") ? weights.integer("Passing") : missing;
        int warning = weights.has("Warning") ? weights.integer("Warning") : missing;
        return passing == 0 && weights.isZero()
                ? service
                : service.withWeight(passing).withWarningWeight(warning);
    }

    private static Map<String, TaggedAddress> taggedAddresses(JsonFields json) {
        Map<String, TaggedAddress> addresses = new HashMap<>();
        json.objectMap("TaggedAddresses").forEach((name, each) -> {
            addresses.put(name, new TaggedAddress(each.text("Address"), each.integer("Port")));
            each.refuseOthers("a tagged address has Address and Port");
        });
        return addresses;
    }

    private static void refuseMesh(JsonFields json) {
        if (!json.text("Kind").equalsIgnoreCase("typical")) {
            refuse(json, "Kind", NO_MESH);
        }
        refuse(json, "Proxy", NO_MESH);
        JsonFields connect = json.object("Connect");
        // An empty object is enough to request a sidecar.
        if (connect.has("SidecarService")) {
            throw connect.invalid("SidecarService", "is not supported: " + NO_MESH);
        }
        connect.refuseOthers(NO_MESH);
    }

    public static void requireDefaultNamespace(JsonFields json) {
        for (String name : List.of("Namespace", "Partition")) {
            if (!json.text(name).equalsIgnoreCase("default")) {
                refuse(json, name, "Rumor has only the namespace and the partition 'default'");
            }
        }
    }

    static void refuse(JsonFields json, String name, String reason) {
        if (json.isSet(name)) {
            throw json.invalid(name, "is not supported: " + reason);
        }
    }
}
