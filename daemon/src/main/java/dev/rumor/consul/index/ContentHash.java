package dev.rumor.consul.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.security.Rights;
import java.util.List;
import java.util.zip.CRC32C;

/// A hash that is equal in all processes and releases, because portable indexes contain it.
public final class ContentHash {

    private ContentHash() {}

    /// Adds a number to a hash, with the mixing function of SplitMix64.
    public static long add(long hash, long value) {
        long mixed = (hash + 1) * 0x9e3779b97f4a7c15L + value;
        mixed = (mixed ^ mixed >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }

    public static long add(long hash, byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return add(hash, (long) bytes.length << Integer.SIZE | checksum.getValue());
    }

    public static long add(long hash, List<Rights.Rule> rules) {
        long sum = hash;
        for (Rights.Rule rule : rules) {
            sum = add(add(sum, 2L * rule.action().ordinal() + (rule.isPrefix() ? 1 : 0)), rule.text());
        }
        return sum;
    }

    public static long add(long hash, String text) {
        return add(hash, text.getBytes(UTF_8));
    }
}
