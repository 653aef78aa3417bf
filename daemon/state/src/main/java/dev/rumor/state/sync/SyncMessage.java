package dev.rumor.state.sync;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.deletions.Horizon;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.KeyRange;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.ForgottenOrigins;
import dev.rumor.state.map.LostRecords;
import dev.rumor.state.map.MapProgress;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The messages of a [MapSync], of the [ClusterClock], and of the `TrimHandover`.
public sealed interface SyncMessage {

    /// The sender asks for the differences in these ranges.
    ///
    /// @param number repeated in the answer
    record Request(long number, ProgressMode mode, List<KeyRange> ranges) implements SyncMessage {}

    /// Whether the answer contains what its sender has applied.
    enum ProgressMode {
        NEVER,
        IF_DIFFERENT,
        ALWAYS
    }

    /// @param progress see [ProgressMode]; null if it is not included
    /// @param contents ranges that differ, with their entries
    /// @param differing ranges that differ, without their entries. The receiver compares them with its own map,
    ///     and requests those that differ there too
    record Answer(long number, MapProgress progress, List<Content> contents, List<KeyRange> differing)
            implements SyncMessage {

        private Answer with(Horizon horizon) {
            return new Answer(number, progress.with(horizon), contents, differing);
        }
    }

    /// The sender asks for the buckets of [Deletions] that differ. Only a map that [has some][MapProgress#hasDeletions]
    /// gets this message.
    ///
    /// @param first the index of the first bucket to compare
    /// @param hashes those of the sender's buckets that are not empty
    record DeletionsRequest(long number, int first, SortedMap<Integer, Long> hashes) implements SyncMessage {}

    /// @param next the index at which the answer has reached its size, or [Deletions#BUCKETS]
    /// @param horizon can have risen since the last [Answer]
    record DeletionsAnswer(long number, int next, Horizon horizon, SortedMap<Integer, Bucket> buckets)
            implements SyncMessage {}

    /// The sender still copies the map of another member.
    record NotReady(long number) implements SyncMessage {}

    /// The clock of the sender.
    ///
    /// @param number the monotonic clock of the member that asks, which the answer repeats
    /// @param correctionMillis see [ClusterClock]
    /// @param floorMillis see `TimestampFloor`
    record Time(long number, boolean isAnswer, long wallMillis, long correctionMillis, long floorMillis)
            implements SyncMessage {}

    /// A member that is too small wants to trim its logs up to these positions.
    ///
    /// @param path the link on which each forwarding member has received the request
    /// @param needsDisk false if the map of an ephemeral member is enough
    record SaveRequest(long number, List<Long> path, boolean needsDisk, List<StateRecordId> positions)
            implements SyncMessage {

        public static final int MAX_PATH = 16;

        public SaveRequest forwardedFrom(long link) {
            return new SaveRequest(
                    number, Stream.concat(path.stream(), Stream.of(link)).toList(), needsDisk, positions);
        }

        public Saved answer(List<StateRecordId> saved) {
            return new Saved(number, path, saved);
        }
    }

    /// The store of a member has the changes up to these positions. The answer returns along the path of its request.
    record Saved(long number, List<Long> path, List<StateRecordId> positions) implements SyncMessage {

        public Saved returned() {
            return new Saved(number, path.subList(0, path.size() - 1), positions);
        }
    }

    /// All entries between two keys, see [KeyRange].
    record Content(String from, String to, List<KeyEntry> entries) {}

    default byte[] encode() {
        boolean isTagged = this instanceof Answer answer
                && answer.contents().stream().anyMatch(each -> Format.neededFor(each.entries()) == Format.TAGGED);
        Encoder encoder = Encoder.begin(isTagged ? Format.TAGGED : Format.POSITIONAL);
        switch (this) {
            case Request(long number, ProgressMode mode, List<KeyRange> ranges) -> {
                encoder.number(1).number(number).number(mode.ordinal());
                encode(encoder, ranges);
            }
            case Answer(long number, MapProgress progress, List<Content> contents, List<KeyRange> differing) -> {
                encoder.number(2).number(number).number(progressKind(progress));
                if (progress != null) {
                    encode(encoder, progress);
                }
                encoder.list(
                        contents, each -> encoder.text(each.from).text(each.to).list(each.entries, encoder::entry));
                encode(encoder, differing);
            }
            case DeletionsRequest(long number, int first, SortedMap<Integer, Long> hashes) ->
                encoder.number(6)
                        .number(number)
                        .number(first)
                        .map(hashes, index -> encoder.number(index), encoder::fixed);
            case DeletionsAnswer(long number, int next, Horizon horizon, SortedMap<Integer, Bucket> buckets) ->
                horizon.encode(encoder.number(7).number(number).number(next))
                        .map(buckets, index -> encoder.number(index), bucket -> encoder.bytes(bucket.bytes()));
            case NotReady(long number) -> encoder.number(3).number(number);
            case Time(long number, boolean isAnswer, long wallMillis, long correctionMillis, long floorMillis) ->
                encoder.number(isAnswer ? 5 : 4)
                        .number(number)
                        .fixed(wallMillis)
                        .fixed(correctionMillis)
                        .fixed(floorMillis);
            case SaveRequest(long number, List<Long> path, boolean needsDisk, List<StateRecordId> positions) ->
                encoder.number(10)
                        .number(number)
                        .list(path, encoder::fixed)
                        .number(needsDisk ? 1 : 0)
                        .list(positions, encoder::id);
            case Saved(long number, List<Long> path, List<StateRecordId> positions) ->
                encoder.number(11).number(number).list(path, encoder::fixed).list(positions, encoder::id);
        }
        encoder.attributes(Attributes.NONE);
        if (this instanceof Answer answer
                && answer.progress() != null
                && answer.progress().hasDeletions()) {
            answer.progress().horizon().encode(encoder);
        }
        return encoder.toBytes();
    }

