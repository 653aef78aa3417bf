package dev.rumor.client.cli.formats;

import dev.rumor.client.text.Quantity;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;

/// Describes keys in messages.
@NullMarked
public final class KeyWording {

    private static final int MAX_SHOWN_CHARACTERS = 200;

    private KeyWording() {}

    public static String count(long keys) {
        return Quantity.number(keys) + (keys == 1 ? " key" : " keys");
    }

    public static String commonPrefix(Collection<String> keys) {
        String prefix = keys.stream().findFirst().orElse("");
        for (String key : keys) {
            while (!key.startsWith(prefix)) {
                prefix = prefix.substring(0, prefix.offsetByCodePoints(prefix.length(), -1));
            }
        }
        return prefix;
    }

    public static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= MAX_SHOWN_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_SHOWN_CHARACTERS)) + "...";
    }
}
