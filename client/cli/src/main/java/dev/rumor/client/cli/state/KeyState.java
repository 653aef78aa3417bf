package dev.rumor.client.cli.state;

import dev.rumor.client.wire.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// All keys of a watch with their values, at one moment.
///
/// @param id the same on all hosts that have the same values from the same writes
/// @param hadKeys whether the watch has received any value; otherwise, the node may have lost its data
/// @param liveCursor describes these values, also if the watch had no keys
/// @param withdrawals how often a rollout has withdrawn its values since the watch began
/// @param instances the lines of the only value, in a watch of a service
public record KeyState(
        String id,
        SortedMap<String, byte[]> values,
        boolean hadKeys,
        String cursor,
        String liveCursor,
        int withdrawals,
        KeyWrites writes,
        InstanceList instances) {

    private static final int ID_BYTES = 6;

    public static KeyState of(KeyWrites writes, boolean hadKeys, String cursor, String liveCursor, int withdrawals) {
        MessageDigest digest = Sha256.newDigest();
        SortedMap<String, byte[]> values = new TreeMap<>();
        writes.values().forEach((key, value) -> {
            digest.update((key + "\n" + value.id() + "\n").getBytes(StandardCharsets.UTF_8));
            values.put(key, value.value());
        });
        String id = HexFormat.of().formatHex(digest.digest(), 0, ID_BYTES);
        return new KeyState(
                id,
                Collections.unmodifiableSortedMap(values),
                hadKeys,
                cursor,
                liveCursor,
                withdrawals,
                writes,
                InstanceList.NONE);
    }

    /// A state with one value that is not the result of a write.
    public static KeyState of(InstanceList instances) {
        byte[] value = instances.content().getBytes(StandardCharsets.UTF_8);
        String id = HexFormat.of().formatHex(Sha256.newDigest().digest(value), 0, ID_BYTES);
        SortedMap<String, byte[]> values =
                Collections.unmodifiableSortedMap(new TreeMap<>(Map.of(instances.key(), value)));
        return new KeyState(id, values, true, "", "", 0, KeyWrites.NONE, instances);
    }

    /// After a lost connection, the watch can repeat a state.
    public boolean repeats(KeyState earlier) {
        return id.equals(earlier.id)
                && hadKeys == earlier.hadKeys
                && writes.readable().equals(earlier.writes.readable());
    }
}
