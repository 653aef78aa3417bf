package dev.rumor.settings;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The settings of the HTTP interface that the node also reads, because it creates the certificate for these names.
@NullMarked
public final class HttpHosts {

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
            "With a secret, let clients verify the names in --http-hosts with the certificate from 'rumor authority',"
                    + " instead of the https.crt of this node.");

    private HttpHosts() {}

    private static String parseHostName(String text) {
        String name = text.toLowerCase(Locale.ROOT);
        if (!HOST_NAME.matcher(name).matches()) {
            throw Setting.outOfRange(name, "host names without ports, as in rumor.example.org");
        }
        return name;
    }
}
