package dev.rumor.state.entry;

import java.nio.charset.StandardCharsets;

/// The change of one key in a [StateRecord].
///
/// @param value the new value; null to delete the key. Do not change the array
/// @param seen the writes of this key that the writing node had received
/// @param attributes those of this key, in addition to those of the record
public record Change(String key, byte[] value, Lifetime lifetime, Writes seen, Attributes attributes) {

    public static final int MAX_KEY_BYTES = 512;

    public Change {
        String problem = SystemKeys.findProblem(key);
        if (!problem.isEmpty()) {
            throw new IllegalArgumentException(problem);
        }
    }

    public Change(String key, byte[] value, Lifetime lifetime, Writes seen) {
        this(key, value, lifetime, seen, Attributes.NONE);
    }

    private static boolean isPrintableAscii(String text) {
        for (int k = 0; k < text.length(); k++) {
            if (text.charAt(k) < ' ' || text.charAt(k) > '~') {
                return false;
            }
        }
        return true;
    }

    /// Returns a sentence if this cannot be the key of a client, or an empty string.
    public static String findProblem(String key) {
        if (!key.isEmpty() && key.length() <= MAX_KEY_BYTES && isPrintableAscii(key)) {
            return "";
        }
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0) {
            return "a key needs at least one character";
        }
        if (bytes.length > MAX_KEY_BYTES) {
            return "the key has " + bytes.length + " bytes, the limit is " + MAX_KEY_BYTES;
        }
        if (key.chars().anyMatch(Character::isISOControl)) {
            return "the key contains a control character";
        }
        return new String(bytes, StandardCharsets.UTF_8).equals(key) ? "" : "the key is not valid Unicode";
    }
}
