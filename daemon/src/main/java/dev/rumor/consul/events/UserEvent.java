package dev.rumor.consul.events;

import dev.rumor.api.Catalog;
import dev.rumor.client.ServiceInstance;
import dev.rumor.consul.syntax.BoundedRegex;
import dev.rumor.consul.syntax.JsonBytes;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.http.HttpError;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import tools.jackson.core.JsonGenerator;

/// An event of `consul event`. Its JSON is also the payload of the broadcast.
record UserEvent(UUID id, String name, byte[] payload, String nodeFilter, String serviceFilter, String tagFilter) {

    static final String TOPIC = "consul.event";
    static final int MAX_PAYLOAD_BYTES = 4 << 10;

    private static final int MAX_NAME_LENGTH = 256;

    /// Consul's watcher computes the index from the id, and delivers all events again if the index falls.
    static UUID idOf(long index) {
        long random = ThreadLocalRandom.current().nextLong();
        return new UUID(random, random ^ index);
    }

    long index() {
        return id.getMostSignificantBits() ^ id.getLeastSignificantBits();
    }

    /// Empty if another program has broadcast something else with the topic.
    static Optional<UserEvent> decode(byte[] record) {
        try {
            JsonFields fields = JsonFields.parse(record);
            UserEvent event = new UserEvent(
                    UUID.fromString(fields.text("ID")),
                    fields.text("Name"),
                    fields.bytes("Payload"),
                    fields.text("NodeFilter"),
                    fields.text("ServiceFilter"),
                    fields.text("TagFilter"));
            event.check();
            return Optional.of(event);
        } catch (IllegalArgumentException | HttpError invalid) {
            return Optional.empty();
        }
    }

    void check() {
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            throw HttpError.invalid("the name of an event must have 1 to " + MAX_NAME_LENGTH + " characters");
        } else if (payload.length > MAX_PAYLOAD_BYTES) {
            throw HttpError.invalid("the payload of an event can have at most " + MAX_PAYLOAD_BYTES + " bytes");
        } else if (serviceFilter.isEmpty() && !tagFilter.isEmpty()) {
            throw HttpError.invalid("the parameter 'tag' needs the parameter 'service'");
        }
        recipients();
    }

    boolean hasFilter() {
        return !nodeFilter.isEmpty() || !serviceFilter.isEmpty();
    }

    /// Tests whether the event is for the member that has this catalogue.
    Predicate<Catalog> recipients() {
        Predicate<String> node = BoundedRegex.compile("node", nodeFilter);
        Predicate<String> service = BoundedRegex.compile("service", serviceFilter);
        Predicate<String> tag = BoundedRegex.compile("tag", tagFilter);
        Predicate<ServiceInstance> matches = each -> (service.test(each.name()) || service.test(each.id()))
                && (tagFilter.isEmpty() || each.definition().tags().stream().anyMatch(tag));
        return catalog -> node.test(catalog.self().name())
                && (serviceFilter.isEmpty()
                        || catalog.instancesOf(catalog.self()).stream().anyMatch(matches));
    }

    void write(JsonGenerator json) {
        json.writeStartObject();
        json.writeStringProperty("ID", id.toString());
        json.writeStringProperty("Name", name);
        JsonBytes.writeBytes(json, "Payload", payload);
        json.writeStringProperty("NodeFilter", nodeFilter);
        json.writeStringProperty("ServiceFilter", serviceFilter);
        json.writeStringProperty("TagFilter", tagFilter);
        json.writeNumberProperty("Version", 1);
        json.writeName("LTime");
        json.writeNumber(Long.toUnsignedString(index()));
        json.writeEndObject();
    }
}
