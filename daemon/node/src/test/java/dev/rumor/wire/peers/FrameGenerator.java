package dev.rumor.wire.peers;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.MembersRequest;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.ReadRequest;
import dev.rumor.proto.client.v2.StatusRequest;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.SampleMessages;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Generates frames (without their length) for tests: valid frames, frames with invalid values, damaged frames
/// and random bytes. The same seed generates the same frames.
public final class FrameGenerator {

    private static final long[] NUMBERS = {
        0,
        1,
        2,
        7,
        63,
        64,
        65,
        127,
        128,
        1 << 16,
        Integer.MAX_VALUE,
        1L << 32,
        Long.MAX_VALUE - 1,
        Long.MAX_VALUE,
        -1,
        Integer.MIN_VALUE,
        Long.MIN_VALUE
    };

    private static final List<String> TEXTS = List.of(
            "",
            "n1",
            "n2",
            "web-1",
            "db",
            "rumor",
            "ü",
            "a b",
            "\0",
            "10.0.0.1:7400",
            "[::1]:99999",
            "x".repeat(64),
            "x".repeat(65),
            "x".repeat(2000));

    private static final byte[] LENGTHS = {0, 1, 2, 0x7f, (byte) 0x80, (byte) 0xff};

    private static final int MAX_RANDOM_BYTES = 64;

    /// On average, one of this number of repetitions has the maximum length. The others are short.
    private static final int LONG_REPETITION_INTERVAL = 5_000;

    /// The generator repeats a part of a frame at most this number of times, to exceed the limits of the
    /// protocol.
    private static final int MAX_REPETITIONS = 5_000;

    /// The number of frames in the pool. The generator changes frames of the pool to get new frames, and puts
    /// some of the new frames into the pool.
    private static final int POOL_SIZE = 512;

    private static final int MAX_POOL_FRAME_BYTES = 1024;

    private final SplittableRandom random;
    private final List<Message> valid;
    private final byte[][] pool = new byte[POOL_SIZE][];

    private FrameGenerator(List<Message> valid, long seed) {
        this.valid = valid;
        this.random = new SplittableRandom(seed);
        Arrays.setAll(pool, k -> valid.get(k % valid.size()).toByteArray());
    }

    public static FrameGenerator forPeers(long seed) {
        return new FrameGenerator(
                List.copyOf(SampleMessages.ALL.stream().map(PeerEncoder::encode).toList()), seed);
    }

    public static FrameGenerator forClients(long seed) {
        NewRecord.Builder record = NewRecord.newBuilder().setTopic("news").setPayload(ByteString.copyFromUtf8("grüße"));
        ClientRequest.Builder request = ClientRequest.newBuilder().setId(7);
        return new FrameGenerator(
                List.of(
                        request.setBroadcast(BroadcastRequest.newBuilder()
                                        .addRecords(record)
                                        .addRecords(NewRecord.getDefaultInstance()))
                                .build(),
                        request.setRead(ReadRequest.newBuilder()
                                        .setTopic("news")
                                        .setLimit(3))
                                .build(),
                        request.setMembers(MembersRequest.getDefaultInstance()).build(),
                        request.setStatus(StatusRequest.getDefaultInstance()).build()),
                seed);
    }

    public byte[] next() {
        return switch (random.nextInt(16)) {
            case 0, 1 -> randomBytes();
            case 2 -> withChangedFields();
            case 3, 4 -> poolFrame();
            default -> {
                byte[] frame = poolFrame();
                for (int k = random.nextInt(3); k >= 0; k--) {
                    frame = withChangedBytes(frame);
                }
                yield frame;
            }
        };
    }

    private byte[] poolFrame() {
        return pool[random.nextInt(POOL_SIZE)];
    }

    /// A run with a valid hash, but with records that may be invalid.
    public Run run() {
        List<byte[]> records = IntStream.rangeClosed(0, random.nextInt(4))
                .mapToObj(k -> record())
                .toList();
        Origin origin = new Origin(random.nextBoolean() ? "web-1" : "db", (int) number() & Origin.MAX_TAG);
        Position previous = new Position(number() & Position.MAX_NUMBER >> 1, number());
        long first = previous.number() + 1 + random.nextInt(3);
        return RunCodec.encode(
                new Effect.AppendOwn(origin, previous, first, number(), List.of(new Run.Draft(records))));
    }

    private byte[] record() {
        byte[] record = RecordCodec.encode("news", randomBytes());
        return switch (random.nextInt(3)) {
            case 0 -> record;
            case 1 -> withChangedBytes(record);
            default -> randomBytes();
        };
    }

    private byte[] randomBytes() {
        byte[] bytes = new byte[random.nextInt(MAX_RANDOM_BYTES)];
        random.nextBytes(bytes);
        return bytes;
    }

    // --- valid protobuf with changed fields

