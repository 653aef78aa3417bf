package dev.rumor.node;

import dev.rumor.protocol.log.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The name of this host. Java reveals it only if it has an address, so this class asks the system.
@NullMarked
final class HostName {

    /// The node name of a host without a name. Releases 0.1 and 0.2 also used it if the name had no address.
    static final String UNKNOWN = "node";

    private static final int MAX_NAME_LENGTH = 64;

    private HostName() {}

    /// The host name as a valid node name: a dash replaces each invalid character.
    static String asNodeName() {
        return HostInterfaces.kernelLines("/proc/sys/kernel/hostname")
                .findFirst()
                .or(HostName::ifResolvable)
                .or(HostName::fromUname)
                .map(name -> name.replaceAll("[^A-Za-z0-9._-]", "-"))
                .map(name -> name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)))
                .filter(Origin::isName)
                .orElse(UNKNOWN);
    }

    /// The host name, if DNS or `/etc/hosts` contains it.
    static Optional<String> ifResolvable() {
        try {
            return Optional.of(InetAddress.getLocalHost().getHostName());
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
    }

    private static Optional<String> fromUname() {
        try (InputStream output = new ProcessBuilder("uname", "-n").start().getInputStream()) {
            return Optional.of(new String(output.readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
