package dev.rumor.services.registry;

import dev.rumor.api.NodeException;
import dev.rumor.api.ServiceMemory;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.wire.Sha256;
import dev.rumor.keys.replica.OwnedEntries;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.RegistrationCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Keeps the registrations of this member in the replicated map. One write is open at a time, and the requests that
/// arrive meanwhile share the next one.
public final class RegistrationStore {

    /// The path of the member itself, and the prefix of its instances.
    public static final String PREFIX = "services/";

    private static final int MAX_ENTRY_BYTES = 256 << 10;
    private static final int MAX_QUEUED = 2 * ServiceLimits.MAX_INSTANCES;
    private static final int MAX_REQUESTS_PER_WRITE = 256;

    private record Request(Consumer<Registrations> change, boolean isLimited, CompletableFuture<Boolean> done) {}

    private final String member;
    private final OwnedEntries entries;
    private final CheckCipher cipher;
    private final Executor executor;
    private final Registrations stored = new Registrations();
    private final Map<String, String> idsByPath = new HashMap<>();

    /// The ids whose entries a former origin has written. They can end with that origin, so a request must write
    /// them even if it changes nothing.
    private final Set<String> inherited = new HashSet<>();

    /// The ids whose checks exceed [ServiceMemory#MAX_RUNNING]. Their entries have these checks, but [#stored] does
    /// not.
    private final Set<String> suspended = new HashSet<>();

    /// The ids of the writes that have failed, but can still reach the log. The map may not show their last state, so
    /// each request must write them.
    private final Set<String> uncertain = new HashSet<>();

    private final WaitingRequests waiting = new WaitingRequests("registrations");
    private final Queue<Request> queue = new ArrayDeque<>();
    private boolean isBusy;

    public RegistrationStore(String member, OwnedEntries entries, CheckCipher cipher, Executor executor) {
        this.member = member;
        this.entries = entries;
        this.cipher = cipher;
        this.executor = executor;
    }

    /// An id can be longer than a key.
    public static String path(String id) {
        return id.isEmpty() ? PREFIX : PREFIX + Base64.getUrlEncoder().encodeToString(Arrays.copyOf(sha256(id), 24));
    }

