package dev.rumor.dns;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/// The last known addresses of host names from the catalogue. Only the event loop calls this class, and other threads
/// run the lookups. A name has at most one lookup at a time, so a resolver that asks this server causes no loop.
final class HostCache implements AutoCloseable {

    static final int MAX_NAMES = 10_000;
    static final int MAX_ADDRESSES = 32;
    static final Duration REFRESH = Duration.ofSeconds(5);
    static final Duration RECENT = Duration.ofSeconds(30);

    private static final Duration LOG_PAUSE = Duration.ofSeconds(10);

    interface Resolver {
        /// Blocks. Returns an empty list if the name does not exist.
        ///
        /// @param ownAddress the address of this member
        /// @throws IOException if the resolver does not know
        List<InetAddress> resolve(String name, String ownAddress) throws IOException;
    }

    /// How long after the start of a lookup a query waits for it.
    ///
    /// @param withAnswer if the query can be answered without the lookup
    record Patience(Duration withAnswer, Duration withoutAnswer) {
        static final Patience DEFAULT = new Patience(Duration.ofMillis(200), Duration.ofSeconds(2));
    }

    /// @param isCertain whether the last lookup has got an answer. Otherwise the addresses are older, or missing
    record Known(List<ZoneRecord> addresses, boolean isCertain, long nanos) {}

    final class Host {
        private volatile Known known = new Known(List.of(), false, clock.getAsLong() - RECENT.toNanos());
        private volatile boolean isFailing;
        private volatile boolean wasSharedInLookup;
        private volatile long confirmedNanos = known.nanos();
        private CompletableFuture<Boolean> lookup = CompletableFuture.completedFuture(true);
        private CompletableFuture<Boolean> shortWait = lookup;
        private CompletableFuture<Boolean> longWait = lookup;
        private long targetNanos = known.nanos();

        Known known() {
            return known;
        }

        /// Returns whether a query for the host name itself may get the addresses. The query can come from the running
        /// lookup, which would confirm old addresses forever. So some lookups must do without them.
        boolean tryToShare() {
            boolean isAllowed = !isInLookup() || isFailing || isWithin(RECENT, confirmedNanos);
            wasSharedInLookup |= isAllowed;
            return isAllowed;
        }

        private boolean isInLookup() {
            return !lookup.isDone();
        }

        boolean isRecent() {
            return isWithin(RECENT, known.nanos());
        }

        CompletableFuture<?> endOfWait(boolean hasAnswer) {
            return hasAnswer ? shortWait : longWait;
        }

        void markAsTarget() {
            targetNanos = clock.getAsLong();
        }
    }

    private final Resolver resolver;
    private final Patience patience;
    private final LongSupplier clock;
    private final Logger log;
    private final AtomicLong loggedNanos;
    private final SequencedMap<String, Host> hosts = new LinkedHashMap<>(16, 0.75f, true);
    private final ExecutorService lookups = threads(32);

    /// The names of a dead domain must not keep all threads busy.
    private final ExecutorService retries = threads(4);

    HostCache(Resolver resolver, Patience patience, LongSupplier clock, Logger log) {
        this.resolver = resolver;
        this.patience = patience;
        this.clock = clock;
        this.log = log;
        this.loggedNanos = new AtomicLong(clock.getAsLong() - LOG_PAUSE.toNanos());
    }

    /// A lookup would pin the carrier of a virtual thread.
    private static ExecutorService threads(int count) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_NAMES),
                new DefaultThreadFactory("rumor-dns-lookup", true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /// Starts a lookup if one is due.
    ///
    /// @param name from the catalogue, never from a query
    Host use(String name, String ownAddress) {
        Host host = hosts.computeIfAbsent(name, _ -> new Host());
        if (hosts.size() > MAX_NAMES) {
            hosts.pollFirstEntry();
        }
        if (!host.isInLookup() && !isWithin(REFRESH, host.known.nanos())) {
            try {
                host.wasSharedInLookup = false;
                host.lookup = CompletableFuture.supplyAsync(
                        () -> lookUp(host, name, ownAddress), host.isFailing ? retries : lookups);
                host.shortWait = limited(host.lookup, patience.withAnswer());
                host.longWait = limited(host.lookup, patience.withoutAnswer());
            } catch (RejectedExecutionException full) {
                fail(host, name, "more than " + MAX_NAMES + " lookups are waiting");
            }
        }
        return host;
    }

    /// The host, if an SRV record has recently named it.
    Optional<Host> target(String name) {
        return Optional.ofNullable(hosts.get(name)).filter(each -> isWithin(RECENT, each.targetNanos));
    }

    private static CompletableFuture<Boolean> limited(CompletableFuture<Boolean> lookup, Duration limit) {
        return lookup.copy().completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    private boolean lookUp(Host host, String name, String ownAddress) {
        try {
            List<ZoneRecord> addresses = resolver.resolve(name, ownAddress).stream()
                    .map(each -> ZoneRecord.address(each.getAddress()))
                    .distinct()
                    .limit(MAX_ADDRESSES)
                    .toList();
            Known before = host.known;
            if (addresses.isEmpty()
                    && !(before.isCertain() && before.addresses().isEmpty())) {
                warn(name, "the name has no address on this host");
            }
            if (!host.wasSharedInLookup) {
                host.confirmedNanos = clock.getAsLong();
            }
            host.known = new Known(addresses, true, clock.getAsLong());
            host.isFailing = false;
        } catch (IOException | RuntimeException failed) {
            fail(host, name, String.valueOf(failed.getMessage()).replace(name + ": ", ""));
        }
        return !host.isFailing;
    }

    private void fail(Host host, String name, String reason) {
        if (!host.isFailing) {
            warn(name, reason);
        }
        host.isFailing = true;
        host.known = new Known(host.known.addresses(), false, clock.getAsLong());
    }

    private void warn(String name, String reason) {
        long last = loggedNanos.get();
        if (!isWithin(LOG_PAUSE, last) && loggedNanos.compareAndSet(last, clock.getAsLong())) {
            log.warn("cannot resolve {} for a DNS answer: {}", name, reason);
        }
    }

    private boolean isWithin(Duration age, long nanos) {
        return clock.getAsLong() - nanos < age.toNanos();
    }

    @Override
    public void close() {
        lookups.shutdownNow();
        retries.shutdownNow();
    }
}
