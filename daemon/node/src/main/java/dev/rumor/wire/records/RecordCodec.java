package dev.rumor.wire.records;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.rumor.proto.peer.v2.Record;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Encodes records, and decodes the records of a run.
public final class RecordCodec {

    /// The maximum size of a topic in UTF-8.
    public static final int MAX_TOPIC_BYTES = 255;

    /// The maximum size of an encoded record: the payload, the topic and the overhead of protobuf.
    public static final int MAX_RECORD_BYTES = Settings.MAX_PAYLOAD + 1024;

    /// A record that is not of the kind [StoredRecord#DATA] begins with this byte, because protobuf writes the
    /// fields in the order of their numbers.
    private static final byte KIND_TAG = Record.KIND_FIELD_NUMBER << 3;

    private static final byte[] NO_TOPIC = {};

    private RecordCodec() {}

    /// Encodes a record for a [Run.Draft].
    ///
    /// @throws IllegalArgumentException if the topic is larger than [#MAX_TOPIC_BYTES], or the payload larger
    ///     than [Settings#MAX_PAYLOAD]
    public static byte[] encode(String topic, byte[] payload) {
        byte[] topicBytes = topic.isEmpty() ? NO_TOPIC : topic.getBytes(StandardCharsets.UTF_8);
        if (topicBytes.length > MAX_TOPIC_BYTES) {
            throw new IllegalArgumentException(
                    "the topic has " + topicBytes.length + " bytes, and the limit is " + MAX_TOPIC_BYTES);
        }
        if (payload.length > Settings.MAX_PAYLOAD) {
            throw new IllegalArgumentException(
                    "the payload has " + payload.length + " bytes, and the limit is " + Settings.MAX_PAYLOAD);
        }
        byte[] record = new byte[fieldSize(topicBytes) + fieldSize(payload)];
        putField(record, 0, RecordScanner.TOPIC_TAG, topicBytes);
        putField(record, fieldSize(topicBytes), RecordScanner.PAYLOAD_TAG, payload);
        return record;
    }

    /// Protobuf omits empty fields.
    private static int fieldSize(byte[] value) {
        return value.length == 0 ? 0 : 1 + CodedOutputStream.computeByteArraySizeNoTag(value);
    }

    private static void putField(byte[] record, int offset, byte tag, byte[] value) {
        if (value.length > 0) {
            int next = offset;
            record[next++] = tag;
            for (int rest = value.length; rest != 0; rest >>>= 7) {
                record[next++] = (byte) (rest > 0x7F ? rest | 0x80 : rest);
            }
            System.arraycopy(value, 0, record, next, value.length);
        }
    }

    public static byte[] encode(ByteString topic, ByteString payload) {
        return encode(
                Record.newBuilder().setTopicBytes(topic).setPayload(payload).build());
    }

    /// Encodes a change of the keys.
    ///
    /// @param author the topic; a record of the maximum size has no room for it
    public static Run.Draft draft(StateRecord record, String author) {
        byte[] payload = record.encode();
        boolean hasRoom = payload.length + MAX_TOPIC_BYTES < MAX_RECORD_BYTES;
        byte[] encoded = encode(Record.newBuilder()
                .setKind(StoredRecord.STATE)
                .setTopic(hasRoom ? author : "")
                .setPayload(UnsafeByteOperations.unsafeWrap(payload))
                .build());
        String firstKey =
                record.changes().isEmpty() ? "" : record.changes().getFirst().key();
        boolean isInternal =
                SystemKeys.isOwned(firstKey) || SystemKeys.isExternal(firstKey) || RolloutKeys.contains(firstKey);
        return new Run.Draft(List.of(encoded), ClusterVersion.LOWEST, false, isInternal);
    }

