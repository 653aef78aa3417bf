package dev.rumor.client.json;

import dev.rumor.client.CheckState;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.TaggedAddress;
import dev.rumor.client.text.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The JSON format of instances and checks, for the commands and for HTTP.
@NullMarked
public final class ServiceJson {

    private ServiceJson() {}

    public static String instances(List<ServiceInstance> instances) {
        return JsonObject.array(instances.stream().map(ServiceJson::instance).toList());
    }

    /// The checks include those of the member, which have an empty `service_id`.
    public static JsonObject instance(ServiceInstance instance) {
        List<JsonObject> checks = Stream.concat(instance.checks().stream(), instance.member().checks().stream())
                .map(ServiceJson::check)
                .toList();
        JsonObject json = new JsonObject()
                .put("name", instance.name())
                .put("id", instance.id())
                .put("member", instance.member().name())
                .put("address", instance.address())
                .put("port", instance.port())
                .put("status", instance.status().label())
                .put("tags", instance.definition().tags())
                .put("meta", pairs(instance.definition().meta()))
                .put("weight", instance.definition().weight())
                .put("member_tags", pairs(instance.member().tags()))
                .put("member_absent", instance.member().isAbsent())
                .put("external", instance.member().isExternal())
                .put("checks", checks);
        Map<String, TaggedAddress> addresses = instance.definition().taggedAddresses();
        return addresses.isEmpty() ? json : json.put("tagged_addresses", addresses(addresses));
    }

    private static JsonObject addresses(Map<String, TaggedAddress> addresses) {
        JsonObject json = new JsonObject();
        addresses.forEach((name, each) ->
                json.put(name, new JsonObject().put("address", each.address()).put("port", each.port())));
        return json;
    }

    public static JsonObject check(CheckState check) {
        return new JsonObject()
                .put("id", check.id())
                .put("name", check.name())
                .put("kind", check.kind())
                .put("status", check.status().label())
                .put("notes", check.notes())
                .put("output", check.output())
                .put("service_id", check.serviceId());
    }

    /// Metadata, or the tags of a member.
    public static JsonObject pairs(Map<String, String> pairs) {
        JsonObject json = new JsonObject();
        pairs.forEach(json::put);
        return json;
    }
}
