package dev.rumor.settings;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.NullMarked;

/// The settings of the HTTP interface that the node also reads, because it creates the certificate for these names.
@NullMarked
public final class HttpHosts {

    /// Each daemon accepts this name, and with a secret it has a certificate of the authority for it. No public name
    /// server can resolve it.
    public static final String ANY_DAEMON = "daemon.rumor.internal";

    private static final Pattern HOST_NAME = Pattern.compile("[a-z0-9_-]+([.][a-z0-9_-]+)*");

    public static final Setting<List<String>> SETTING = Setting.of(
                    "http-hosts",
                    "NAME[,NAME...]",
                    "",
                    text -> Setting.split(text).map(HttpHosts::parseHostName).toList(),
                    "More host names that HTTP requests may use. IP addresses, names without a dot, and the hosts of "
                            + "--http, --listen and --advertise are always allowed. All other names are refused, to "
                            + "protect the node from malicious web pages (DNS rebinding).")
            .withDefault("");

    /// Off by default, because a client can trust `https.crt` under one of these names without checking the name.
    public static final Setting<Boolean> AUTHORITY = Setting.flag(
            "https-authority",
            "With a secret, make the certificate from 'rumor authority' also valid for the names in --http-hosts. This"
                    + " is for clients that cannot ask for the server name " + ANY_DAEMON + ".");

    private HttpHosts() {}

    /// The TLS of the JDK refuses each client that asks for an invalid name. Without [#AUTHORITY], such a name is
    /// still useful in the `Host` header: of plain HTTP, of a proxy, or of a client that asks for another name.
    public static void checkForHttps(String name) {
        try {
            new SNIHostName(name);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("https-authority cannot serve the name '" + name + "' in http-hosts:"
                    + " TLS allows only letters, digits and inner hyphens, and 63 of them between dots; give the"
                    + " daemon such a name, for example as a network alias in Compose");
        }
    }

    private static String parseHostName(String text) {
        String name = text.toLowerCase(Locale.ROOT);
        if (!HOST_NAME.matcher(name).matches()) {
            throw Setting.outOfRange(name, "host names without ports, as in rumor.example.org");
        }
        return name;
    }
}
