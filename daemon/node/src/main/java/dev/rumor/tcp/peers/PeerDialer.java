package dev.rumor.tcp.peers;

import dev.rumor.client.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Decides when this node connects to which peer. There are two kinds of targets:
///
/// - A *seed* is an address from the configuration. The node connects to all IP addresses of its host name.
/// - A *member* is a node name with one or more addresses. One connection is sufficient.
///
/// Failed attempts are repeated without limit. [DialQueue] and [BusyAddresses] can delay an attempt.
///
/// The dialer remembers which member it found at each address, to avoid a second connection to a member or a
/// connection to this node itself. It forgets a member after its last connection is closed, because another
/// process can use the address later.
///
/// In a large cluster, the node closes its connection to a seed when it has enough other connections. It then
/// contacts the seed again at long intervals, in case the cluster has split, and immediately if no connection is
/// left. The members share this task, so that the load of a seed does not grow with their number.
///
/// Runs on the node's event loop.
public final class PeerDialer {

    static final Duration MIN_BACKOFF = Duration.ofMillis(100);
    static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

    /// The host name of a connected seed is resolved at this interval, because it may have new addresses.
    static final Duration SEED_REFRESH_INTERVAL = Duration.ofSeconds(30);

    /// About this number of members contact each seed in a [#SEED_REFRESH_INTERVAL]. Each side of a split cluster
    /// counts only its own members, so a small side finds the seeds as soon as a large one.
    public static final int SEED_CONTACTS = 30;

    /// The timers and connections that this class uses. Tests simulate them.
    interface Network {
        /// Monotonic time.
        long nanos();

        void schedule(Duration delay, Runnable task);

        /// Like [#schedule], but the timer runs on the thread that connects. If that thread is late, the timer is too.
        void scheduleBehindDials(Duration delay, Runnable task);

        /// Whether handshakes wait for the CPU of this process.
        boolean isOverloaded();

        /// Whether most members around this node are too slow.
        boolean isClusterOverloaded();

        /// The number of members that are not absent, or 0 while this node needs its seeds to find its cluster.
        int presentMembers();

        /// @param callback receives all addresses of the host, or an empty list; runs later on the event loop
        void resolve(Address address, Consumer<List<InetSocketAddress>> callback);

        /// Connects, and calls [PeerDialer#connectionClosed] after the attempt failed or the connection was
        /// closed. Calls [PeerDialer#established] when the handshake begins.
        ///
        /// @param member the member that has advertised the address; empty for a seed
        void connect(InetSocketAddress address, String member);
    }

    private final String self;
    private final Network network;
    private final RandomGenerator random;

    /// Number of connections to each member.
    private final Map<String, Integer> connections = new HashMap<>();

    /// The member that was found at each address.
    private final Map<InetSocketAddress, String> membersByAddress = new HashMap<>();

    /// Members that the node has disconnected because it does not need a connection to them.
    private final Set<String> notNeeded = new HashSet<>();

    /// The addresses with an attempt or a connection of this node.
    private final Set<InetSocketAddress> connecting = new HashSet<>();

    private final DialQueue queue;
    private final BusyAddresses busy;
    private final List<Target> seeds;
    private final Map<String, Target> members = new TreeMap<>();

    PeerDialer(String self, List<Address> seeds, Network network, RandomGenerator random) {
        this.self = self;
        this.network = network;
        this.random = random;
        this.queue = new DialQueue(network);
        this.busy = new BusyAddresses(random);
        this.seeds = seeds.stream().map(Target::seed).toList();
    }

    void start() {
        seeds.forEach(this::attempt);
    }

    /// Starts a node that knows the addresses of a large cluster. If the whole cluster starts, the seeds would be its
    /// busiest members. This node therefore tries them only if no member takes a connection.
    void startWithMembers() {
        for (Target seed : seeds) {
            seed.attempts = 1;
            seed.isSpare = true;
            schedule(seed, MAX_BACKOFF);
        }
    }

    /// Keeps a connection to this member from now on.
    void addMember(String name, List<Address> addresses) {
        Target target = members.computeIfAbsent(name, Target::new);
        target.addresses = List.copyOf(addresses);
        notNeeded.remove(name);
        retryIfDisconnected(target);
    }

    void removeMember(String name) {
        Target target = members.remove(name);
        if (target != null) {
            target.removed = true;
        }
    }

    /// Called when a connection is assigned to a member.
    ///
    /// @return whether it is the only connection to this member
    boolean connected(String name) {
        notNeeded.remove(name);
        return connections.merge(name, 1, Integer::sum) == 1;
    }

    /// Called when the TCP connection to this address exists.
    void established(InetSocketAddress address) {
        queue.established(address);
    }

