package dev.rumor.client.jobs;

import dev.rumor.client.LocalHost;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.files.FileWrites;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/// The format of the files in which a job saves its state: a version, fields with their lengths, and a CRC-32C.
@NullMarked
final class StateFormat {
    private static final int VERSION = 1;

    private StateFormat() {}

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    static final class Encoder {
        /// A growing buffer would need several copies of a large file.
        private final List<byte[]> parts = new ArrayList<>();

        Encoder() {
            number(VERSION);
        }

        Encoder number(int value) {
            parts.add(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
            return this;
        }

        Encoder bytes(byte[] value) {
            number(value.length);
            parts.add(value);
            return this;
        }

        Encoder text(String value) {
            return bytes(value.getBytes(StandardCharsets.UTF_8));
        }

        <T> Encoder list(Collection<T> values, Consumer<T> each) {
            number(values.size());
            values.forEach(each);
            return this;
        }

        <T> Encoder map(Map<String, T> values, Consumer<T> each) {
            return list(new TreeMap<>(values).entrySet(), entry -> {
                text(entry.getKey());
                each.accept(entry.getValue());
            });
        }

        Encoder keys(JobData.Keys keys) {
            return map(keys.values(), each -> bytes(each.array()))
                    .map(keys.localFiles(), each -> bytes(each.array()))
                    .text(keys.host().name())
                    .map(keys.host().tags(), this::text);
        }

        Encoder instances(Map<String, Instance> instances) {
            return map(
                    instances,
                    each -> map(each.texts(), this::text)
                            .number(each.port())
                            .number(each.weight())
                            .list(each.tags(), this::text)
                            .map(each.meta(), this::text)
                            .map(each.memberTags(), this::text));
        }

        void save(Path file) throws IOException {
            int size = parts.stream().mapToInt(part -> part.length).sum();
            ByteBuffer out = ByteBuffer.allocate(size + Integer.BYTES);
            parts.forEach(out::put);
            FileWrites.replacePrivately(
                    file, out.putInt(checksum(out.array(), size)).array());
        }
    }

    record Decoder(ByteBuffer in) {

        /// Empty if there is no such file.
        static Optional<Decoder> open(Path file) {
            try {
                ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
                int end = in.limit() - Integer.BYTES;
                if (end < Integer.BYTES || in.getInt(end) != checksum(in.array(), end) || in.getInt() != VERSION) {
                    throw new IOException(
                            "it is damaged or from a later release; delete it to start with the current keys");
                }
                return Optional.of(new Decoder(in));
            } catch (NoSuchFileException e) {
                return Optional.empty();
            } catch (IOException e) {
                throw RumorException.failed(JobFile.cannotRead(file, e));
            }
        }

        byte[] bytes() {
            byte[] value = new byte[in.getInt()];
            in.get(value);
            return value;
        }

        String text() {
            return new String(bytes(), StandardCharsets.UTF_8);
        }

        <T> List<T> list(Supplier<T> each) {
            return IntStream.range(0, in.getInt()).mapToObj(any -> each.get()).toList();
        }

        <T> SortedMap<String, T> map(Supplier<T> each) {
            SortedMap<String, T> values = new TreeMap<>();
            for (int rest = in.getInt(); rest > 0; rest--) {
                values.put(text(), each.get());
            }
            return values;
        }

        JobData.Keys keys() {
            Supplier<ByteBuffer> value = () -> ByteBuffer.wrap(bytes());
            return new JobData.Keys(map(value), map(value), new LocalHost(text(), map(this::text)));
        }

        SortedMap<String, Instance> instances() {
            return map(() -> new Instance(
                    map(this::text), in.getInt(), in.getInt(), list(this::text), map(this::text), map(this::text)));
        }
    }
}