    private byte[] withChangedFields() {
        Message.Builder message = choose(valid).toBuilder();
        for (int k = random.nextInt(3); k >= 0; k--) {
            changeField(message);
        }
        byte[] frame = message.build().toByteArray();
        if (frame.length <= MAX_POOL_FRAME_BYTES) {
            pool[random.nextInt(POOL_SIZE)] =
                    random.nextInt(4) > 0 ? frame : choose(valid).toByteArray();
        }
        return frame;
    }

    private void changeField(Message.Builder message) {
        List<FieldDescriptor> fields = message.getDescriptorForType().getFields();
        if (fields.isEmpty()) {
            return;
        }
        List<FieldDescriptor> set = List.copyOf(message.getAllFields().keySet());
        FieldDescriptor field = choose(set.isEmpty() || random.nextInt(4) == 0 ? fields : set);
        if (field.isRepeated()) {
            changeList(message, field);
        } else if (isMessage(field)) {
            changeField(message.getFieldBuilder(field));
        } else {
            message.setField(field, value(field));
        }
    }

    private void changeList(Message.Builder message, FieldDescriptor field) {
        int count = message.getRepeatedFieldCount(field);
        int at = count == 0 ? 0 : random.nextInt(count);
        switch (random.nextInt(4)) {
            case 0 -> message.clearField(field);
            case 1 -> message.addRepeatedField(field, value(field));
            case 2 -> repeat(message, field, at, count);
            default -> {
                if (count > 0 && isMessage(field)) {
                    // A map has no builders for its entries.
                    Message.Builder item = ((Message) message.getRepeatedField(field, at)).toBuilder();
                    changeField(item);
                    message.setRepeatedField(field, at, item.build());
                } else if (count > 0) {
                    message.setRepeatedField(field, at, value(field));
                }
            }
        }
    }

    private void repeat(Message.Builder message, FieldDescriptor field, int at, int count) {
        for (int k = random.nextInt(random.nextInt(LONG_REPETITION_INTERVAL) == 0 ? MAX_REPETITIONS : 3);
                k > 0 && count > 0;
                k--) {
            message.addRepeatedField(field, message.getRepeatedField(field, at));
        }
    }

    private Object value(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> (int) number();
            case LONG -> number();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> choose(TEXTS);
            case BYTE_STRING -> ByteString.copyFrom(randomBytes());
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(-1, 9));
            case MESSAGE -> DynamicMessage.getDefaultInstance(field.getMessageType());
            case FLOAT, DOUBLE ->
                throw new IllegalStateException("no message has a field of type " + field.getJavaType());
        };
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    private long number() {
        return random.nextInt(4) == 0 ? random.nextLong() : NUMBERS[random.nextInt(NUMBERS.length)];
    }

    // --- frames with changed bytes

    private byte[] withChangedBytes(byte[] frame) {
        if (frame.length == 0) {
            return randomBytes();
        }
        int at = random.nextInt(frame.length);
        int to = random.nextInt(at, frame.length) + 1;
        byte[] changed = frame.clone();
        switch (random.nextInt(8)) {
            case 0 -> changed[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> changed[at] = (byte) random.nextInt();
            case 2 -> changed[findLength(frame, at)] = LENGTHS[random.nextInt(LENGTHS.length)];
            case 3 -> changed = Arrays.copyOf(frame, at);
            case 4 -> changed = replaceRange(frame, at, at, varint(number()), 1);
            case 5 -> changed = replaceRange(frame, at, to, new byte[0], 1);
            case 6 -> {
                byte[] other = poolFrame();
                changed = replaceRange(
                        frame, at, frame.length, Arrays.copyOfRange(other, other.length / 2, other.length), 1);
            }
            default -> {
                int times = random.nextInt(LONG_REPETITION_INTERVAL) == 0 ? MAX_REPETITIONS : random.nextInt(1, 4);
                changed = replaceRange(frame, at, at, Arrays.copyOfRange(frame, at, to), times);
            }
        }
        return changed;
    }

    /// Finds a byte that is probably a length, because the byte before it looks like the tag of such a field.
    private static int findLength(byte[] frame, int at) {
        for (int k = at; k + 1 < frame.length; k++) {
            if ((frame[k] & 7) == 2) {
                return k + 1;
            }
        }
        return at;
    }

    /// Replaces the bytes from `from` to `to` (exclusive) by `middle`, repeated `times` times.
    private static byte[] replaceRange(byte[] frame, int from, int to, byte[] middle, int times) {
        ByteBuffer joined = ByteBuffer.allocate(from + middle.length * times + frame.length - to);
        joined.put(frame, 0, from);
        for (int k = 0; k < times; k++) {
            joined.put(middle);
        }
        return joined.put(frame, to, frame.length - to).array();
    }

    private static byte[] varint(long number) {
        byte[] bytes = new byte[10];
        int length = 0;
        long rest = number;
        do {
            bytes[length++] = (byte) (rest & 0x7f | (rest >>> 7 != 0 ? 0x80 : 0));
            rest >>>= 7;
        } while (rest != 0);
        return Arrays.copyOf(bytes, length);
    }

    private <T> T choose(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
