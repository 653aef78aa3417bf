package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.client.wire.Sha256;
import dev.rumor.host.NodeLoop;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Lifetime;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One kind of [owned entries][OwnedEntries]. It knows those of all members, and makes those of this member equal to
/// the wanted ones. One record has all changes since the last one.
///
/// Any thread can call [#all] and [#publish]. Everything else runs on the event loop.
@NullMarked
public final class MemberEntries<T> implements OwnedEntries.Observer {

    /// After a burst, a pause between two records limits those that a client without the right `set` can cause.
    private static final long PAUSE_NANOS = Duration.ofMillis(300).toNanos();

    private static final int BURST = 1_024;
    private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();

    /// @param writer the origin of the member when it wrote the entry
    /// @param name the path without the prefix
    /// @param hash covers the writer, the name and the value
    /// @param isDecoded false if the entry is a [Kind#substitute]
    public record Known<T>(
            Origin writer, String name, T entry, long writtenMillis, Lifetime lifetime, long hash, boolean isDecoded) {

        public String host() {
            return writer.name();
        }
    }

    /// @param substitute returns the most cautious entry with this name. It stands for a value that the decoder
    ///     refuses, because such an entry must not count as deleted
    public record Kind<T>(
            String prefix,
            Function<byte[], Optional<T>> decoder,
            Function<T, byte[]> encoder,
            Function<String, T> substitute) {}

    public interface Owner<T> {

        /// The entries that this member should have, by name.
        Map<String, T> wanted();

        /// See [OwnedEntries#write].
        CompletableFuture<Void> write(Map<String, Optional<byte[]>> changes, boolean isLimited);

        /// Whether to write an entry again, although it has the wanted value.
        default boolean isOutdated(Known<T> own) {
            return false;
        }

        /// The entries of these hosts have changed. Until the next [MemberEntries#publish], the owner can adopt
        /// those of this member.
        void changed(Predicate<String> hosts);
    }

    private final NodeLoop node;
    private final OwnedEntries owned;
    private final String self;
    private final Kind<T> kind;
    private final Owner<T> owner;

    /// By host, and by name.
    private final Map<String, SortedMap<String, Known<T>>> hosts = new ConcurrentSkipListMap<>();

    /// The names that the owner has wanted, until their entries are deleted.
    private final Set<String> claimed = new HashSet<>();

    /// The result of the next write; null if none is requested.
    private final AtomicReference<@Nullable CompletableFuture<Void>> next = new AtomicReference<>();

    private long hash;
    private long paidUntilNanos = System.nanoTime();
    private boolean isLoaded;
    private boolean isBusy;
    private boolean isRetryScheduled;
    private volatile boolean isClosed;

    /// The caller lets this object [observe][OwnedEntries#observe] the prefix.
    public MemberEntries(NodeLoop node, OwnedEntries owned, String self, Kind<T> kind, Owner<T> owner) {
        this.node = node;
        this.owned = owned;
        this.self = self;
        this.kind = kind;
        this.owner = owner;
    }

    // --- the entries of all members

    public boolean isLoaded() {
        return isLoaded;
    }

    public SortedMap<String, Known<T>> of(String host) {
        return hosts.getOrDefault(host, Collections.emptySortedMap());
    }

    /// Sorted by host and name.
    public Stream<Known<T>> all() {
        return hosts.values().stream().flatMap(ofHost -> ofHost.values().stream());
    }

    /// Equal on the members that know the same entries.
    public long hash() {
        return hash;
    }

    /// The entries of this member that the owner has not wanted since the start of the node.
    public List<Known<T>> unclaimed() {
        return of(self).values().stream()
                .filter(each -> !claimed.contains(each.name()))
                .toList();
    }

    /// The next write deletes this entry, unless the owner wants it.
    public void claim(String name) {
        claimed.add(name);
    }

    @Override
    public void membersChanged(Status status, boolean isCurrent) {
        if (!claimed.isEmpty()) {
            publish(); // the origin can have changed
        }
    }

    @Override
    public void entriesChanged(List<OwnedEntries.Value> entries, boolean isComplete) {
        if (isComplete) {
            hosts.clear();
            hash = 0;
            isLoaded = true;
        }
        Set<String> changed = new HashSet<>();
        for (OwnedEntries.Value each : entries) {
            if (!each.isExternal()) {
                apply(each);
                changed.add(each.writer().name());
            }
        }
        if (isComplete || !changed.isEmpty()) {
            owner.changed(host -> isComplete || changed.contains(host));
        }
        if (isComplete || changed.contains(self)) {
            publish();
        }
    }

