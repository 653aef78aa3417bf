package dev.rumor.broadcasts.consumers;

import dev.rumor.client.Wait;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.replica.MemberEntries;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.leases.LeasedEntry;
import dev.rumor.protocol.leases.Leases;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.wire.entries.LeaseMark;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.ProgramEntry;
import dev.rumor.wire.entries.SavedProcess;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The entries of the consumers, or those of the jobs, of all members.
///
/// A daemon that restarts can leave the cluster or be replaced, while its programs keep running. So an entry
/// outlasts its member, and still [counts][#counts] for a while. Its time limit removes it days later; until then, it
/// shows a new daemon on that host which consumers it has forgotten.
public final class ConsumerRegistry<T extends ProgramEntry<T>> {

    private static final Duration RETURN_TIME = Duration.ofMinutes(3);
    private static final Duration EPHEMERAL_RETURN_TIME = Duration.ofMinutes(1);

    /// A node that needs longer to reach a majority counts as cut off.
    private static final Wait CONFIRMATION = Wait.majority(Duration.ofSeconds(5));

    private static final Duration RENEWAL = Duration.ofDays(1);

    /// While the clocks disagree, the entries have no time limit, and their processes get no leases.
    private static final Duration CLOCK_RETRY = Duration.ofSeconds(2);

    private static final Duration MAX_ABSENCE = Duration.ofDays(3_650);

    /// @param leavesAtStop whether the node is transient or ephemeral
    public record Parts(
            FeatureHost node,
            String name,
            KeyValues keys,
            MemberQueries queries,
            LeasesFeature leases,
            boolean leavesAtStop) {}

    /// The consumers or the jobs of this node.
    public interface Local<T> {

        Map<String, T> entries();

        /// The processes of an entry that may outlast the node.
        List<SavedProcess> running(String name);

        /// See [ProcessState#leaseOf].
        Lease lease(String name);

        boolean hasProcess(Predicate<ProcessState> isSelected);

        /// Gets the entries that count for this node, and for which it may have no state.
        void adopt(List<Known<T>> entries);
    }

    public enum Departure {
        NONE,
        /// The node stops, and its running programs wait for its return.
        RESTART,
        /// An operator removes the node, together with its programs.
        FINAL
    }

    private final Parts parts;
    private final MemberEntries<T> entries;
    private final Set<Consumer<Predicate<String>>> listeners = new LinkedHashSet<>();
    private final OwnEntries ownEntries = new OwnEntries();
    private @Nullable Local<T> local;
    private Departure departure = Departure.NONE;

    /// Until this time, programs wait for the return of the node to the cluster.
    private OptionalLong returnDeadline = OptionalLong.empty();

    public ConsumerRegistry(Parts parts, MemberEntries.Kind<T> kind) {
        this.parts = parts;
        this.entries = new MemberEntries<>(parts.node(), parts.keys().owned(), parts.name(), kind, ownEntries);
        parts.keys().owned().observe(kind.prefix(), entries);
        parts.leases().add(this);
    }

    /// Call this before the node starts.
    public void setLocal(Local<T> newLocal) {
        local = newLocal;
    }

    public MemberEntries<T> entries() {
        return entries;
    }

    /// Each listener gets the hosts whose entries have changed.
    Set<Consumer<Predicate<String>>> listeners() {
        return listeners;
    }

    // --- the entries of all members

    /// Whether the program of this entry may be running.
    ///
    /// @param isMember whether its host is a member, possibly with another origin
    boolean counts(Known<T> known, boolean isMember) {
        Removal removal = removals().get(known.writer());
        if (known.lifetime().isWhileUp() || removal == null && isMember) {
            return isMember;
        }
        // An operator or the time of the absence has decided any other removal, unless the host is back.
        boolean mayReturn = isMember
                || removal == null
                || removal.reason() == Removal.Reason.LEFT
                || removal.reason() == Removal.Reason.REPLACED;
        Lifespan lifespan = known.entry().lifespan();
        long since = Math.max(known.writtenMillis(), removal == null ? 0 : removal.removedMillis());
        Duration limit = lifespan.isEphemeral() ? EPHEMERAL_RETURN_TIME : RETURN_TIME;
        return mayReturn && !lifespan.hasEnded() && now() - since < limit.toMillis();
    }

