package dev.rumor.state.entry;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Estimates the heap for the objects that every member decodes from a system entry: an instance in the catalogue, or
/// a rollout. It depends only on the stored bytes, so it also covers the entries of older releases.
@NullMarked
final class DerivedMemory {

    private static final String SERVICES = "/services/";

    /// The definition, its places in the indexes, and most of a service that has no other instance.
    private static final int INSTANCE_BYTES = 1_200;

    /// The same for a node, an instance or a check without a member, whose decoded entry is kept too.
    private static final int EXTERNAL_BYTES = 1_800;

    /// A string and the reference to it, without its characters.
    private static final int STRING_BYTES = 44;

    /// The previous and the staged entry of a key, without their values.
    private static final int ROLLOUT_KEY_BYTES = 500;

    private static final int ROLLOUT_MEMBER_BYTES = 100;

    /// Protobuf's tags of `RegistrationEntry.checks` and `CheckEntry.encrypted_definition`, see entries.proto.
    private static final int CHECK = 11 << 3 | 2;

    private static final int CHECK_DEFINITION = 9 << 3 | 2;

    private DerivedMemory() {}

    static long of(String key, byte @Nullable [] value) {
        if (value == null || !SystemKeys.contains(key)) {
            return 0;
        }
        if (SystemKeys.isExternal(key)) {
            return EXTERNAL_BYTES + 2L * (key.length() + value.length);
        }
        try {
            if (SystemKeys.isOwned(key) && key.startsWith(SERVICES, key.indexOf('/', key.indexOf('/') + 1))) {
                return ofRegistration(new Decoder(value));
            }
            return RolloutKeys.isDefinition(key) ? ofRollout(Decoder.begin(value)) : 0;
        } catch (InvalidStateException malformed) {
            return INSTANCE_BYTES + value.length;
        }
    }

    /// Tags and metadata remain UTF-8, with two bytes for each offset.
    private static long ofRegistration(Decoder entry) throws InvalidStateException {
        long memory = INSTANCE_BYTES;
        while (entry.hasMore()) {
            long tag = entry.number();
            byte[] content = content(tag, entry);
            memory += tag == CHECK ? ofCheck(new Decoder(content)) : 2 + content.length;
        }
        return memory;
    }

    /// Only the owner decodes the definition, and it has a separate limit for that.
    private static long ofCheck(Decoder check) throws InvalidStateException {
        long memory = STRING_BYTES;
        while (check.hasMore()) {
            long tag = check.number();
            byte[] content = content(tag, check);
            memory += tag == CHECK_DEFINITION || content.length == 0 ? 0 : ofString(content);
        }
        return memory;
    }

    /// One character outside Latin-1 doubles the size of all others.
    private static long ofString(byte[] utf8) {
        for (byte each : utf8) {
            if (each < 0) {
                return STRING_BYTES + 2L * utf8.length;
            }
        }
        return STRING_BYTES + utf8.length;
    }

    /// Reads a field by its wire type. A varint has no content.
    private static byte[] content(long tag, Decoder message) throws InvalidStateException {
        return switch ((int) tag & 7) {
            case 1 -> message.raw(Long.BYTES);
            case 2 -> message.bytes();
            case 5 -> message.raw(Integer.BYTES);
            default -> {
                message.number();
                yield new byte[0];
            }
        };
    }

    /// Follows the format of `RolloutDefinition`, but keeps no object.
    private static long ofRollout(Decoder definition) throws InvalidStateException {
        long memory = ofString(definition.bytes());
        for (long keys = definition.number(); keys > 0; keys--) {
            memory += ofRolloutKey(definition.entry());
            memory += KeyEntry.memory(definition.value())
                    + definition.attributes().bytes().length;
        }
        for (long stages = definition.number(); stages > 0; stages--) {
            memory += ofString(definition.bytes());
        }
        for (long members = definition.number("number of members", 1 << 20); members > 0; members--) {
            memory += ROLLOUT_MEMBER_BYTES;
            definition.origin();
            definition.list(2, definition::number);
        }
        definition.list(2, definition::number);
        if (definition.hasMore()) {
            for (long skipped = definition.number(); skipped > 0; skipped--) {
                definition.number();
                memory += ofRolloutKey(definition.entry());
            }
            for (long groups = definition.number(); groups > 0; groups--) {
                memory += ofString(definition.bytes());
            }
        }
        return memory;
    }

    private static long ofRolloutKey(KeyEntry base) {
        return ROLLOUT_KEY_BYTES
                + base.key().length()
                + base.otherWriters() * KeyEntry.WRITER_BYTES
                + KeyEntry.memory(base.value())
                + base.attributes().bytes().length;
    }
}
