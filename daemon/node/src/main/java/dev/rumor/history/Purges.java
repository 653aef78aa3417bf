package dev.rumor.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The keys whose earlier values an admin has removed. Each purge is a permanent system entry, so it also reaches
/// absent members, and applies to records that arrive late or are read again. Any thread can use this class.
public final class Purges {

    static final String NAMES = "purge/";

    private static final String PREFIX = SystemKeys.of(NAMES);

    /// @param kept the timestamp of the value that was current, or 0
    private record Purge(long timestamp, long kept) {
        boolean covers(long write) {
            return write <= timestamp && write != kept;
        }
    }

    private final Map<String, Purge> byKey = new ConcurrentHashMap<>();

    Purges() {}

    /// The name contains a hash, because the key alone can have the maximum length.
    public static Draft draft(String key, StateMap map) {
        KeyEntry entry = map.find(key);
        long kept = entry == null || entry.value() == null ? 0 : entry.version().timestamp();
        byte[] name = key.getBytes(UTF_8);
        ByteBuffer value = ByteBuffer.allocate(Long.BYTES + name.length);
        value.putLong(kept).put(name);
        return Draft.put(PREFIX + HexFormat.of().formatHex(sha256().digest(name)), value.array());
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// Empty unless this entry is a purge.
    static Optional<String> purgedKey(String name, byte @Nullable [] value) {
        return name.startsWith(PREFIX) && value != null && value.length > Long.BYTES
                ? Optional.of(new String(value, Long.BYTES, value.length - Long.BYTES, UTF_8))
                : Optional.empty();
    }

    /// Returns the purged key, if the entry is a purge.
    Optional<String> add(KeyEntry entry) {
        Optional<String> key = purgedKey(entry.key(), entry.value());
        if (key.isPresent()) {
            long kept = ByteBuffer.wrap(entry.value()).getLong();
            byKey.put(key.get(), new Purge(entry.version().timestamp(), kept));
        }
        return key;
    }

    boolean covers(String key, long timestamp) {
        Purge purge = byKey.get(key);
        return purge != null && purge.covers(timestamp);
    }

    /// Returns whether it has removed a value.
    boolean applyTo(Revisions key) {
        Purge purge = byKey.get(key.key());
        boolean hasRemoved = false;
        for (int k = 0; purge != null && k < key.all().size(); k++) {
            Revision each = key.all().get(k);
            if (each.hasValue() && purge.covers(each.timestamp())) {
                key.removeValue(k);
                hasRemoved = true;
            }
        }
        return hasRemoved;
    }
}
