package dev.rumor.client.cli.state;

import dev.rumor.client.ServiceInstance;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The lines of the file that `rumor watch --service` writes.
@NullMarked
public record InstanceList(String key, List<Line> lines) {

    public static final InstanceList NONE = new InstanceList("", List.of());

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

    /// nginx reads the broadcast address as a host name.
    private static final Pattern IPV4 = Pattern.compile("(?!(255\\.){3}255)(" + OCTET + "\\.){3}" + OCTET);

    /// @param instance names the instance in messages
    public record Line(String text, String address, int port, String instance) {

        public static Line of(ServiceInstance instance, InstanceLine template) {
            String name =
                    "'" + instance.id() + "' of " + instance.member().name() + " at " + InstanceLine.endpoint(instance);
            return new Line(template.format(instance), instance.address(), instance.port(), name);
        }

        /// Every program accepts an IPv4 address with a port, so such a line is never the cause of a failure.
        public boolean isAlwaysValid() {
            return port != 0 && IPV4.matcher(address).matches();
        }

        public boolean hasHostName() {
            return !address.contains(":") && !IPV4.matcher(address).matches();
        }
    }

    /// Keeps the order of the lines.
    public InstanceList only(Set<Line> kept) {
        return new InstanceList(key, lines.stream().filter(kept::contains).toList());
    }

    public String content() {
        return lines.stream().map(each -> each.text() + "\n").collect(Collectors.joining());
    }
}
