package dev.rumor.state.entry;

import dev.rumor.protocol.log.Origin;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

/// Writes values to a growing array. Numbers have 7 bits in each byte, the lowest first, as in protobuf.
public final class Encoder {

    static final int WHILE_UP = 1;
    static final int EXPIRES = 2;

    private byte[] bytes = new byte[128];
    private int size;
    private final Format format;

    public Encoder() {
        this(Format.POSITIONAL);
    }

    public Encoder(Format format) {
        this.format = format;
    }

    /// Returns an encoder that contains the number of the format.
    public static Encoder begin(Format format) {
        return new Encoder(format).number(format.number);
    }

    public int size() {
        return size;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    public Encoder number(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    /// Appends 8 bytes, the lowest first.
    public Encoder fixed(long value) {
        reserve(Long.BYTES);
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            bytes[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    /// Appends bytes without their length.
    public Encoder raw(byte[] value) {
        reserve(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
        return this;
    }

    public Encoder text(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    public Encoder bytes(byte[] value) {
        return number(value.length).raw(value);
    }

    /// Appends the number of the elements, and lets `element` append each of them.
    public <T> Encoder list(Collection<T> elements, Consumer<T> element) {
        number(elements.size());
        elements.forEach(element);
        return this;
    }

    public <K, V> Encoder map(Map<K, V> entries, Consumer<K> key, Consumer<V> value) {
        return list(entries.entrySet(), each -> {
            key.accept(each.getKey());
            value.accept(each.getValue());
        });
    }

    public Encoder attributes(Attributes attributes) {
        return format == Format.POSITIONAL ? this : bytes(attributes.bytes());
    }

    public Encoder origin(Origin origin) {
        return text(origin.name()).number(origin.tag());
    }

    public Encoder id(StateRecordId id) {
        return origin(id.origin()).number(id.number());
    }

    public Encoder version(WriteVersion version) {
        return number(version.timestamp()).id(version.id());
    }

    Encoder writes(Writes writes) {
        return number(writes.upTo()).list(writes.newest(), this::version);
    }

    public Encoder lifetime(Lifetime lifetime) {
        boolean expires = lifetime.expiresMillis() != Lifetime.NEVER;
        number((lifetime.isWhileUp() ? WHILE_UP : 0) | (expires ? EXPIRES : 0));
        return expires ? number(lifetime.expiresMillis()) : this;
    }

    public Encoder progress(OriginProgress progress) {
        return number(progress.number()).number(progress.timestamp()).number(progress.removed());
    }

    public Encoder entry(KeyEntry entry) {
        return text(entry.key()).withoutKey(entry);
    }

    public Encoder withoutKey(KeyEntry entry) {
        return version(entry.version())
                .number(entry.wallMillis())
                .value(entry.value())
                .lifetime(entry.lifetime())
                .writes(entry.writes())
                .attributes(entry.attributes());
    }

    /// @param value null for a deleted key
    public Encoder value(byte[] value) {
        return value == null ? number(0) : number(value.length + 1L).raw(value);
    }

    private void reserve(int count) {
        if (bytes.length - size < count) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + count));
        }
    }
}