    static byte[] sha256(String text) {
        return Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    public Registrations stored() {
        return stored;
    }

    /// Follows a change of the map, and returns the previous entry.
    public Optional<Registration> entryChanged(String path, Optional<Registration> after, boolean isInherited) {
        Optional<Registration> before = Optional.empty();
        long memoryBefore = stored.memory();
        String id = idsByPath.remove(path);
        if (id != null) {
            before = stored.get(id);
            stored.remove(id);
            inherited.remove(id);
            suspended.remove(id);
        }
        after.ifPresent(registration -> {
            idsByPath.put(path, registration.id());
            stored.put(registration);
            if (stored.memory() > Math.max(ServiceMemory.MAX_RUNNING, memoryBefore)) {
                suspend(registration);
            }
            if (isInherited) {
                inherited.add(registration.id());
            }
        });
        return before;
    }

    private void suspend(Registration registration) {
        Registration unchecked = registration.without(check -> !check.state().isMaintenance());
        if (registration.service() != null && !unchecked.equals(registration)) {
            stored.put(unchecked);
            suspended.add(registration.id());
        }
    }

    public boolean hasSuspendedChecks() {
        return !suspended.isEmpty();
    }

    /// Limits the memory of the requests that wait. Any thread can call this method.
    public <T> CompletableFuture<T> admit(long memory, Supplier<CompletableFuture<T>> request) {
        return waiting.admit(
                memory, () -> CompletableFuture.supplyAsync(request, executor).thenCompose(result -> result));
    }

    /// The future completes on the executor, before the next write begins.
    ///
    /// @param change receives a draft; it has no effect if it throws a [NodeException]
    /// @param isLimited whether the capacity of the members limits the change
    public CompletableFuture<Boolean> write(boolean isLimited, Consumer<Registrations> change) {
        if (queue.size() >= MAX_QUEUED) {
            return CompletableFuture.failedFuture(new NodeException(
                    ErrorCode.OVERLOADED, "too many changes of services are waiting: the limit is " + MAX_QUEUED));
        }
        Request request = new Request(change, isLimited, new CompletableFuture<>());
        queue.add(request);
        if (!isBusy) {
            isBusy = true;
            executor.execute(this::writeNext);
        }
        return request.done();
    }

    private void writeNext() {
        isBusy = !queue.isEmpty();
        if (!isBusy) {
            return;
        }
        Batch batch = new Batch(queue.element().isLimited());
        while (!queue.isEmpty() && batch.hasRoomFor(queue.element())) {
            batch.add(queue.remove());
        }
        CompletableFuture<?> written = batch.values.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : cipher.saveKey().thenCompose(_ -> entries.write(member, batch.values, batch.isLimited));
        written.whenComplete((done, failure) -> executor.execute(() -> {
            if (failure != null && NodeException.of(failure).code() == ErrorCode.OUTCOME_UNKNOWN) {
                uncertain.addAll(batch.result.changes().keySet());
            } else if (failure == null && !batch.values.isEmpty()) {
                uncertain.clear(); // the log keeps the order of the writes
            }
            for (Request request : batch.requests) {
                if (failure == null) {
                    request.done().complete(true);
                } else {
                    request.done().completeExceptionally(NodeException.of(failure));
                }
            }
            writeNext();
        }));
    }

    private final class Batch {

        private final boolean isLimited;
        private final Registrations result = stored.draft();
        private final List<Request> requests = new ArrayList<>();
        private final Map<String, Optional<byte[]>> values = new LinkedHashMap<>();
        private long bytes;

        Batch(boolean isLimited) {
            this.isLimited = isLimited;
        }

        boolean hasRoomFor(Request request) {
            return request.isLimited() == isLimited
                    && requests.size() < MAX_REQUESTS_PER_WRITE
                    && bytes < OwnedEntries.ATOMIC_BYTES / 2;
        }

        void add(Request request) {
            Registrations draft = result.draft();
            Map<String, Optional<byte[]>> encoded = new LinkedHashMap<>();
            try {
                request.change().accept(draft);
                draft.changes().forEach((id, after) -> {
                    if (mustWrite(id, after)) {
                        encoded.put(path(id), after.flatMap(this::encode));
                    }
                });
            } catch (RuntimeException failure) {
                request.done().completeExceptionally(failure);
                return;
            }
            draft.changes().forEach(result::set);
            values.putAll(encoded);
            requests.add(request);
        }

        /// Only a removal or a new definition replaces an entry with suspended checks, because each write deletes them.
        /// Its maintenance remains in the health notice.
        private boolean mustWrite(String id, Optional<Registration> after) {
            if (!suspended.contains(id)) {
                return !after.equals(result.get(id)) || inherited.contains(id) || uncertain.contains(id);
            }
            boolean isReplaced = after.isEmpty()
                    || after.get().service() != stored.get(id).orElseThrow().service();
            if (!isReplaced && isLimited) {
                throw new NodeException(ErrorCode.QUOTA, ServiceMemory.describeExcess(ServiceMemory.MAX_RUNNING));
            }
            return isReplaced;
        }

        private Optional<byte[]> encode(Registration registration) {
            if (registration.equals(Registration.PLAIN_MEMBER)) {
                return Optional.empty();
            }
            byte[] value = RegistrationCodec.encode(registration, cipher::encrypt);
            if (isLimited && value.length > MAX_ENTRY_BYTES) {
                throw new NodeException(
                        ErrorCode.TOO_LARGE,
                        "the definition with all checks has " + value.length + " bytes, and the limit is "
                                + MAX_ENTRY_BYTES);
            }
            bytes += value.length;
            return Optional.of(value);
        }
    }
}
