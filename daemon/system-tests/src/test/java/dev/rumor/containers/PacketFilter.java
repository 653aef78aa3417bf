package dev.rumor.containers;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Drops packets that a container receives. It runs `iptables` of this host in the network namespace of the
/// container, because the container has neither the program nor the permission. Packets from this host always
/// pass, so clients are not affected.
record PacketFilter(DaemonContainer daemon) {

    /// Needs Linux with a local Docker engine, `nsenter`, `iptables`, and root or sudo without a password.
    static void require() {
        try {
            Docker.execute(command(ProcessHandle.current().pid(), "-S", "INPUT"), Map.of());
        } catch (Docker.CommandFailedException | UncheckedIOException unavailable) {
            if (Docker.REQUIRED) {
                throw unavailable;
            }
            assumeThat(true)
                    .as("packets cannot be filtered here: %s", unavailable.getMessage())
                    .isFalse();
        }
    }

    /// @param share the probability that a packet is dropped
    void dropRandomly(double share) {
        acceptFromHost();
        change(
                "-A",
                "INPUT",
                "!",
                "-i",
                "lo",
                "-m",
                "statistic",
                "--mode",
                "random",
                "--probability",
                "" + share,
                "-j",
                "DROP");
    }

    /// Drops all packets from the other daemon. Packets in the other direction still pass.
    void dropFrom(DaemonContainer other) {
        acceptFromHost();
        other.networks().forEach(each -> change("-A", "INPUT", "-s", each.getIpAddress(), "-j", "DROP"));
    }

    private void acceptFromHost() {
        change("-A", "INPUT", "-s", daemon.gateway(), "-j", "ACCEPT");
    }

    /// Removes all rules.
    void clear() {
        change("-F", "INPUT");
    }

    private void change(String... rule) {
        Docker.execute(command(daemon.state().getPidLong(), rule), Map.of());
    }

    private static List<String> command(long pid, String... rule) {
        List<String> command = inNetworkOf(pid, "iptables", "-w");
        command.addAll(List.of(rule));
        return command;
    }

    /// Returns a command that runs a program of this host as root in the network namespace of the process.
    static List<String> inNetworkOf(long pid, String... words) {
        List<String> command = new ArrayList<>();
        if (!"root".equals(System.getProperty("user.name"))) {
            command.addAll(List.of("sudo", "-n"));
        }
        command.addAll(List.of("nsenter", "--target", "" + pid, "--net"));
        command.addAll(List.of(words));
        return command;
    }
}
