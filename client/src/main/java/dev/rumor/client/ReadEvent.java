package dev.rumor.client;

import java.util.List;

/// An event that a reader receives: a record, or a gap.
public sealed interface ReadEvent {

    /// The reader's position after this event. To continue at this position, on any node of the cluster, use
    /// [ReadOptions#after]. A cursor usually has a few hundred characters and needs no quoting in URLs and
    /// shells.
    String cursor();

    /// The verified public key of the origin, for a reader that trusts only some keys. Empty for each other reader, and
    /// if the key is unknown.
    String originKey();

    final class Received extends ResultValue implements ReadEvent {

        private final ReceivedRecord record;
        private final String cursor;
        private final String originKey;

        Received(ReceivedRecord record, String cursor, String originKey) {
            this.record = record;
            this.cursor = cursor;
            this.originKey = originKey;
        }

        public ReceivedRecord record() {
            return record;
        }

        @Override
        public String cursor() {
            return cursor;
        }

        @Override
        public String originKey() {
            return originKey;
        }

        @Override
        List<Object> content() {
            return List.of(record, cursor, originKey);
        }
    }

    /// Records that were deleted before the reader received them.
    final class Gap extends ResultValue implements ReadEvent {

        private final RecordRange records;
        private final String cursor;
        private final String originKey;

        Gap(RecordRange records, String cursor, String originKey) {
            this.records = records;
            this.cursor = cursor;
            this.originKey = originKey;
        }

        public RecordRange records() {
            return records;
        }

        @Override
        public String cursor() {
            return cursor;
        }

        @Override
        public String originKey() {
            return originKey;
        }

        @Override
        List<Object> content() {
            return List.of(records, cursor, originKey);
        }
    }
}
