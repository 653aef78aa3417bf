package dev.rumor.dns;

import static dev.rumor.net.NativeFunctions.function;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/// Asks the resolver of this host, so that `/etc/hosts` and the search domains apply as for other programs.
final class SystemResolver {

    private static final int EAI_NONAME = -2;
    private static final int EAI_NODATA = -5;
    private static final int MAX_MESSAGE_BYTES = 1024;

    /// Java reports only the text of the C library. Any other text counts as an outage.
    private static final Pattern NO_SUCH_NAME =
            Pattern.compile("not known|No address associated|does not resolve|has no usable address"
                    + orTranslation(EAI_NONAME) + orTranslation(EAI_NODATA));

    /// Debian gives the name of the host this address in `/etc/hosts`.
    private static final InetAddress DEBIAN_SELF = InetAddress.ofLiteral("127.0.1.1");

    private SystemResolver() {}

    /// A further alternative for a pattern: the text of an error of glibc in the language of this host.
    @SuppressWarnings("restricted")
    private static String orTranslation(int error) {
        try {
            MemorySegment text =
                    (MemorySegment) function("gai_strerror", ADDRESS, JAVA_INT).invokeExact(error);
            byte[] bytes =
                    text.reinterpret(MAX_MESSAGE_BYTES).getString(0, ISO_8859_1).getBytes(ISO_8859_1);
            return "|" + Pattern.quote(new String(bytes, Charset.forName(System.getProperty("native.encoding"))));
        } catch (Throwable unavailable) {
            return "";
        }
    }

    /// @see HostCache.Resolver#resolve
    static List<InetAddress> resolve(String name, String ownAddress) throws IOException {
        try {
            return forOtherHosts(name, List.of(InetAddress.getAllByName(name)), ownAddress);
        } catch (UnknownHostException failed) {
            if (NO_SUCH_NAME.matcher(String.valueOf(failed.getMessage())).find()) {
                return List.of();
            }
            throw failed;
        }
    }

    /// A loopback address for the name of this host would send a container or another host to itself.
    static List<InetAddress> forOtherHosts(String name, List<InetAddress> found, String ownAddress) throws IOException {
        List<InetAddress> usable =
                found.stream().filter(SystemResolver::isUsable).toList();
        List<InetAddress> remote =
                usable.stream().filter(each -> !each.isLoopbackAddress()).toList();
        if (remote.size() == usable.size() || !(usable.contains(DEBIAN_SELF) || isThisHost(name))) {
            return usable;
        }
        List<InetAddress> replaced = remote.isEmpty() ? own(ownAddress) : remote;
        return replaced.isEmpty() ? usable : replaced;
    }

    /// DNS cannot express the interface that a link-local IPv6 address needs.
    private static boolean isUsable(InetAddress address) {
        return !address.isAnyLocalAddress() && (address instanceof Inet4Address || !address.isLinkLocalAddress());
    }

    private static boolean isThisHost(String name) {
        String label = name.split("\\.")[0];
        try {
            return !label.equals("localhost")
                    && label.equalsIgnoreCase(
                            InetAddress.getLocalHost().getHostName().split("\\.")[0]);
        } catch (UnknownHostException unresolved) {
            return false; // the given name has resolved, so it is another one
        }
    }

    /// Empty if this member runs on loopback.
    private static List<InetAddress> own(String ownAddress) throws IOException {
        InetAddress advertised = InetAddress.getByName(ownAddress);
        if (!advertised.isLoopbackAddress()) {
            return List.of(advertised);
        } else if (ZoneRecord.host(ownAddress).filter(ZoneRecord::isAlias).isEmpty()) {
            return List.of();
        }
        // The system creates bridges and tunnels after its network cards.
        return NetworkInterface.networkInterfaces()
                .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                .flatMap(each -> each.inetAddresses().sorted(Comparator.comparingInt(ip -> ip.getAddress().length)))
                .filter(each -> !each.isLoopbackAddress() && !each.isLinkLocalAddress())
                .limit(1)
                .toList();
    }
}