    private static void encode(Encoder encoder, List<KeyRange> ranges) {
        encoder.list(ranges, each -> encoder.text(each.from()).text(each.to()).fixed(each.hash()));
    }

    /// The kinds 2 and 4 have forgotten origins, and 3 and 4 have lost records.
    private static int progressKind(MapProgress progress) {
        if (progress == null) {
            return 0;
        }
        return (progress.forgotten().isEmpty() ? 1 : 2) + (progress.lost().isEmpty() ? 0 : 2);
    }

    private static void encode(Encoder encoder, MapProgress progress) {
        encoder.number(progress.removedTimestamp()).map(progress.origins(), encoder::origin, encoder::progress);
        if (!progress.forgotten().isEmpty()) {
            progress.forgotten().encode(encoder);
        }
        if (!progress.lost().isEmpty()) {
            progress.lost().encode(encoder);
        }
    }

    static SyncMessage decode(byte[] bytes) throws InvalidStateException {
        Decoder decoder = Decoder.begin(bytes);
        SyncMessage message = decode(decoder);
        decoder.attributes();
        return message instanceof Answer answer && answer.progress() != null && decoder.hasMore()
                ? answer.with(Horizon.decode(decoder))
                : message;
    }

    private static SyncMessage decode(Decoder decoder) throws InvalidStateException {
        long kind = decoder.number();
        long number = decoder.number();
        return switch ((int) Math.min(kind, Integer.MAX_VALUE)) {
            case 1 ->
                new Request(
                        number,
                        ProgressMode.values()[(int) decoder.number("mode", ProgressMode.ALWAYS.ordinal())],
                        decodeRanges(decoder));
            case 2 -> new Answer(number, decodeProgress(decoder), decodeContents(decoder), decodeRanges(decoder));
            case 3 -> new NotReady(number);
            case 4, 5 ->
                new Time(number, kind == 5, decodeMillis(decoder), decodeMillis(decoder), decodeMillis(decoder));
            case 10 ->
                new SaveRequest(
                        number,
                        decodePath(decoder),
                        decoder.number() != 0,
                        decoder.list(decoder.number(), decoder::id));
            case 11 -> new Saved(number, decodePath(decoder), decoder.list(decoder.number(), decoder::id));

            case 6 -> new DeletionsRequest(number, decodeIndex(decoder), decodeHashes(decoder));
            case 7 ->
                new DeletionsAnswer(
                        number,
                        (int) decoder.number("next bucket", Deletions.BUCKETS),
                        Horizon.decode(decoder),
                        decodeBuckets(decoder));

            default -> throw new InvalidStateException("a message has the unknown kind " + kind);
        };
    }

    private static int decodeIndex(Decoder decoder) throws InvalidStateException {
        return (int) decoder.number("index of a bucket", Deletions.BUCKETS - 1);
    }

    private static SortedMap<Integer, Long> decodeHashes(Decoder decoder) throws InvalidStateException {
        return decoder.map(
                decoder.number("number of buckets", Deletions.BUCKETS), () -> decodeIndex(decoder), decoder::fixed);
    }

    private static SortedMap<Integer, Bucket> decodeBuckets(Decoder decoder) throws InvalidStateException {
        SortedMap<Integer, Bucket> buckets = new TreeMap<>();
        for (long count = decoder.number("number of buckets", Deletions.BUCKETS); count > 0; count--) {
            int index = decodeIndex(decoder);
            buckets.put(index, Bucket.decode(index, decoder.bytes()));
        }
        return buckets;
    }

    private static List<Long> decodePath(Decoder decoder) throws InvalidStateException {
        return decoder.list(decoder.number("length of the path", SaveRequest.MAX_PATH), decoder::fixed);
    }

    /// The limit prevents an overflow in sums of times.
    private static long decodeMillis(Decoder decoder) throws InvalidStateException {
        return Math.clamp(decoder.fixed(), -(1L << 50), 1L << 50);
    }

    private static List<KeyRange> decodeRanges(Decoder decoder) throws InvalidStateException {
        return decoder.list(decoder.number(), () -> new KeyRange(decoder.text(), decoder.text(), decoder.fixed()));
    }

    private static MapProgress decodeProgress(Decoder decoder) throws InvalidStateException {
        long kind = decoder.number("kind of progress", 4);
        if (kind == 0) {
            return null;
        }
        long removedTimestamp = decoder.timestamp();
        SortedMap<Origin, OriginProgress> origins = decoder.map(decoder.number(), decoder::origin, decoder::progress);
        return new MapProgress(
                origins,
                removedTimestamp,
                kind % 2 == 0 ? ForgottenOrigins.decode(decoder) : ForgottenOrigins.NONE,
                kind > 2 ? LostRecords.decode(decoder) : LostRecords.NONE);
    }

    private static List<Content> decodeContents(Decoder decoder) throws InvalidStateException {
        return decoder.list(
                decoder.number(),
                () -> new Content(decoder.text(), decoder.text(), decoder.list(decoder.number(), decoder::entry)));
    }
}
