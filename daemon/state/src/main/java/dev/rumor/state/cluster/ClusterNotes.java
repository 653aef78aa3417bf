package dev.rumor.state.cluster;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.store.StoreException;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.NullMarked;

/// What a node must remember about its cluster after a restart, apart from the members and the keys.
///
/// @param contactMillis when the node was last connected to a member, in milliseconds since 1970; 0 if unknown
/// @param clockCorrectionMillis see [ClusterClock]
/// @param reachedMillis see [ClusterClock#reachedMillis]; 0 if unknown
/// @param hidden the members whose values are hidden, with the version of their entry in the member list
/// @param origins see [ReturningValues]
/// @param unread see [dev.rumor.state.apply.LogFollower#unread]
/// @param leadEndMillis see [TimestampFloor#leadEnd]
@NullMarked
public record ClusterNotes(
        Synchronised synchronised,
        long contactMillis,
        long clockCorrectionMillis,
        long reachedMillis,
        SortedMap<Origin, Long> hidden,
        SortedSet<Origin> origins,
        SortedMap<Origin, Long> unread,
        long leadEndMillis,
        DeletionWarnings.Saved warnings) {

    /// The notes of a directory from release 0.2.
    public static final ClusterNotes NONE = new ClusterNotes(
            Synchronised.UNKNOWN,
            0,
            0,
            0,
            new TreeMap<>(),
            new TreeSet<>(),
            new TreeMap<>(),
            0,
            DeletionWarnings.Saved.NONE);

    /// See [Contact].
    public enum Synchronised {
        UNKNOWN,
        NO,
        YES,
        /// The store has lost keys.
        LOST,
        /// The keys come from a backup, so the node is the first of its cluster even if it has seeds.
        RESTORED
    }

    /// The notes of a new directory. They also replace damaged ones, so the node synchronises again.
    public static final ClusterNotes NEW = NONE.with(Synchronised.NO);

    public ClusterNotes with(Synchronised state) {
        return new ClusterNotes(
                state,
                contactMillis,
                clockCorrectionMillis,
                reachedMillis,
                hidden,
                origins,
                unread,
                leadEndMillis,
                warnings);
    }

    /// Replaces the parts that each commit takes from the running node.
    ClusterNotes withCurrent(SortedSet<Origin> own, SortedMap<Origin, Long> logs, DeletionWarnings.Saved warned) {
        return new ClusterNotes(
                synchronised,
                contactMillis,
                clockCorrectionMillis,
                reachedMillis,
                hidden,
                own,
                logs,
                leadEndMillis,
                warned);
    }

    /// Loads a store. In a directory of release 0.2, an active member counts as synchronised. The store must have this
    /// decision before the node starts, because an unsynchronised node can become active before its next commit.
    public static StoredKeys.Saved load(
            StoredKeys keys, LongUnaryOperator maxMemory, Event.Started started, boolean mustJoin) {
        StoredKeys.Saved saved = keys.load(maxMemory);
        ClusterNotes notes = decodeOrNew(saved.notes().cluster());
        if (notes.synchronised() != Synchronised.UNKNOWN) {
            return saved.map().isComplete() ? noteFounder(keys, saved, notes, started, mustJoin) : saved;
        }
        boolean isActive = started.entries().stream()
                .anyMatch(each -> each instanceof Member member
                        && member.isActive()
                        && member.origin().equals(started.origin().orElse(null)));
        SortedSet<Origin> origins = new TreeSet<>(notes.origins());
        started.origin().ifPresent(origins::add); // the node can rejoin before its next commit too
        byte[] decided = notes.with(!mustJoin || isActive && knowsOthers(started) ? Synchronised.YES : Synchronised.NO)
                .withCurrent(origins, notes.unread(), notes.warnings())
                .encode();
        return commit(keys, saved, decided);
    }

    /// A founder is synchronised, until it gets seeds without having met a member. The log can store the first member
    /// long before the next commit, so the store needs both changes before the node starts.
    private static StoredKeys.Saved noteFounder(
            StoredKeys keys, StoredKeys.Saved saved, ClusterNotes notes, Event.Started started, boolean mustJoin) {
        boolean isOutdated = mustJoin
                ? notes.synchronised() == Synchronised.YES && !knowsOthers(started)
                : notes.synchronised() == Synchronised.NO;
        if (!isOutdated) {
            return saved;
        }
        try {
            return commit(
                    keys,
                    saved,
                    notes.with(mustJoin ? Synchronised.NO : Synchronised.YES).encode());
        } catch (StoreException _) {
            return saved; // a full disk must not prevent the start; Contact saves the note later
        }
    }

    static boolean knowsOthers(Event.Started started) {
        return started.origin()
                .filter(own -> started.entries().stream()
                        .anyMatch(each -> !each.origin().name().equals(own.name())))
                .isPresent();
    }

    private static StoredKeys.Saved commit(StoredKeys keys, StoredKeys.Saved saved, byte[] decided) {
        keys.commit(new Commit.Notes(decided, saved.notes().rollouts(), false));
        return new StoredKeys.Saved(
                saved.map(),
                new Commit.Notes(
                        decided, saved.notes().rollouts(), saved.notes().areFinal()));
    }

    public static ClusterNotes decodeOrNew(byte[] bytes) {
        try {
            return decode(bytes);
        } catch (InvalidStateException damaged) {
            return NEW;
        }
    }

    public byte[] encode() {
        Encoder encoder = Encoder.begin(Format.TAGGED)
                .number(synchronised.ordinal())
                .fixed(contactMillis)
                .fixed(clockCorrectionMillis);
        encoder.map(hidden, encoder::origin, encoder::number);
        encoder.list(origins, encoder::origin);
        encoder.attributes(Attributes.NONE).fixed(reachedMillis);
        boolean hasWarnings = !warnings.equals(DeletionWarnings.Saved.NONE);
        if (!unread.isEmpty() || leadEndMillis != 0 || hasWarnings) {
            encoder.map(unread, encoder::origin, encoder::number);
        }
        if (leadEndMillis != 0 || hasWarnings) {
            encoder.fixed(leadEndMillis);
        }
        if (hasWarnings) {
            encoder.number(warnings.lateWrites()).fixed(warnings.lateMillis()).fixed(warnings.shortenedMillis());
        }
        return encoder.toBytes();
    }

    public static ClusterNotes decode(byte[] bytes) throws InvalidStateException {
        Decoder decoder = Decoder.begin(bytes);
        Synchronised synchronised =
                Synchronised.values()[(int) decoder.number("state", Synchronised.RESTORED.ordinal())];
        long contactMillis = decoder.fixed();
        long clockCorrectionMillis = decoder.fixed();
        SortedMap<Origin, Long> hidden = decodeNumbers(decoder);
        SortedSet<Origin> origins = new TreeSet<>(decoder.list(decoder.number(), decoder::origin));
        decoder.attributes();
        long reachedMillis = decoder.hasMore() ? decoder.fixed() : 0; // older files end before this field
        SortedMap<Origin, Long> unread = decoder.hasMore() ? decodeNumbers(decoder) : new TreeMap<>();
        long leadEndMillis = decoder.hasMore() ? decoder.fixed() : 0;
        DeletionWarnings.Saved warnings = decoder.hasMore()
                ? new DeletionWarnings.Saved(decoder.number(), decoder.fixed(), decoder.fixed())
                : DeletionWarnings.Saved.NONE;
        return new ClusterNotes(
                synchronised,
                contactMillis,
                clockCorrectionMillis,
                reachedMillis,
                hidden,
                origins,
                unread,
                leadEndMillis,
                warnings);
    }

    private static SortedMap<Origin, Long> decodeNumbers(Decoder decoder) throws InvalidStateException {
        return decoder.map(decoder.number(), decoder::origin, decoder::number);
    }
}
