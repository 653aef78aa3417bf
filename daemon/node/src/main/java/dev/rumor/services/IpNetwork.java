package dev.rumor.services;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;

/// A range of IP addresses.
public record IpNetwork(InetAddress address, int prefixBits) {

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
