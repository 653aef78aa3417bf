package dev.rumor.state.entry;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads the values of an [Encoder]. Never allocates more memory than the input has.
public final class Decoder {

    public interface Element<T> {
        T read() throws InvalidStateException;
    }

    private final byte[] bytes;
    private int position;
    private int maxTexts = Integer.MAX_VALUE;
    private int texts;
    private Format format = Format.POSITIONAL;

    /// Entries share their origins, because an origin needs more memory than a small value.
    private final Map<Origin, Origin> origins;

    public Decoder(byte[] bytes) {
        this(bytes, new TreeMap<>());
    }

    private Decoder(byte[] bytes, Map<Origin, Origin> origins) {
        this.bytes = bytes;
        this.origins = origins;
    }

    /// Returns a decoder that has read the number of the format.
    public static Decoder begin(byte[] bytes) throws InvalidStateException {
        return begin(bytes, new TreeMap<>());
    }

    /// @param origins those that earlier decoders have found
    public static Decoder begin(byte[] bytes, Map<Origin, Origin> origins) throws InvalidStateException {
        Decoder decoder = new Decoder(bytes, origins);
        decoder.format = Format.of(decoder.number());
        return decoder;
    }

    /// For a value that all members decode. An element with a short text needs far more memory than its encoding.
    public Decoder limitTexts() {
        maxTexts = 1 << 18;
        return this;
    }

    public boolean hasMore() {
        return position < bytes.length;
    }

    public long number() throws InvalidStateException {
        long value = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            if (!hasMore()) {
                throw new InvalidStateException("the data ends too early, after " + bytes.length + " bytes");
            }
            byte next = bytes[position++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new InvalidStateException("the number at byte " + position + " is too large");
    }

    /// @param name for the error message
    public long number(String name, long max) throws InvalidStateException {
        long value = number();
        if (value > max) {
            throw new InvalidStateException("the " + name + " is " + value + ", the limit is " + max);
        }
        return value;
    }

    public long fixed() throws InvalidStateException {
        return fixed(raw(Long.BYTES));
    }

    public static long fixed(byte[] encoded) {
        long value = 0;
        for (int k = 0; k < Long.BYTES; k++) {
            value |= (encoded[k] & 0xffL) << k * Byte.SIZE;
        }
        return value;
    }

    public byte[] raw(long length) throws InvalidStateException {
        if (length > bytes.length - position) {
            throw new InvalidStateException(
                    "a length of " + length + " bytes is more than the remaining " + (bytes.length - position));
        }
        position += (int) length;
        return Arrays.copyOfRange(bytes, position - (int) length, position);
    }

    public byte[] bytes() throws InvalidStateException {
        return raw(number());
    }

    /// Reads the elements of [Encoder#list], whose number the caller has read.
    public <T> List<T> list(long count, Element<T> element) throws InvalidStateException {
        List<T> list = new ArrayList<>();
        for (long k = 0; k < count; k++) {
            list.add(element.read());
        }
        return list;
    }

    public <K extends Comparable<K>, V> SortedMap<K, V> map(long count, Element<K> key, Element<V> value)
            throws InvalidStateException {
        SortedMap<K, V> map = new TreeMap<>();
        for (long k = 0; k < count; k++) {
            map.put(key.read(), value.read());
        }
        return map;
    }

    public Attributes attributes() throws InvalidStateException {
        return format == Format.POSITIONAL
                ? Attributes.NONE
                : Attributes.decode(raw(number("size of the attributes", Attributes.MAX_BYTES)));
    }

    public String text() throws InvalidStateException {
        if (++texts > maxTexts) {
            throw new InvalidStateException("the data has more than " + maxTexts + " keys and names");
        }
        byte[] encoded = bytes();
        String text = new String(encoded, StandardCharsets.UTF_8);
        // Invalid bytes become this replacement character.
        if (text.indexOf('\uFFFD') >= 0 && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), encoded)) {
            throw new InvalidStateException("a text is not valid UTF-8");
        }
        return text;
    }

    String key() throws InvalidStateException {
        String key = text();
        String problem = format == Format.POSITIONAL ? Change.findProblem(key) : SystemKeys.findProblem(key);
        if (!problem.isEmpty()) {
            throw new InvalidStateException(problem);
        }
        return key;
    }

    public Origin origin() throws InvalidStateException {
        String name = text();
        if (!Origin.isName(name)) {
            throw new InvalidStateException("the name of an origin is invalid");
        }
        Origin origin = new Origin(name, (int) number("tag of an origin", Origin.MAX_TAG));
        return origins.computeIfAbsent(origin, same -> origin);
    }

    public StateRecordId id() throws InvalidStateException {
        return new StateRecordId(origin(), number("record number", Position.MAX_NUMBER));
    }

    public long timestamp() throws InvalidStateException {
        return number("timestamp", StateRecord.MAX_TIMESTAMP);
    }

    public WriteVersion version() throws InvalidStateException {
        return new WriteVersion(timestamp(), id());
    }

    Writes writes() throws InvalidStateException {
        return new Writes(timestamp(), list(number("number of writers", Writes.MAX_WRITERS), this::version));
    }

    public Lifetime lifetime() throws InvalidStateException {
        long flags = number("lifetime", Encoder.WHILE_UP | Encoder.EXPIRES);
        long expires = (flags & Encoder.EXPIRES) == 0 ? Lifetime.NEVER : number();
        return new Lifetime((flags & Encoder.WHILE_UP) != 0, expires);
    }

    public OriginProgress progress() throws InvalidStateException {
        return new OriginProgress(
                number("record number", Position.MAX_NUMBER),
                timestamp(),
                number("record number", Position.MAX_NUMBER));
    }

    public KeyEntry entry() throws InvalidStateException {
        return entry(key());
    }

    public KeyEntry entry(String key) throws InvalidStateException {
        return new KeyEntry(key, version(), number(), value(), lifetime(), false, writes(), attributes());
    }

    /// Returns null for a deleted key.
    public byte[] value() throws InvalidStateException {
        long length = number();
        return length == 0 ? null : raw(length - 1);
    }
}
