package dev.rumor.state.entry;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The optional fields of a write. They are encoded as a tag, a length and a value each, in the order of the tags.
///
/// A node keeps and forwards an unknown field with an even tag. A field that changes the effect of a write needs an
/// odd tag: a node that does not know it refuses to decode the write.
@NullMarked
public final class Attributes {

    public static final Attributes NONE = new Attributes(new byte[0], null);

    /// The limit for the encoded fields of an entry, which has those of its record and those of its change.
    static final int MAX_BYTES = 4 << 10;

    // Never use a tag for another purpose.
    private static final long VERIFIED_AUTHOR = 2;
    private static final long STATED_AUTHOR = 4;
    private static final long MESSAGE = 6;
    private static final long FLAGS = 8;
    private static final long REVERT = 10;
    private static final long RANK = 21;
    private static final long UNLOGGED_CHANGES = 100;

    /// @param isVerified whether the name is that of a token or certificate; otherwise the client has stated it
    public record Author(String name, boolean isVerified) {}

    /// Each key can have attributes, and most are never read, so they remain encoded.
    private final byte[] bytes;

    /// Each write of the key needs this field.
    private final @Nullable Rank rank;

    private Attributes(byte[] bytes, @Nullable Rank rank) {
        this.rank = rank;
        this.bytes = bytes;
    }

    static Attributes decode(byte[] bytes) throws InvalidStateException {
        return of(bytes, parse(bytes));
    }

    private static Attributes of(byte[] bytes, TreeMap<Long, byte[]> fields) throws InvalidStateException {
        byte[] rank = fields.get(RANK);
        return fields.isEmpty() ? NONE : new Attributes(bytes, rank == null ? null : Rank.decode(rank));
    }

    private static TreeMap<Long, byte[]> parse(byte[] bytes) throws InvalidStateException {
        TreeMap<Long, byte[]> fields = new TreeMap<>();
        for (Decoder decoder = new Decoder(bytes); decoder.hasMore(); ) {
            long tag = decoder.number();
            byte[] value = decoder.bytes();
            if (tag % 2 == 1 && tag != RANK) {
                throw new InvalidStateException(
                        "this data needs the field " + tag + ", which this release lacks; update Rumor on this host");
            } else if (!fields.isEmpty() && tag <= fields.lastKey()) {
                throw new InvalidStateException("the fields are not sorted");
            } else if (tag == FLAGS && value.length != Long.BYTES) {
                throw new InvalidStateException("the flags have " + value.length + " bytes instead of 8");
            }
            fields.put(tag, value);
        }
        return fields;
    }

    private TreeMap<Long, byte[]> fields() {
        try {
            return parse(bytes);
        } catch (InvalidStateException e) {
            throw new IllegalStateException("these bytes were checked", e);
        }
    }

    private static Attributes of(TreeMap<Long, byte[]> fields) {
        Encoder encoder = new Encoder();
        fields.forEach((tag, value) -> encoder.number(tag).bytes(value));
        try {
            return of(encoder.toBytes(), fields);
        } catch (InvalidStateException e) {
            throw new IllegalStateException("these fields were checked", e);
        }
    }

    /// An empty value removes the field.
    private Attributes with(long tag, byte[] value) {
        TreeMap<Long, byte[]> fields = fields();
        fields.compute(tag, (any, old) -> value.length == 0 ? null : value);
        return of(fields);
    }

    /// Adds the fields of `other`, which replace those with the same tag.
    public Attributes with(Attributes other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        TreeMap<Long, byte[]> fields = fields();
        fields.putAll(other.fields());
        return of(fields);
    }

    /// Returns a sentence if an entry cannot have both attributes, or an empty string.
    public String findProblemWith(Attributes other) {
        int size = bytes.length + other.bytes.length;
        return size <= MAX_BYTES
                ? ""
                : "the author, the message and the other attributes have " + size + " bytes, the limit is " + MAX_BYTES;
    }

    private Optional<String> text(long tag) {
        return Optional.ofNullable(fields().get(tag)).map(value -> new String(value, UTF_8));
    }

    public Optional<Author> author() {
        return text(VERIFIED_AUTHOR)
                .map(name -> new Author(name, true))
                .or(() -> text(STATED_AUTHOR).map(name -> new Author(name, false)));
    }

    public Attributes withAuthor(Author author) {
        byte[] name = author.name().getBytes(UTF_8);
        return with(VERIFIED_AUTHOR, author.isVerified() ? name : new byte[0])
                .with(STATED_AUTHOR, author.isVerified() ? new byte[0] : name);
    }

    /// Why the author has made the change; empty if there is no message.
    public String message() {
        return text(MESSAGE).orElse("");
    }

    public Attributes withMessage(String message) {
        return with(MESSAGE, message.getBytes(UTF_8));
    }

    /// 64 bits that a client stores with a key. Rumor does not interpret them.
    public long flags() {
        byte[] value = fields().get(FLAGS);
        return value == null ? 0 : Decoder.fixed(value);
    }

    public Attributes withFlags(long flags) {
        return with(FLAGS, flags == 0 ? new byte[0] : new Encoder().fixed(flags).toBytes());
    }

    /// Whether a revert or an undo has made the write.
    public boolean isRevert() {
        return fields().containsKey(REVERT);
    }

    public Attributes asRevert() {
        return with(REVERT, new byte[] {1});
    }

    /// The id of the rollout that has staged or written the value; empty for a plain write.
    public String rollout() {
        return rank == null ? "" : rank.rollout();
    }

    @Nullable
    public Rank rank() {
        return rank;
    }

    public Attributes withRank(Rank newRank) {
        return with(RANK, newRank.encode());
    }

    /// A field of the end of a snapshot, see [UnloggedChanges#encode].
    public byte[] unloggedChanges() {
        return fields().getOrDefault(UNLOGGED_CHANGES, new byte[0]);
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /// Do not change the array.
    public byte[] bytes() {
        return bytes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Attributes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "Attributes" + fields().keySet();
    }
}
