package dev.rumor.client.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The syntax of an address, for `Address` and for token files.
@NullMarked
public record HostAndPort(String host, int port) {

    /// The port that a daemon uses by default.
    public static final int DEFAULT_PORT = 7400;

    private static final int MAX_PORT = 65_535;

    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(%[\\w.-]+)?");

    /// `::1:7400` is a valid IPv6 address, but its author probably meant port 7400 of `::1`.
    private static final Pattern AMBIGUOUS = Pattern.compile("([^\\[]*::.*):([0-9]+)");

    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.+)]|([\\w.-]+))(?::([0-9]{1,5}))?");

    public HostAndPort {
        check(host, port);
    }

    public static void check(String host, int port) {
        if (host.isEmpty()) {
            throw new IllegalArgumentException("an address needs a host");
        }
        checkPort(port, 0);
    }

    private static void checkPort(int port, int min) {
        if (port < min || port > MAX_PORT) {
            throw new IllegalArgumentException("port " + port + " is out of range: use 1 to " + MAX_PORT);
        }
    }

    /// Refuses port 0.
    public static HostAndPort parse(String text) {
        HostAndPort address = parse(text, DEFAULT_PORT);
        checkPort(address.port, 1);
        return address;
    }

    /// Like [#parse(String)], but with another default port, and port 0 is valid.
    ///
    /// @throws IllegalArgumentException if the text is not an address; the message is for users
    public static HostAndPort parse(String text, int defaultPort) {
        Matcher ambiguous = AMBIGUOUS.matcher(text);
        if (ambiguous.matches()) {
            throw new IllegalArgumentException("'" + text + "' is ambiguous: put the IPv6 address in brackets, as in ["
                    + ambiguous.group(1) + "]:" + ambiguous.group(2));
        }
        if (IPV6.matcher(text).matches()) {
            return new HostAndPort(text, defaultPort);
        }
        Matcher parts = HOST_AND_PORT.matcher(text);
        if (!parts.matches()
                || parts.group(1) != null && !IPV6.matcher(parts.group(1)).matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an address: use HOST or HOST:PORT, and brackets for IPv6, as in [::1]:7400");
        }
        String host = parts.group(1) != null ? parts.group(1) : parts.group(2);
        if (parts.group(3) != null) {
            return new HostAndPort(host, Integer.parseInt(parts.group(3)));
        }
        if (host.matches("[0-9]+")) {
            throw new IllegalArgumentException("'" + text + "' has no host: use HOST:PORT, as in localhost:7400");
        }
        return new HostAndPort(host, defaultPort);
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
