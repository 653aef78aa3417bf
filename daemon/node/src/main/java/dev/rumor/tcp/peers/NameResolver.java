package dev.rumor.tcp.peers;

import dev.rumor.client.Address;
import dev.rumor.net.RateLimitedLog;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/// Resolves host names with the resolver of the system, which also reads `/etc/hosts`. It can block for seconds,
/// so each lookup has its own thread. [PeerDialer] starts at most one lookup per target at a time.
final class NameResolver {

    private static final ThreadFactory THREADS =
            Thread.ofPlatform().daemon().name("rumor-lookup-", 0).factory();

    /// The name of a container that has ended never gets an address again.
    private static final int MAX_UNRESOLVED = 1_024;

    private final RateLimitedLog warnings;

    /// Hosts that had no address at the last attempt. Used only on the event loop.
    private final SequencedSet<String> unresolved = new LinkedHashSet<>();

    NameResolver(RateLimitedLog warnings) {
        this.warnings = warnings;
    }

    /// @param loop runs the callback
    /// @param callback receives all addresses of the host, or an empty list
    void resolve(Address address, Executor loop, Consumer<List<InetSocketAddress>> callback) {
        if (NetUtil.createByteArrayFromIpAddressString(address.host()) != null) {
            loop.execute(() -> callback.accept(resolve(address))); // an IP address needs no lookup
            return;
        }
        THREADS.newThread(() -> {
                    List<InetSocketAddress> all = resolve(address);
                    loop.execute(() -> {
                        logChange(address.host(), !all.isEmpty());
                        callback.accept(all);
                    });
                })
                .start();
    }

    private static List<InetSocketAddress> resolve(Address address) {
        try {
            List<InetSocketAddress> all = new ArrayList<>();
            for (InetAddress each : InetAddress.getAllByName(address.host())) {
                all.add(new InetSocketAddress(each, address.port()));
            }
            return all;
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    void logChange(String host, boolean resolved) {
        boolean wasUnresolved = unresolved.remove(host);
        if (resolved) {
            return;
        }
        unresolved.add(host);
        if (unresolved.size() > MAX_UNRESOLVED) {
            unresolved.removeFirst();
        }
        if (!wasUnresolved) {
            warnings.log("cannot resolve the host name " + host + ", retrying");
        }
    }
}