    /// Sorted by host and name.
    public Stream<Known<T>> counting(MemberList members) {
        return entries.all().filter(each -> counts(each, members.contains(each.host())));
    }

    /// Whether a wait needs the result of this entry.
    boolean isAwaited(Known<T> known, MemberList members) {
        boolean counts = counts(known, members.contains(known.host()));
        return known.entry()
                .lifespan()
                .lease()
                .map(mark -> parts.leases().leases().isAwaited(known.hash(), mark.isCache(), counts))
                .orElse(counts);
    }

    Stream<LeasedEntry> leased() {
        return entries.all()
                .flatMap(each -> each.entry().lifespan().lease().stream()
                        .map(mark -> new LeasedEntry(each.writer(), each.hash(), mark.term(), mark.silenceMillis())));
    }

    boolean isOfFormerMember(Known<T> known) {
        return removals().containsKey(known.writer());
    }

    private Map<Origin, Removal> removals() {
        return parts.node().subscriptions().logs().removals();
    }

    private long now() {
        return parts.keys().owned().clusterMillis();
    }

    // --- the entries of this member

    /// Whether this data directory has written the entry since it has last joined.
    public boolean isCurrent(Known<T> own) {
        return own.writer().equals(parts.queries().self());
    }

    /// Whether a majority knows this entry as it is now, and so how its processes use leases.
    public boolean grants(String name) {
        Known<T> own = entries.of(parts.name()).get(name);
        return own != null
                && own.entry().equals(ownEntries.last.get(name))
                && own.entry().lifespan().leaseKind()
                        == Objects.requireNonNull(local).lease(name)
                && parts.leases().leases().grants(own.hash());
    }

    public boolean hasProcess(Predicate<ProcessState> isSelected) {
        return Objects.requireNonNull(local).hasProcess(isSelected);
    }

    /// Completes when the members count this entry again after a departure, or when the node counts as cut off.
    CompletableFuture<Void> awaitReturn(String name) {
        if (!isCounted(name) && returnDeadline.isEmpty()) {
            returnDeadline =
                    OptionalLong.of(System.nanoTime() + CONFIRMATION.within().toNanos());
        }
        BooleanSupplier isInTime =
                () -> returnDeadline.isPresent() && returnDeadline.getAsLong() - System.nanoTime() > 0;
        // The write can still be waiting for its majority.
        return LoopPolling.until(parts.node(), () -> isCounted(name) || !isInTime.getAsBoolean())
                .thenCompose(_ -> isInTime.getAsBoolean()
                        ? entries.publish().exceptionally(_ -> null)
                        : CompletableFuture.completedFuture(null));
    }

    private boolean isCounted(String name) {
        Known<T> own = entries.of(parts.name()).get(name);
        return entries.isLoaded()
                ? own != null && isCurrent(own) && !own.entry().lifespan().isLeaving()
                : !parts.leavesAtStop();
    }

    /// Lets the next write delete entries of an earlier daemon on this host.
    public void discard(Predicate<Known<T>> isSelected) {
        entries.unclaimed().stream().filter(isSelected).forEach(each -> entries.claim(each.name()));
    }

    /// Whether a program may still be running, and would count after a [Departure#RESTART].
    public boolean hasRunning() {
        Local<T> own = Objects.requireNonNull(local);
        return own.entries().keySet().stream()
                .anyMatch(name -> !own.running(name).isEmpty());
    }

    /// States in the entries which programs count after the departure. If this fails, all of them do.
    public CompletableFuture<Void> announce(Departure next) {
        departure = next;
        return entries.isLoaded() ? entries.publish() : CompletableFuture.completedFuture(null);
    }

    private final class OwnEntries implements MemberEntries.Owner<T> {

        /// Whether the entries of the last call of [#wanted] have a time limit.
        private boolean areLasting;

        private @Nullable ScheduledFuture<?> renewal;

        /// The result of that call.
        private Map<String, T> last = Map.of();