    @Override
    public void ownEntriesFound(List<OwnedEntries.Value> entries) {
        entriesChanged(entries, true);
    }

    private void apply(OwnedEntries.Value value) {
        String host = value.writer().name();
        String name = value.path().substring(kind.prefix().length());
        Known<T> known = value.value() == null ? null : decode(value, name, value.value());
        SortedMap<String, Known<T>> ofHost = hosts.computeIfAbsent(host, _ -> new ConcurrentSkipListMap<>());
        Known<T> previous = known == null ? ofHost.remove(name) : ofHost.put(name, known);
        hash += (known == null ? 0 : known.hash()) - (previous == null ? 0 : previous.hash());
        if (ofHost.isEmpty()) {
            hosts.remove(host);
        }
    }

    private Known<T> decode(OwnedEntries.Value value, String name, byte[] bytes) {
        Optional<T> entry = kind.decoder().apply(bytes);
        if (entry.isEmpty()) {
            owned.reportUndecodable(value, kind.prefix().replace("/", ""));
        }
        return new Known<>(
                value.writer(),
                name,
                entry.orElseGet(() -> kind.substitute().apply(name)),
                value.written().toEpochMilli(),
                value.lifetime(),
                hash(value.writer(), name, bytes),
                entry.isPresent());
    }

    /// Members compare the sums of these values, so they must not change.
    private static long hash(Origin writer, String name, byte[] value) {
        MessageDigest digest = Sha256.newDigest();
        digest.update((writer + "/" + name + "\0").getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.wrap(digest.digest(value)).getLong();
    }

    // --- the entries of this member

    /// Writes the wanted entries soon. The future completes on the event loop. A failed write is repeated later.
    public CompletableFuture<Void> publish() {
        CompletableFuture<Void> result =
                Objects.requireNonNull(next.updateAndGet(old -> old == null ? new CompletableFuture<>() : old));
        if (!node.tryPost(this::writeNext)) {
            result.completeExceptionally(NodeException.stopped());
        }
        return result;
    }

    private void writeNext() {
        CompletableFuture<Void> result = isClosed || isLoaded && !isBusy ? next.getAndSet(null) : null;
        if (result == null) {
            return;
        } else if (isClosed) {
            result.completeExceptionally(NodeException.stopped());
            return;
        }
        // The capacity of the members can refuse a new entry, but must not keep the others from changing.
        CompletableFuture<?>[] writes = changes().entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> !of(self).containsKey(each.getKey()),
                        Collectors.toMap(
                                each -> kind.prefix() + each.getKey(),
                                each -> each.getValue().map(kind.encoder()))))
                .entrySet()
                .stream()
                .map(each -> owner.write(each.getValue(), each.getKey()))
                .toArray(CompletableFuture<?>[]::new);
        if (writes.length == 0) {
            result.complete(null);
        } else {
            isBusy = true;
            CompletableFuture.allOf(writes).whenCompleteAsync((_, failure) -> written(result, failure), node::tryPost);
        }
    }

    private Map<String, Optional<T>> changes() {
        Map<String, T> wanted = owner.wanted();
        Map<String, Known<T>> own = of(self);
        claimed.retainAll(own.keySet());
        claimed.addAll(wanted.keySet());
        Map<String, Optional<T>> changes = new HashMap<>();
        for (String name : claimed) {
            Known<T> known = own.get(name);
            T entry = wanted.get(name);
            if (known == null || !known.entry().equals(entry) || owner.isOutdated(known)) {
                changes.put(name, Optional.ofNullable(entry));
            }
        }
        return changes;
    }

    private void written(CompletableFuture<Void> result, @Nullable Throwable failure) {
        long now = System.nanoTime();
        paidUntilNanos = now + Math.max(0, paidUntilNanos - now) + PAUSE_NANOS;
        schedule(paidUntilNanos - now - BURST * PAUSE_NANOS, () -> {
            isBusy = false;
            writeNext();
        });
        if (failure == null) {
            result.complete(null);
            return;
        }
        result.completeExceptionally(failure);
        if (!isRetryScheduled) {
            isRetryScheduled = true;
            schedule(RETRY_NANOS, () -> {
                isRetryScheduled = false;
                publish();
            });
        }
    }

    private void schedule(long nanos, Runnable task) {
        if (!isClosed) {
            node.loop().schedule(task, Math.max(0, nanos), TimeUnit.NANOSECONDS);
        }
    }

    /// Nothing is written afterwards. Any thread can call this method.
    public void close() {
        isClosed = true;
        node.tryPost(this::writeNext);
    }
}
