package dev.rumor.client.jobs;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.cli.state.InstanceLine;
import dev.rumor.client.cli.state.InstanceList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// A healthy instance, with only the fields that a template can read.
@NullMarked
record Instance(
        Map<String, String> texts,
        int port,
        int weight,
        List<String> tags,
        Map<String, String> meta,
        Map<String, String> memberTags) {

    /// The healthy instances by their [#key].
    static Map<String, Instance> healthy(List<ServiceInstance> all) {
        Map<String, Instance> healthy = new HashMap<>();
        all.stream()
                .filter(ServiceInstance::isHealthy)
                .map(Instance::of)
                .forEach(each -> healthy.put(each.key(), each));
        return healthy;
    }

    private static Instance of(ServiceInstance instance) {
        Map<String, String> texts = Map.of(
                "service",
                instance.name(),
                "id",
                instance.id(),
                "member",
                instance.member().name(),
                "address",
                instance.address(),
                "endpoint",
                InstanceLine.endpoint(instance),
                "status",
                instance.status().name().toLowerCase(Locale.ROOT));
        ServiceDefinition definition = instance.definition();
        return new Instance(
                texts,
                instance.port(),
                InstanceLine.weight(instance),
                definition.tags(),
                definition.meta(),
                instance.member().tags());
    }

    /// Orders the instances, and names them in messages.
    String key() {
        return service() + "/" + memberAndId();
    }

    String memberAndId() {
        return texts.get("member") + "/" + texts.get("id");
    }

    String service() {
        return texts.getOrDefault("service", "").toLowerCase(Locale.ROOT);
    }

    InstanceList.Line line() {
        return new InstanceList.Line("", texts.getOrDefault("address", ""), port, "");
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new TreeMap<>(texts);
        fields.put("port", (long) port);
        fields.put("weight", (long) weight);
        fields.put("tags", tags);
        fields.put("meta", new TreeMap<>(meta));
        fields.put("member_tags", new TreeMap<>(memberTags));
        return fields;
    }
}
