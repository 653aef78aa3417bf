package dev.rumor.state.rollout;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.SystemKeys;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The part of a rollout that never changes.
///
/// @param targets in the order of their stages
@NullMarked
record RolloutDefinition(
        String starter, List<Item> items, List<String> stages, List<Target> targets, Duration soak, int tolerated) {

    static final int MAX_STAGES = 32;
    static final int MAX_BYTES = 4 << 20;
    static final Duration MAX_SOAK = Duration.ofDays(30);

    /// @param base the stable entry at the start; a tombstone if the key did not exist
    /// @param value null to delete the key
    record Item(KeyEntry base, byte @Nullable [] value, Attributes attributes) {

        String key() {
            return base.key();
        }
    }

    record Target(Origin origin, int stage, boolean hasGates) {}

    List<String> keys() {
        return items.stream().map(Item::key).toList();
    }

    byte[] encode() {
        Encoder encoder = Encoder.begin(Format.TAGGED).text(starter);
        encoder.list(items, each -> encoder.entry(each.base).value(each.value).attributes(each.attributes));
        encoder.list(stages, encoder::text);
        encoder.list(
                targets, each -> encoder.origin(each.origin).number(each.stage).number(each.hasGates ? 1 : 0));
        return encoder.number(soak.toMillis()).number(tolerated).toBytes();
    }

    static RolloutDefinition decode(byte[] bytes) throws InvalidStateException {
        Decoder decoder = Decoder.begin(bytes);
        String starter = decoder.text();
        List<Item> items =
                decoder.list(decoder.number(), () -> new Item(decoder.entry(), decoder.value(), decoder.attributes()));
        List<String> stages = decoder.list(decoder.number("number of stages", MAX_STAGES), decoder::text);
        List<Target> targets = decoder.list(
                decoder.number(),
                () -> new Target(
                        decoder.origin(), (int) decoder.number("stage", stages.size() - 1), decoder.number() != 0));
        if (items.isEmpty() || targets.isEmpty() || items.stream().anyMatch(each -> SystemKeys.contains(each.key()))) {
            throw new InvalidStateException("a rollout needs members, and changes only the keys of clients");
        }
        Duration soak = Duration.ofMillis(decoder.number("soak time", MAX_SOAK.toMillis()));
        int tolerated = (int) decoder.number("number of tolerated members", Integer.MAX_VALUE);
        return new RolloutDefinition(starter, items, List.copyOf(stages), targets, soak, tolerated);
    }
}