        /// The entry of an absent member must last until the others remove the member.
        private Duration validity() {
            Duration absence = parts.leavesAtStop()
                    ? Duration.ZERO
                    : parts.node().node().settings().forgetAfter();
            return Collections.min(List.of(absence, MAX_ABSENCE)).plus(RENEWAL.multipliedBy(2));
        }

        @Override
        public Map<String, T> wanted() {
            Local<T> own = Objects.requireNonNull(local);
            Map<String, T> wanted = new HashMap<>(own.entries());
            areLasting = !wanted.isEmpty() && parts.keys().owned().allowsLifetime(validity());
            if (areLasting) {
                wanted.replaceAll(this::withLifespan);
            }
            if (!wanted.isEmpty()) {
                scheduleRenewal(areLasting ? Duration.ofHours(1) : CLOCK_RETRY);
            }
            last = wanted;
            return wanted;
        }

        /// An entry keeps its serial number as long as nothing else changes.
        private T withLifespan(String name, T entry) {
            T before = last.getOrDefault(name, entry);
            long serial = before.lifespan().lease().map(LeaseMark::serial).orElse(0L);
            T unchanged = entry.with(lifespan(name, entry, serial));
            return unchanged.equals(before)
                    ? unchanged
                    : entry.with(
                            lifespan(name, entry, ThreadLocalRandom.current().nextLong()));
        }

        private Lifespan lifespan(String name, T entry, long serial) {
            Local<T> own = Objects.requireNonNull(local);
            Leases leases = parts.leases().leases();
            Lease lease = own.lease(name);
            // After a departure, the running programs count for longer than their leases last. Only a cache needs its
            // mark, so that it ends sooner.
            boolean isMarked = departure == Departure.NONE
                    ? lease != Lease.NONE
                    : lease == Lease.ENFORCED && own.hasProcess(ProcessState::holdsLease);
            return new Lifespan(
                    entry.lifespan().isTemporary(),
                    parts.node().node().settings().isEphemeral(),
                    departure != Departure.NONE,
                    departure == Departure.RESTART
                            ? own.running(name).stream()
                                    .limit(Lifespan.MAX_PROCESSES)
                                    .toList()
                            : List.of(),
                    Optional.of(new LeaseMark(lease == Lease.ENFORCED, leases.term(), serial, leases.silenceMillis()))
                            .filter(_ -> isMarked));
        }

        private void scheduleRenewal(Duration delay) {
            if (renewal != null && !renewal.isDone() && renewal.getDelay(TimeUnit.SECONDS) <= delay.toSeconds()) {
                return;
            } else if (renewal != null) {
                renewal.cancel(false);
            }
            renewal = parts.node().loop().schedule(entries::publish, delay.toSeconds(), TimeUnit.SECONDS);
        }

        @Override
        public boolean isOutdated(Known<T> own) {
            long remaining = own.lifetime().expiresMillis() - now();
            return !isCurrent(own)
                    || areLasting
                            && (own.lifetime().isWhileUp()
                                    || remaining < validity().minus(RENEWAL).toMillis());
        }

        /// A program begins when a majority has its entry, so each half of the members has one that knows it.
        @Override
        public CompletableFuture<Void> write(Map<String, Optional<byte[]>> changes, boolean isLimited) {
            Lifetime lifetime = areLasting ? Lifetime.until(now() + validity().toMillis()) : Lifetime.WHILE_UP;
            boolean isConfirmed = departure == Departure.NONE
                    && changes.values().stream().anyMatch(Optional::isPresent)
                    && MemberList.of(parts.queries()).hasPresentMajority();
            return parts.keys()
                    .owned()
                    .write(parts.name(), changes, isLimited, lifetime, isConfirmed ? CONFIRMATION : Wait.local());
        }

        @Override
        public void changed(Predicate<String> hosts) {
            if (hosts.test(parts.name())) {
                Objects.requireNonNull(local)
                        .adopt(entries.unclaimed().stream()
                                .filter(each -> each.isDecoded() && counts(each, true))
                                .toList());
            }
            List.copyOf(listeners).forEach(each -> each.accept(hosts));
        }
    }
}
