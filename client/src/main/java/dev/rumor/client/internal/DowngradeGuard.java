package dev.rumor.client.internal;

import dev.rumor.client.Address;
import dev.rumor.client.security.LocalTokens;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Decides whether a client that has only local tokens may use a daemon without security. Any user can open the port of
/// a secured daemon while that is down. All connections of a program share one guard.
@NullMarked
public final class DowngradeGuard {

    private final Map<String, String> environment;
    private final Supplier<List<Address>> nodes;
    private final Set<Path> usedTokens = ConcurrentHashMap.newKeySet();

    /// @param nodes the addresses of the program. They are one cluster, so all need security if one does
    public DowngradeGuard(Map<String, String> environment, Supplier<List<Address>> nodes) {
        this.environment = environment;
        this.nodes = nodes;
    }

    /// Call this when a daemon has proved itself.
    public void remember(List<Token> tokens) {
        tokens.forEach(each -> each.file().ifPresent(usedTokens::add));
    }

    /// Returns the cause and the remedy if the daemon at this address must have security.
    public Optional<String> objection(Address address) throws IOException {
        // Only the daemon of a token can end its protection, when it starts again without a secret.
        for (Path each : usedTokens) {
            if (Files.exists(each) || !Files.exists(each.resolveSibling(LocalTokens.markName(address.port())))) {
                return Optional.of("this program has used a daemon with security, and any user can open a free port:"
                        + " start that daemon, or restart this program");
            }
        }
        Optional<String> objection = objectionOfFiles(address);
        for (Address each : nodes.get()) {
            objection = objection.isPresent() || each.equals(address) ? objection : objectionOfFiles(each);
        }
        return objection;
    }

    private Optional<String> objectionOfFiles(Address address) throws IOException {
        Optional<LocalTokens.Claim> claim = LocalTokens.claim(environment, address.port());
        return claim.isEmpty() || !isThisHost(address.host())
                ? Optional.empty()
                : Optional.of(claim.get().file() + " belongs to a daemon with security, and any user can open a free"
                        + " port: start that daemon or, if you trust this one, create the file "
                        + claim.get().mark());
    }

    private static boolean isThisHost(String host) throws IOException {
        try {
            for (InetAddress each : InetAddress.getAllByName(host)) {
                if (each.isLoopbackAddress()
                        || each.isAnyLocalAddress()
                        || NetworkInterface.getByInetAddress(each) != null) {
                    return true;
                }
            }
        } catch (UnknownHostException unreachable) {
            // No connection goes to this name.
        }
        return false;
    }
}
