package dev.rumor.wire.records;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.rumor.proto.peer.v2.Record;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.frame.MalformedException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/// Visits the records of a run that readers receive, without creating objects for them. It skips changes of keys, and
/// invalid records: an error of one origin must not end the subscriptions of its readers.
///
/// Nodes encode the topic and then the payload. Records in any other form are decoded by [RecordCodec].
public final class RecordScanner {
    static final byte TOPIC_TAG = Record.TOPIC_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    static final byte PAYLOAD_TAG = Record.PAYLOAD_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    /// Every reader meets the same invalid records, on any thread, so the process limits the rate of its warnings.
    private static final AtomicLong NEXT_WARNING = new AtomicLong(System.nanoTime());

    private static final long WARNING_INTERVAL_NANOS = 60_000_000_000L;

    private final Run run;
    private final byte[] bytes;

    // The current record: its index, the next byte to read, and its end.
    private int index = -1;
    private int offset;
    private int end;

    // The last topic, and where its bytes are. Most records of a run have the same one.
    private String topic = "";
    private int topicStart;
    private int topicEnd;

    /// Null unless the current record has another form.
    private StoredRecord decoded;

    /// Null until [#payload] needs it.
    private ByteBuffer readOnly;

    public RecordScanner(Run run) {
        this.run = run;
        this.bytes = run.bytes();
    }

    /// Moves to the first record after this number, and returns false if there is none. Never moves back.
    public boolean moveAfter(long number) {
        while (index + 1 < run.count()) {
            int start = end;
            end += run.length(++index);
            if (number() > number && (read(start) || decode(start))) {
                return true;
            }
        }
        return false;
    }

    private boolean read(int start) {
        decoded = null;
        offset = start;
        int topicBytes = readLength(TOPIC_TAG);
        if (topicBytes > RecordCodec.MAX_TOPIC_BYTES || topicBytes > end - offset || !readTopic(topicBytes)) {
            return false;
        }
        int payloadBytes = readLength(PAYLOAD_TAG);
        return payloadBytes == end - offset && payloadBytes <= Settings.MAX_PAYLOAD;
    }

    /// Returns 0 if another field follows, and [Integer#MAX_VALUE] if the length is invalid.
    private int readLength(byte tag) {
        if (offset == end || bytes[offset] != tag) {
            return 0;
        }
        offset++;
        int length = 0;
        for (int shift = 0; shift <= 21 && offset < end; shift += 7) {
            byte next = bytes[offset++];
            length |= (next & 0x7F) << shift;
            if (next >= 0) {
                return length;
            }
        }
        return Integer.MAX_VALUE;
    }

    private boolean readTopic(int length) {
        int start = offset;
        offset += length;
        if (!Arrays.equals(bytes, start, offset, bytes, topicStart, topicEnd)) {
            ByteString text = UnsafeByteOperations.unsafeWrap(bytes, start, length);
            if (!text.isValidUtf8()) {
                return false;
            }
            topic = text.toStringUtf8();
            topicStart = start;
            topicEnd = offset;
        }
        return true;
    }

    private boolean decode(int start) {
        try {
            decoded = RecordCodec.decode(run, index, start);
            return decoded.kind() == StoredRecord.DATA;
        } catch (MalformedException invalid) {
            warn(invalid);
            return false;
        }
    }

    private void warn(MalformedException invalid) {
        long now = System.nanoTime();
        long due = NEXT_WARNING.get();
        if (now - due >= 0 && NEXT_WARNING.compareAndSet(due, now + WARNING_INTERVAL_NANOS)) {
            LoggerFactory.getLogger("rumor")
                    .warn("readers skip the record {}: {}", run.origin().recordId(number()), invalid.getMessage());
        }
    }

    public long number() {
        return run.first() + index;
    }

    /// See [StoredRecord#clock].
    public long clock() {
        return run.clock() - (run.count() - 1 - index);
    }

    /// The size of the encoded record in bytes.
    public int size() {
        return run.length(index);
    }

    public String topic() {
        return decoded == null ? topic : decoded.topic();
    }

    /// A read-only buffer, valid until the next call.
    public ByteBuffer payload() {
        if (decoded != null) {
            return ByteBuffer.wrap(decoded.payload()).asReadOnlyBuffer();
        }
        if (readOnly == null) {
            readOnly = ByteBuffer.wrap(bytes).asReadOnlyBuffer();
        }
        return readOnly.order(ByteOrder.BIG_ENDIAN).limit(end).position(offset);
    }

    public byte[] copyPayload() {
        return decoded == null ? Arrays.copyOfRange(bytes, offset, end) : decoded.payload();
    }
}
