package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerDialerTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    private final SimulatedNetwork network = new SimulatedNetwork();

    @Test
    void aSeedIsContactedAtAllItsAddresses() {
        network.names.put("peers", List.of("10.0.0.1", "10.0.0.2"));
        dialer("peers:7400").start();
        network.advanceTime(Duration.ZERO);
        assertThat(network.attempts).containsExactly(address("10.0.0.1"), address("10.0.0.2"));
    }

    @Test
    void onlyOneAttemptPerAddressIsInProgress() {
        dialer("10.0.0.1:7400").start();
        network.advanceTime(LONG);
        assertThat(network.attempts).hasSize(1);
    }

    @Test
    void attemptsToReachASeedContinueWithPausesOfAtMostTwoSeconds() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        network.onConnect = dialer::connectionClosed;
        dialer.start();
        network.advanceTime(Duration.ofMinutes(10));
        assertThat(network.attempts.size()).isGreaterThan(300);
        assertThat(network.longestPause()).isLessThanOrEqualTo(PeerDialer.MAX_BACKOFF);
    }

    @Test
    void anUnreachableSeedIsReportedOnceUntilItWasReached() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        dialer.start();
        network.advanceTime(Duration.ZERO);
        assertThat(dialer.connectFailed(address("10.0.0.9"))).as("not a seed").isFalse();
        assertThat(dialer.connectFailed(address("10.0.0.1"))).isTrue();
        assertThat(dialer.connectFailed(address("10.0.0.1"))).isFalse();
        dialer.identified(address("10.0.0.1"), "n1");
        assertThat(dialer.connectFailed(address("10.0.0.1"))).isTrue();
    }

    @Test
    void attemptsAreMoreFrequentAtTheStart() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        network.onConnect = dialer::connectionClosed;
        dialer.start();
        network.advanceTime(PeerDialer.MIN_BACKOFF);
        assertThat(network.attempts.size()).isGreaterThan(1);
        int attemptsAtFirst = network.attempts.size();
        network.advanceTime(Duration.ofSeconds(10));
        network.attempts.clear();
        network.advanceTime(PeerDialer.MIN_BACKOFF);
        assertThat(network.attempts.size()).isLessThan(attemptsAtFirst);
    }

    @Test
    void aHostNameIsResolvedAtEachAttempt() {
        dialer("peers:7400").start();
        network.advanceTime(LONG);
        assertThat(network.attempts).isEmpty();
        network.names.put("peers", List.of("10.0.0.1"));
        network.advanceTime(LONG);
        assertThat(network.attempts).containsExactly(address("10.0.0.1"));
    }

    @Test
    void newAddressesOfAConnectedSeedAreFound() {
        network.names.put("peers", List.of("10.0.0.1"));
        PeerDialer dialer = dialer("peers:7400");
        network.onConnect = target -> connect(dialer, target, "n1");
        dialer.start();
        network.advanceTime(LONG);
        network.names.put("peers", List.of("10.0.0.1", "10.0.0.2"));
        network.advanceTime(PeerDialer.SEED_REFRESH_INTERVAL);
        assertThat(network.attempts).containsExactly(address("10.0.0.1"), address("10.0.0.2"));
    }

    @Test
    void aSeedIsNotContactedWhileItsMemberIsConnected() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        network.onConnect = target -> {
            dialer.connected("n1");
            dialer.identified(target, "n1");
            dialer.connectionClosed(target);
        };
        dialer.start();
        network.advanceTime(LONG);
        assertThat(network.attempts).hasSize(1);
        dialer.disconnected("n1");
        network.advanceTime(LONG);
        assertThat(network.attempts).hasSize(2);
    }

    @Test
    void aSeedThatIsNotNeededIsContactedAtLongIntervals() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        dialer.connected("neighbour");
        network.onConnect = target -> {
            connect(dialer, target, "n1");
            dialer.connectionNotNeeded("n1");
            dialer.disconnected("n1");
            dialer.connectionClosed(target);
        };
        dialer.start();
        network.advanceTime(LONG);
        assertThat(network.attempts).hasSizeBetween(1, 2);
        network.advanceTime(PeerDialer.SEED_REFRESH_INTERVAL.multipliedBy(2));
        assertThat(network.attempts).hasSizeBetween(2, 4);
    }

    @Test
    void aSeedThatIsNotNeededIsContactedAtOnceWhenNoConnectionIsLeft() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        dialer.connected("neighbour");
        network.onConnect = target -> connect(dialer, target, "n1");
        dialer.start();
        network.advanceTime(LONG);
        dialer.connectionNotNeeded("n1");
        dialer.disconnected("n1");
        dialer.connectionClosed(address("10.0.0.1"));
        network.advanceTime(Duration.ofSeconds(1));
        assertThat(network.attempts).hasSize(1);
        dialer.disconnected("neighbour");
        network.advanceTime(Duration.ofSeconds(5));
        assertThat(network.attempts).hasSize(2);
    }

    @Test
    void aSeedThatIsThisNodeIsContactedAtLongIntervals() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        network.onConnect = target -> {
            dialer.identified(target, "self");
            dialer.connectionClosed(target);
        };
        dialer.start();
        network.advanceTime(LONG);
        assertThat(network.attempts).hasSizeBetween(2, 2 + (int) LONG.dividedBy(Duration.ofSeconds(25)));
    }

    @Test
    void theAddressesOfAMemberAreTriedInTurnUntilItIsConnected() {
        PeerDialer dialer = dialer();
        network.onConnect = dialer::connectionClosed;
        dialer.addMember("n1", addresses("10.0.0.1:7400", "10.0.0.2:7400"));
        network.advanceTime(LONG);
        assertThat(network.attempts).contains(address("10.0.0.1"), address("10.0.0.2"));
        assertThat(network.attempts.get(0)).isNotEqualTo(network.attempts.get(1));
        dialer.connected("n1");
        network.attempts.clear();
        network.advanceTime(LONG);
        assertThat(network.attempts).isEmpty();
    }

    @Test
    void aConnectedMemberIsContactedOnlyAfterItsLastConnectionIsClosed() {
        PeerDialer dialer = dialer();
        dialer.connected("n1");
        dialer.connected("n1");
        dialer.addMember("n1", addresses("10.0.0.1:7400"));
        dialer.disconnected("n1");
        network.advanceTime(LONG);
        assertThat(network.attempts).isEmpty();
        dialer.disconnected("n1");
        network.advanceTime(LONG);
        assertThat(network.attempts).containsExactly(address("10.0.0.1"));
    }

    @Test
    void aRemovedMemberIsNotContacted() {
        PeerDialer dialer = dialer();
        network.onConnect = dialer::connectionClosed;
        dialer.addMember("n1", addresses("10.0.0.1:7400"));
        dialer.removeMember("n1");
        network.advanceTime(LONG);
        assertThat(network.attempts).isEmpty();
    }

    @Test
    void aClosedDialerMakesNoAttempts() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        dialer.start();
        dialer.addMember("n1", addresses("10.0.0.2:7400"));
        dialer.close();
        network.advanceTime(LONG);
        assertThat(network.attempts).isEmpty();
    }

    @Test
    void onlyAFewHandshakesRunAtATime() {
        PeerDialer dialer = dialerOfMembers(20);
        network.onConnect = dialer::established;
        network.advanceTime(Duration.ofSeconds(1));
        assertThat(network.attempts).hasSize(DialQueue.PLACES);
        dialer.handshakeCompleted(network.attempts.getFirst());
        assertThat(network.attempts).hasSize(DialQueue.PLACES + 1);
    }

    @Test
    void anOverloadedNodeRunsOneHandshakeAtATimeUnlessThePeerIsFrozen() {
        PeerDialer dialer = dialerOfMembers(20);
        network.onConnect = dialer::established;
        network.isOverloaded = true;
        network.advanceTime(DialQueue.SLOW_HANDSHAKE_TIME.minusMillis(1));
        assertThat(network.attempts).hasSize(1);
        dialer.connectionClosed(network.attempts.getFirst());
        assertThat(network.attempts).hasSize(2);
        network.advanceTime(DialQueue.SLOW_HANDSHAKE_TIME.plusMillis(1));
        assertThat(network.attempts).hasSize(3);
    }

    @Test
    void deadHostsHardlyDelayOtherDials() {
        dialerOfMembers(5 * DialQueue.PLACES);
        network.advanceTime(DialQueue.CONNECT_TIME.multipliedBy(5));
        assertThat(network.attempts).hasSize(5 * DialQueue.PLACES);
    }

    @Test
    void frozenPeersLoseTheirPlaces() {
        PeerDialer dialer = dialerOfMembers(2 * DialQueue.PLACES);
        network.onConnect = dialer::established;
        network.advanceTime(DialQueue.HANDSHAKE_TIME.plus(PeerDialer.MIN_BACKOFF));
        assertThat(network.attempts).hasSize(2 * DialQueue.PLACES);
    }

    @Test
    void aMemberThatConnectsWhileItsDialWaitsIsNotDialled() {
        PeerDialer dialer = dialerOfMembers(20);
        network.onConnect = dialer::established;
        network.advanceTime(Duration.ofSeconds(1));
        IntStream.range(0, 20).forEach(k -> dialer.connected("n" + k));
        network.advanceTime(LONG);
        assertThat(network.attempts).hasSize(DialQueue.PLACES);
    }

    @Test
    void thePausesGrowWhileAPeerCompletesNoHandshake() {
        dialerOfBusySeed();
        network.advanceTime(Duration.ofSeconds(10));
        assertThat(network.longestPause()).isLessThan(Duration.ofSeconds(5));
        network.advanceTime(Duration.ofMinutes(2));
        network.attempts.clear();
        network.advanceTime(Duration.ofMinutes(10));
        assertThat(network.attempts).hasSizeBetween(20, 60);
        assertThat(network.longestPause()).isLessThan(BusyAddresses.MAX_PAUSE.plus(PeerDialer.MAX_BACKOFF));
    }

    @Test
    void newCredentialsEndThePauses() {
        PeerDialer dialer = dialerOfBusySeed();
        network.advanceTime(Duration.ofMinutes(10));
        network.attempts.clear();
        dialer.credentialsChanged();
        network.advanceTime(PeerDialer.MAX_BACKOFF.multipliedBy(2));
        assertThat(network.attempts).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @CsvSource({"100, true", "3000, true", "100, false", "3000, false"})
    void aSeedIsContactedAboutOncePerSecondAtAnySize(int members, boolean isRunning) {
        network.presentMembers = members;
        for (int k = 0; k < members; k++) {
            startMemberOfLargeCluster(k, isRunning);
        }
        network.advanceTime(Duration.ofMinutes(5));
        assertThat(network.attempts).hasSizeBetween(250, 400);
    }

    @Test
    void theSmallSideOfASplitClusterContactsTheSeedItself() {
        network.presentMembers = 1_000_000;
        startMemberOfLargeCluster(1, false);
        network.advanceTime(LONG);
        assertThat(network.attempts).isEmpty();
        network.presentMembers = 2;
        network.advanceTime(PeerDialer.SEED_REFRESH_INTERVAL);
        assertThat(network.attempts).isNotEmpty();
    }

    @Test
    void aMemberOfAnOverloadedClusterSparesTheSeedUntilTheOverloadEnds() {
        network.presentMembers = 2;
        network.isClusterOverloaded = true;
        startMemberOfLargeCluster(1, true);
        network.advanceTime(LONG);
        assertThat(network.attempts).isEmpty();
        network.isClusterOverloaded = false;
        network.advanceTime(PeerDialer.SEED_REFRESH_INTERVAL);
        assertThat(network.attempts).isNotEmpty();
    }

    @Test
    void aMemberOfALargeClusterContactsTheSeedAtOnceOnlyAfterItsLastConnection() {
        network.presentMembers = 1_000_000;
        PeerDialer dialer = startMemberOfLargeCluster(1, false);
        dialer.connected("other");
        network.advanceTime(LONG);
        dialer.disconnected("other");
        network.advanceTime(LONG);
        assertThat(network.attempts).isEmpty();
        dialer.disconnected("neighbour");
        network.advanceTime(PeerDialer.MIN_BACKOFF);
        assertThat(network.attempts).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aRestartedMemberTriesItsSeedOnlyIfNoMemberAnswers(boolean hasNeighbour) {
        network.presentMembers = 100;
        PeerDialer dialer = new PeerDialer("self", addresses("10.0.0.1:7400"), network, new SplittableRandom(1));
        dialer.startWithMembers();
        if (hasNeighbour) {
            dialer.connected("neighbour");
        }
        network.advanceTime(PeerDialer.MAX_BACKOFF.multipliedBy(2));
        assertThat(network.attempts.isEmpty()).isEqualTo(hasNeighbour);
    }

    /// The member has a neighbour, and closes each connection to the seed.
    private PeerDialer startMemberOfLargeCluster(int number, boolean isSeedRunning) {
        SimulatedNetwork own = new SimulatedNetwork(network);
        PeerDialer dialer = new PeerDialer("self", addresses("10.0.0.1:7400"), own, new SplittableRandom(number));
        own.onConnect = target -> {
            if (isSeedRunning) {
                connect(dialer, target, "seed");
                dialer.connectionNotNeeded("seed");
                dialer.disconnected("seed");
            }
            dialer.connectionClosed(target);
        };
        dialer.connected("neighbour");
        dialer.start();
        return dialer;
    }

    private PeerDialer dialerOfBusySeed() {
        PeerDialer dialer = dialer("10.0.0.1:7400");
        network.onConnect = target -> {
            dialer.established(target);
            dialer.handshakeFailed(target);
            dialer.connectionClosed(target);
        };
        dialer.start();
        return dialer;
    }

    private PeerDialer dialerOfMembers(int count) {
        PeerDialer dialer = dialer();
        IntStream.range(0, count).forEach(k -> dialer.addMember("n" + k, addresses("10.0.1." + k + ":7400")));
        return dialer;
    }

    private PeerDialer dialer(String... seeds) {
        return new PeerDialer("self", addresses(seeds), network, new SplittableRandom(7));
    }

    private static void connect(PeerDialer dialer, InetSocketAddress address, String name) {
        dialer.connected(name);
        dialer.identified(address, name);
    }

    private static List<Address> addresses(String... texts) {
        return Arrays.stream(texts).map(Address::parse).toList();
    }

    private static InetSocketAddress address(String host) {
        return new InetSocketAddress(host, 7400);
    }

    /// Runs timers in virtual time.
    private static final class SimulatedNetwork implements PeerDialer.Network {

        private record Task(long time, long order, Runnable run) {}

        private final PriorityQueue<Task> tasks =
                new PriorityQueue<>(Comparator.comparingLong(Task::time).thenComparingLong(Task::order));
        private final Map<String, List<String>> names = new HashMap<>();
        private final List<InetSocketAddress> attempts = new ArrayList<>();
        private final List<Long> times = new ArrayList<>();
        private Consumer<InetSocketAddress> onConnect = address -> {};
        private long now;
        private long order;
        private boolean isOverloaded;
        private boolean isClusterOverloaded;
        private int presentMembers;

        /// Has the timers and the attempts of all dialers in a test.
        private final SimulatedNetwork shared;

        SimulatedNetwork() {
            shared = this;
        }

        SimulatedNetwork(SimulatedNetwork shared) {
            this.shared = shared;
        }

        void advanceTime(Duration time) {
            long until = now + time.toNanos();
            while (!tasks.isEmpty() && tasks.peek().time <= until) {
                Task task = tasks.remove();
                now = task.time;
                task.run.run();
            }
            now = until;
        }

        Duration longestPause() {
            long longest = 0;
            for (int k = 1; k < times.size(); k++) {
                longest = Math.max(longest, times.get(k) - times.get(k - 1));
            }
            return Duration.ofNanos(longest);
        }

        @Override
        public void schedule(Duration delay, Runnable task) {
            shared.tasks.add(new Task(nanos() + delay.toNanos(), shared.order++, task));
        }

        @Override
        public void scheduleBehindDials(Duration delay, Runnable task) {
            schedule(delay, task);
        }

        @Override
        public long nanos() {
            return shared.now;
        }

        @Override
        public boolean isOverloaded() {
            return isOverloaded;
        }

        @Override
        public boolean isClusterOverloaded() {
            return shared.isClusterOverloaded;
        }

        @Override
        public int presentMembers() {
            return shared.presentMembers;
        }

        @Override
        public void resolve(Address address, Consumer<List<InetSocketAddress>> found) {
            boolean literal = Character.isDigit(address.host().charAt(0));
            List<String> hosts = literal ? List.of(address.host()) : names.getOrDefault(address.host(), List.of());
            schedule(
                    Duration.ZERO,
                    () -> found.accept(hosts.stream()
                            .map(host -> new InetSocketAddress(host, address.port()))
                            .toList()));
        }

        @Override
        public void connect(InetSocketAddress address, String member) {
            shared.attempts.add(address);
            shared.times.add(nanos());
            schedule(Duration.ZERO, () -> onConnect.accept(address));
        }
    }
}