    /// Called when the node accepts the connection that it has opened to this address.
    void handshakeCompleted(InetSocketAddress address) {
        busy.remove(address);
        queue.finished(address);
    }

    /// Called if the connection to this address has ended before the node has accepted it.
    void handshakeFailed(InetSocketAddress address) {
        busy.handshakeFailed(address, network.nanos());
    }

    /// The peers that have refused this node may accept it now.
    void credentialsChanged() {
        busy.clear();
    }

    /// Called when the node closes its connection to a peer.
    void connectionNotNeeded(String name) {
        if (!members.containsKey(name)) {
            notNeeded.add(name);
        }
    }

    /// Called when the name of the node at this address is known.
    void identified(InetSocketAddress address, String name) {
        membersByAddress.put(address, name);
        seeds.stream().filter(each -> each.resolved.contains(address)).forEach(each -> each.failureReported = false);
    }

    /// Whether every address of every seed has answered at least once.
    boolean hasReachedSeeds() {
        for (Target seed : seeds) {
            if (seed.reachedNames.isEmpty() && membersByAddress.keySet().containsAll(seed.resolved)) {
                seed.reachedNames =
                        seed.resolved.stream().map(membersByAddress::get).toList();
            }
        }
        return seeds.stream().noneMatch(each -> each.reachedNames.isEmpty());
    }

    /// The seeds that keep [#hasReachedSeeds] false. A host name with several addresses also names a silent one.
    List<String> silentSeeds() {
        return seeds.stream()
                .filter(seed -> seed.reachedNames.isEmpty())
                .map(seed -> seed.addresses.getFirst() + silentAddress(seed))
                .toList();
    }

    private String silentAddress(Target seed) {
        return seed.resolved.stream()
                .filter(each -> seed.resolved.size() > 1 && !membersByAddress.containsKey(each))
                .findFirst()
                .map(each -> " at " + each.getAddress().getHostAddress())
                .orElse("");
    }

    /// The nodes that have answered at the addresses of the seeds, see [#hasReachedSeeds].
    List<String> seedNames() {
        return seeds.stream().flatMap(each -> each.reachedNames.stream()).toList();
    }

    /// Called when a connection to this member is closed.
    ///
    /// @return whether it was the only one; a newer connection may have replaced it
    boolean disconnected(String name) {
        if (connections.merge(name, -1, Integer::sum) > 0) {
            return false;
        }
        connections.remove(name);
        if (connections.isEmpty()) {
            membersByAddress.values().removeIf(notNeeded::contains);
            notNeeded.clear();
        }
        if (!notNeeded.contains(name)) {
            membersByAddress.values().removeIf(name::equals);
        }
        if (!sharesSeeds()) {
            seeds.forEach(this::retryIfDisconnected);
        }
        if (members.containsKey(name)) {
            retryIfDisconnected(members.get(name));
        }
        return true;
    }

    /// Called when a connection attempt has failed.
    ///
    /// @return whether to log the failure: only the first failure of a seed, until the seed has been reached
    boolean connectFailed(InetSocketAddress address) {
        busy.remove(address);
        boolean report = false;
        for (Target seed : seeds) {
            report |= !seed.failureReported && seed.resolved.contains(address);
            seed.failureReported |= seed.resolved.contains(address);
        }
        return report;
    }

    /// Called when the attempt to connect to this address failed, or when the connection was closed.
    void connectionClosed(InetSocketAddress address) {
        connecting.remove(address);
        queue.finished(address);
    }

    void close() {
        seeds.forEach(each -> each.removed = true);
        members.values().forEach(each -> each.removed = true);
    }

    /// Targets that are already being retried keep their schedule.
    private void retryIfDisconnected(Target target) {
        if (target.attempts == 0 && !isConnected(target)) {
            target.attempts = 1;
            schedule(target, backoff(target.attempts));
        }
    }

    private void schedule(Target target, Duration delay) {
        int timer = ++target.lastTimer;
        network.schedule(delay, () -> {
            if (timer == target.lastTimer) {
                attempt(target);
            }
        });
    }

    private void attempt(Target target) {
        if (target.removed) {
            return;
        }
        if (target.isSpare && (!connections.isEmpty() || queue.hasHandshakes())) {
            target.isSpare = connections.isEmpty();
            target.attempts = target.isSpare ? 1 : 0;
            schedule(target, target.isSpare ? MAX_BACKOFF : SEED_REFRESH_INTERVAL);
            return;
        }
        target.isSpare = false;
        if (target.isSeed() && hasFoundOverloadedCluster()) {
            target.attempts = 0;
            schedule(target, SEED_REFRESH_INTERVAL);
            return;
        }
        if (target.isSeed() && sharesSeeds()) {
            attemptByLot(target);
            return;
        }
        boolean connected = isConnected(target);
        if (connected && target.isSeed()) {
            forgetUnusedSeeds();
        }
        target.attempts = connected ? 0 : target.attempts + 1;
        if (connected && !target.isSeed()) {
            return; // disconnected() starts the next timer
        }
        schedule(target, connected ? SEED_REFRESH_INTERVAL : backoff(target.attempts));
        resolve(target);
    }

