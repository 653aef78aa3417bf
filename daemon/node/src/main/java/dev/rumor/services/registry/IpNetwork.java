package dev.rumor.services.registry;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/// A range of IP addresses.
public record IpNetwork(InetAddress address, int prefixBits) {

    private static final IpNetwork UNIQUE_LOCAL = parse("fc00::/7");

    /// Parses CIDR notation, or a single address.
    ///
    /// @throws IllegalArgumentException with a sentence for the user
    public static IpNetwork parse(String text) {
        String[] parts = text.split("/", 2);
        // Java would read 10/8 as 0.0.0.10/8.
        boolean isComplete = text.matches("(\\d+(\\.\\d+){3}|[^/]*:[^/]*)(/\\d{1,3})?");
        Optional<InetAddress> address = isComplete ? literal(parts[0]) : Optional.empty();
        if (address.isPresent()) {
            int maxBits = 8 * address.get().getAddress().length;
            int bits = parts.length == 2 ? Integer.parseInt(parts[1]) : maxBits;
            if (bits <= maxBits) {
                return new IpNetwork(address.get(), bits);
            }
        }
        throw new IllegalArgumentException("must be a network such as 10.0.0.0/8 or fd00::/8, not '" + text + "'");
    }

    /// Empty unless the text is an IP address.
    static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException hostName) {
            return Optional.empty();
        }
    }

    /// The smallest of the attached networks that has the address, because a container gets another address at each
    /// start. Otherwise, and for an address that is not private, the address alone.
    static IpNetwork around(InetAddress address, List<IpNetwork> attached) {
        byte[] bytes = address.getAddress();
        boolean isPrivate = address.isSiteLocalAddress() || UNIQUE_LOCAL.contains(address);
        int bits = attached.stream()
                .filter(each -> isPrivate && each.prefixBits >= 8 && each.contains(address))
                .mapToInt(IpNetwork::prefixBits)
                .max()
                .orElse(8 * bytes.length);
        for (int bit = bits; bit < 8 * bytes.length; bit++) {
            bytes[bit / 8] &= (byte) ~(0x80 >> (bit % 8));
        }
        try {
            return new IpNetwork(InetAddress.getByAddress(bytes), bits);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    boolean contains(InetAddress other) {
        byte[] own = address.getAddress();
        byte[] theirs = other.getAddress();
        return own.length == theirs.length
                && new BigInteger(1, own).xor(new BigInteger(1, theirs)).bitLength() <= 8 * own.length - prefixBits;
    }

    @Override
    public String toString() {
        return address.getHostAddress() + "/" + prefixBits;
    }
}
