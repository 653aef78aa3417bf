package dev.rumor.settings;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A setting of the HTTP interface that the node also reads, because it creates the certificate for these names.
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
                            + "protect the node from malicious web pages (DNS rebinding). With a secret, clients can "
                            + "verify these names with the certificate from 'rumor authority'.")
            .withDefault("");

    private HttpHosts() {}

    private static String parseHostName(String text) {
        String name = text.toLowerCase(Locale.ROOT);
        if (!HOST_NAME.matcher(name).matches()) {
            throw Setting.outOfRange(name, "host names without ports, as in rumor.example.org");
        }
        return name;
    }
}