    /// Most absent members of such a cluster are only slow, and a seed would not lead to them.
    private boolean hasFoundOverloadedCluster() {
        return !connections.isEmpty() && network.isClusterOverloaded() && network.presentMembers() > 0;
    }

    private boolean sharesSeeds() {
        return !seeds.isEmpty() && !connections.isEmpty() && network.presentMembers() > SEED_CONTACTS;
    }

    /// A failure is not repeated, because other members try the seed too.
    private void attemptByLot(Target seed) {
        seed.attempts = 0;
        long interval = SEED_REFRESH_INTERVAL.toNanos();
        schedule(seed, Duration.ofNanos(interval / 2 + random.nextLong(interval)));
        if (random.nextInt(network.presentMembers()) < SEED_CONTACTS) {
            forgetUnusedSeeds();
            resolve(seed);
        }
    }

    /// Lets the node contact these addresses again, because a load balancer may now forward them to another node.
    private void forgetUnusedSeeds() {
        membersByAddress.values().removeIf(name -> name.equals(self) || notNeeded.contains(name));
        notNeeded.retainAll(membersByAddress.values());
    }

    private void resolve(Target target) {
        if (target.resolving || target.addresses.isEmpty()) {
            return;
        }
        target.resolving = true;
        network.resolve(target.nextAddress(), all -> resolved(target, all));
    }

    private void resolved(Target target, List<InetSocketAddress> all) {
        target.resolving = false;
        if (target.removed || all.isEmpty()) {
            return;
        }
        target.resolved = all;
        if (target.isSeed()) {
            all.forEach(each -> connect(each, target));
        } else if (!isConnected(target)) {
            connect(all.get(target.attempts % all.size()), target);
        }
    }

    private void connect(InetSocketAddress address, Target target) {
        if (isDue(address, target)) {
            queue.add(address, () -> dial(address, target));
        }
    }

    /// The peer can have connected while the attempt was waiting.
    private boolean dial(InetSocketAddress address, Target target) {
        if (!isDue(address, target)) {
            return false;
        }
        connecting.add(address);
        network.connect(address, target.member);
        return true;
    }

    private boolean isDue(InetSocketAddress address, Target target) {
        return !target.removed
                && !connections.containsKey(target.member)
                && needsConnection(address)
                && !connecting.contains(address)
                && !busy.isPaused(address, network.nanos());
    }

    private boolean isConnected(Target target) {
        return target.isSeed()
                ? !target.resolved.isEmpty() && target.resolved.stream().noneMatch(this::needsConnection)
                : connections.containsKey(target.member);
    }

    private boolean needsConnection(InetSocketAddress address) {
        String name = membersByAddress.get(address);
        return name == null || !name.equals(self) && !connections.containsKey(name) && !notNeeded.contains(name);
    }

    /// Returns a random delay between zero and the exponential back-off ("full jitter"), so that nodes that
    /// lost their connection at the same time do not reconnect at the same time (Brooker, "Exponential Backoff
    /// And Jitter", 2015).
    private Duration backoff(int attempts) {
        long ceiling = MIN_BACKOFF.toNanos() << Math.min(attempts - 1, 10);
        return Duration.ofNanos(random.nextLong(Math.min(ceiling, MAX_BACKOFF.toNanos())));
    }

    private static final class Target {
        /// Empty for a seed.
        private final String member;

        private List<Address> addresses = List.of();
        private List<InetSocketAddress> resolved = List.of();
        private boolean resolving;
        private boolean failureReported;
        private List<String> reachedNames = List.of();
        private boolean removed;

        /// See [PeerDialer#startWithMembers].
        private boolean isSpare;

        /// 0 while the target is connected.
        private int attempts;

        /// The number of the current timer. Older timers have no effect.
        private int lastTimer;

        private Target(String member) {
            this.member = member;
        }

        private static Target seed(Address address) {
            Target target = new Target("");
            target.addresses = List.of(address);
            return target;
        }

        private boolean isSeed() {
            return member.isEmpty();
        }

        private Address nextAddress() {
            return addresses.get(attempts % addresses.size());
        }
    }
}