    /// Lets a change of the keys have this payload, even if the limit of the node is lower.
    public static Run.Draft allowing(long maxPayload, Run.Draft draft) {
        long limit = MAX_RECORD_BYTES - Math.max(0, Settings.MAX_PAYLOAD - maxPayload);
        return draft.records().getFirst().length <= limit
                ? new Run.Draft(draft.records(), draft.clusterVersion(), draft.freesSpace(), true)
                : draft;
    }

    private static byte[] encode(Record record) {
        byte[] bytes = new byte[record.getSerializedSize()];
        ProtobufCodec.write(record, bytes, 0);
        return bytes;
    }

    /// Returns the records that readers receive. Skips invalid records, and records of other kinds than
    /// [StoredRecord#DATA].
    public static List<StoredRecord> readableRecords(Run run) {
        List<StoredRecord> records = new ArrayList<>(run.count());
        RecordScanner each = new RecordScanner(run);
        while (each.moveAfter(0)) {
            records.add(new StoredRecord(
                    run.origin(), each.number(), each.clock(), StoredRecord.DATA, each.topic(), each.copyPayload()));
        }
        return records;
    }

    /// Counts the records that name no other kind than [StoredRecord#DATA], without decoding them.
    public static int countBroadcasts(Run run) {
        int count = 0;
        int offset = 0;
        for (int k = 0; k < run.count(); k++) {
            count += hasKind(run, k, offset) ? 0 : 1;
            offset += run.length(k);
        }
        return count;
    }

    /// Whether the draft has records for readers. A draft never mixes them with changes of keys.
    public static boolean isBroadcast(Run.Draft draft) {
        byte[] first = draft.records().getFirst();
        return first.length == 0 || first[0] != KIND_TAG;
    }

    private static boolean hasKind(Run run, int k, int offset) {
        return run.length(k) > 0 && run.bytes()[offset] == KIND_TAG;
    }

    /// Returns the records that change keys, including invalid ones.
    public static List<LoggedRecord> stateRecords(Run run) {
        List<LoggedRecord> records = List.of();
        int offset = 0;
        for (int k = 0; k < run.count(); k++) {
            if (hasKind(run, k, offset)) {
                records = records.isEmpty() ? new ArrayList<>() : records;
                addStateRecord(run, k, offset, records);
            }
            offset += run.length(k);
        }
        return records;
    }

    private static void addStateRecord(Run run, int k, int offset, List<LoggedRecord> records) {
        try {
            StoredRecord record = decode(run, k, offset);
            if (record.kind() == StoredRecord.STATE) {
                records.add(new LoggedRecord(record.number(), record.clock(), record.payload(), "", record.topic()));
            }
        } catch (MalformedException invalid) {
            if (run.length(k) > 1 && run.bytes()[offset + 1] == StoredRecord.STATE) {
                records.add(new LoggedRecord(run.first() + k, 0, new byte[0], invalid.getMessage(), ""));
            }
        }
    }

    /// @param offset the start of the record in the bytes of the run
    public static StoredRecord decode(Run run, int k, int offset) throws MalformedException {
        long number = run.first() + k;
        try {
            Record record = ProtobufCodec.parse(
                    UnsafeByteOperations.unsafeWrap(run.bytes(), offset, run.length(k)), Record.parser());
            MalformedException.check(
                    record.getTopicBytes().size() <= MAX_TOPIC_BYTES,
                    "a topic must have at most " + MAX_TOPIC_BYTES + " bytes of UTF-8",
                    record.getTopic());
            // A change of keys contains more than the value, so only the size of its record is limited.
            MalformedException.check(
                    record.getKind() == StoredRecord.STATE
                            || record.getPayload().size() <= Settings.MAX_PAYLOAD,
                    "a payload must have at most " + Settings.MAX_PAYLOAD + " bytes",
                    record.getPayload().size());
            return new StoredRecord(
                    run.origin(),
                    number,
                    run.clock() - (run.count() - 1 - k),
                    record.getKind(),
                    record.getTopic(),
                    record.getPayload().toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException(run.origin().recordId(number) + " is not a valid record: " + e.getMessage());
        }
    }
}
