package dev.rumor.trial.fleet;

import dev.rumor.client.Member;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The hosts on one network, and the answers of their members.
final class Cluster {

    static final int DAEMONS = 5;

    private static final int SEEDS = 2;

    /// A cluster has recovered when no instance was missing for this time.
    private static final Duration STABLE = Duration.ofSeconds(2);

    private static final Duration CPU_SAMPLE = Duration.ofMillis(200);

    final Network network;
    final Views views = new Views();
    final Applications applications = new Applications();
    private final Installation installation;
    private final List<Daemon> daemons = new ArrayList<>();
    private final List<Rack> racks = new ArrayList<>();

    /// Does not start the daemons.
    Cluster(Installation installation) throws IOException, InterruptedException {
        this.installation = installation;
        network = new Network();
        for (int k = 1; k <= DAEMONS; k++) {
            daemons.add(new Daemon("h" + k, network.addHost(), installation, seeds(), views));
        }
    }

    /// The racks are named `a`, `b` and so on.
    Rack addRack() throws IOException, InterruptedException {
        String name = Character.toString('a' + racks.size());
        racks.add(new Rack(name, network.addHost(), installation, seeds(), views));
        return racks.getLast();
    }

    Variant variant() {
        return installation.variant();
    }

    /// @param number 1 for `h1`
    Daemon daemon(int number) {
        return daemons.get(number - 1);
    }

    List<Daemon> daemons() {
        return daemons;
    }

    Rack rack(int index) {
        return racks.get(index);
    }

    List<Rack> racks() {
        return racks;
    }

    List<Host> hosts() {
        return Stream.<Host>concat(daemons.stream(), racks.stream()).toList();
    }

    Host hostOf(String member) {
        return hosts().stream()
                .filter(each -> each.members().contains(member))
                .findFirst()
                .orElseThrow();
    }

    /// The oldest member comes first.
    List<String> membersByAge() {
        try (RumorClient client = daemons.getLast().connect()) {
            return client.members().stream()
                    .sorted(Comparator.comparing(Member::joined))
                    .map(Member::name)
                    .toList();
        }
    }

    void useCores(String cores) throws IOException, InterruptedException {
        for (Host host : hosts()) {
            host.useCores(cores);
        }
    }

    List<Host> except(Collection<? extends Host> excluded) {
        return hosts().stream().filter(each -> !excluded.contains(each)).toList();
    }

    /// Drops the packets first, so that no FIN or RST announces the end of the process.
    void cutPower(List<Host> victims) throws IOException, InterruptedException {
        network.cut(victims, hosts());
        for (Host host : victims) {
            host.kill();
        }
    }

    /// Ends all faults, starts the stopped hosts, and waits until all members list each other.
    void recover() throws IOException, InterruptedException {
        network.repair();
        for (Host host : hosts()) {
            if (!host.isRunning()) {
                host.start();
            }
        }
        awaitAgreement(STABLE);
    }

    /// Waits until all members list exactly each other, and no answer has changed for this time.
    void awaitAgreement(Duration unchanged) throws IOException, InterruptedException {
        awaitAgreement(unchanged, Timing.LIMIT);
    }

    void awaitAgreement(Duration unchanged, Duration limit) throws IOException, InterruptedException {
        Set<String> all = Host.membersOf(hosts());
        if (!Timing.await(
                limit, () -> views.agree(all) && System.nanoTime() - views.lastChange(all) >= unchanged.toNanos())) {
            throw new IOException("the members do not list each other after " + limit.toSeconds() + " s: "
                    + lossesSince(System.nanoTime() - STABLE.toNanos(), hosts()).text());
        }
    }

    /// Waits until the hosts use less than two thirds of the machine.
    void awaitFreeCores() throws IOException, InterruptedException {
        long begin = System.nanoTime();
        double usedCores;
        do {
            long start = System.nanoTime();
            Duration before = cpuTime();
            Thread.sleep(CPU_SAMPLE);
            usedCores = (double) cpuTime().minus(before).toNanos() / (System.nanoTime() - start);
        } while (3 * usedCores > 2 * Runtime.getRuntime().availableProcessors()
                && System.nanoTime() - begin < Timing.LIMIT.toNanos());
    }

    private Duration cpuTime() throws IOException {
        Duration sum = Duration.ZERO;
        for (Host host : hosts()) {
            sum = host.isRunning() ? sum.plus(host.cpuTime()) : sum;
        }
        return sum;
    }

    /// Checks that the members on these hosts have listed each other all the time.
    Outcome lossesSince(long start, Collection<? extends Host> healthy) {
        return Losses.among(Host.membersOf(healthy), views, start, System.nanoTime())
                .outcome();
    }

    void kill() throws InterruptedException {
        for (Host host : hosts()) {
            host.kill();
        }
    }

    /// The seeds that exist so far, so that the first daemon founds the cluster.
    List<String> seeds() {
        return daemons.stream().limit(SEEDS).map(Host::address).toList();
    }
}
