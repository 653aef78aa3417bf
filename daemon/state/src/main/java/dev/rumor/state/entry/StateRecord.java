package dev.rumor.state.entry;

import java.util.ArrayList;
import java.util.List;

/// The content of a record that changes the map. All its changes become visible at the same time.
///
/// The timestamps of an origin strictly increase. A member that has received one therefore has received all
/// writes of this origin with an earlier timestamp. A record without changes only announces this timestamp.
///
/// @param timestamp a [hybrid clock][LocalWrites], at most [#MAX_TIMESTAMP]
/// @param changes sorted by key; each key occurs once
/// @param attributes those of all changes, such as their author
public record StateRecord(long timestamp, List<Change> changes, Attributes attributes) {

    /// Correct clocks reach this limit in the year 4199.
    public static final long MAX_TIMESTAMP = 1L << 62;

    public StateRecord {
        if (timestamp < 0 || timestamp > MAX_TIMESTAMP) {
            throw new IllegalArgumentException("a timestamp is between 0 and 2^62, not " + timestamp);
        }
        changes = List.copyOf(changes);
        for (int k = 1; k < changes.size(); k++) {
            if (changes.get(k).key().compareTo(changes.get(k - 1).key()) <= 0) {
                throw new IllegalArgumentException("the keys are not sorted");
            }
        }
    }

    public StateRecord(long timestamp, List<Change> changes) {
        this(timestamp, changes, Attributes.NONE);
    }

    public boolean hasNoValues() {
        return changes.stream().allMatch(change -> change.value() == null);
    }

    private Format format() {
        boolean isTagged = !attributes.isEmpty()
                || changes.stream().anyMatch(each -> Format.neededFor(each.key(), each.attributes()) == Format.TAGGED);
        return isTagged ? Format.TAGGED : Format.POSITIONAL;
    }

    public byte[] encode() {
        Encoder encoder = Encoder.begin(format()).number(timestamp).number(changes.size());
        for (Change change : changes) {
            encoder.text(change.key())
                    .value(change.value())
                    .lifetime(change.lifetime())
                    .writes(change.seen())
                    .attributes(change.attributes());
        }
        return encoder.attributes(attributes).toBytes();
    }

    public static StateRecord decode(byte[] bytes) throws InvalidStateException {
        Decoder decoder = Decoder.begin(bytes);
        long timestamp = decoder.timestamp();
        long count = decoder.number();
        List<Change> changes = new ArrayList<>();
        for (long k = 0; k < count; k++) {
            String key = decoder.key();
            if (k > 0 && key.compareTo(changes.getLast().key()) <= 0) {
                throw new InvalidStateException("the keys are not sorted");
            }
            changes.add(new Change(key, decoder.value(), decoder.lifetime(), decoder.writes(), decoder.attributes()));
        }
        Attributes attributes = decoder.attributes();
        for (Change change : changes) {
            String problem = attributes.findProblemWith(change.attributes());
            if (!problem.isEmpty()) {
                throw new InvalidStateException(problem);
            }
        }
        if (decoder.hasMore()) {
            throw new InvalidStateException("there are more bytes after the last change");
        }
        return new StateRecord(timestamp, changes, attributes);
    }
}
