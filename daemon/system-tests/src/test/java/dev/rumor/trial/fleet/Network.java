package dev.rumor.trial.fleet;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The bridge of one cluster, and its faults. The faults affect only packets between hosts, so the trial always
/// reaches all hosts.
public final class Network {

    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final Pattern COUNTER = Pattern.compile("counter packets \\d+ bytes (\\d+)");

    private final int number = COUNT.incrementAndGet();
    private final String bridge = "br" + number;
    private final String subnet = "10.77." + number + ".";
    private int hosts;

    /// Without an address of its own, a bridge takes that of a port, and changes it when hosts are added.
    public Network() throws IOException, InterruptedException {
        Commands.run("""
            link add %1$s address 02:00:00:00:00:%3$02x type bridge
            address add %2$s254/24 dev %1$s
            link set %1$s up
            """.formatted(bridge, subnet, number), List.of("ip", "-batch", "-"));
        repair();
    }

    /// At which the hosts reach the trial.
    String trialAddress() {
        return subnet + 254;
    }

    public Namespace addHost() throws IOException, InterruptedException {
        Namespace host = Namespace.create(subnet + ++hosts);
        Commands.run("""
            link add %1$sp%2$d type veth peer name eth0 netns %3$d
            link set %1$sp%2$d master %1$s up
            """.formatted(bridge, hosts, host.holder().pid()), List.of("ip", "-batch", "-"));
        Commands.run("""
            address add %s/24 dev eth0
            link set eth0 up
            link set lo up
            """.formatted(host.address()), host.enter(List.of("ip", "-batch", "-")));
        return host;
    }

    /// Drops all packets between the two groups.
    void cut(Collection<? extends Host> one, Collection<? extends Host> other)
            throws IOException, InterruptedException {
        addRulesBetween(one, other, "drop");
    }

    /// Drops all packets between these hosts and all others.
    public void cutOff(Collection<Namespace> group) throws IOException, InterruptedException {
        String inside = group.stream().map(Namespace::address).collect(Collectors.joining(", ", "{ ", " }"));
        nft(rule("ip saddr %s ip daddr != %<s drop".formatted(inside))
                + rule("ip saddr != %s ip daddr %<s drop".formatted(inside)));
    }

    /// Drops a random part of the packets in each direction.
    void losePackets(Collection<? extends Host> one, Collection<? extends Host> other, int percent)
            throws IOException, InterruptedException {
        addRulesBetween(one, other, "numgen random mod 100 < " + percent + " drop");
    }

    /// Like NAT: the host can open connections, but no other host can open one to it.
    void dropNewConnectionsTo(Host host) throws IOException, InterruptedException {
        nft(rule("ip daddr " + host.address() + " tcp flags & (syn | ack) == syn drop"));
    }

    /// Counts the IP packets between the two groups until the next [#repair]. The hosts send packets of the real size
    /// from now on, instead of leaving their segmentation to the interface.
    void count(Collection<? extends Host> one, Collection<? extends Host> other)
            throws IOException, InterruptedException {
        for (Host host : Stream.concat(one.stream(), other.stream()).toList()) {
            Commands.run("", host.namespace.enter(List.of("ip", "link", "set", "eth0", "gso_max_segs", "1")));
        }
        addRulesBetween(one, other, "counter");
    }

    long countedBytes() throws IOException, InterruptedException {
        String rules = Commands.run("", List.of("nft", "list", "chain", "bridge", bridge, "faults"));
        return COUNTER.matcher(rules)
                .results()
                .mapToLong(each -> Long.parseLong(each.group(1)))
                .sum();
    }

    /// Ends all faults.
    public void repair() throws IOException, InterruptedException {
        nft("""
            add table bridge %1$s
            add chain bridge %1$s faults { type filter hook forward priority 0; }
            flush chain bridge %1$s faults
            """.formatted(bridge));
    }

    private void addRulesBetween(Collection<? extends Host> one, Collection<? extends Host> other, String statement)
            throws IOException, InterruptedException {
        String match = "ip saddr %s ip daddr %s %s";
        nft(rule(match.formatted(addresses(one), addresses(other), statement))
                + rule(match.formatted(addresses(other), addresses(one), statement)));
    }

    private String rule(String text) {
        return "add rule bridge " + bridge + " faults " + text + "\n";
    }

    private static String addresses(Collection<? extends Host> hosts) {
        return hosts.stream().map(Host::address).collect(Collectors.joining(", ", "{ ", " }"));
    }

    private static void nft(String script) throws IOException, InterruptedException {
        Commands.run(script, List.of("nft", "-f", "-"));
    }
}
