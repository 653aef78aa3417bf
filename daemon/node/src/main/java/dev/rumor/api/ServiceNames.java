package dev.rumor.api;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides to which service a DNS name belongs. Services and tags can contain dots, so `a.b` is both the service
/// `a.b` and the tag `a` of the service `b`. Names in this class are in lower case, and end before `.service`.
public final class ServiceNames {

    private static final int MAX_DNS_NAME = 253;

    /// @param tag empty for all instances
    public record Reading(Catalog.Service service, String tag) {

        /// Critical instances count, because their failure must not send their clients to another service.
        private boolean isRegistered() {
            return tag.isEmpty() || service.tags().contains(tag);
        }
    }

    private ServiceNames() {}

    /// The readings whose service exists, by priority: `_NAME._TAG`, and then the shortest service. A right for a
    /// prefix allows names with any ending, so a longer name must not hide the tag of a shorter one.
    public static List<Reading> readings(Catalog catalog, String name) {
        List<Reading> readings = new ArrayList<>();
        int separator = name.startsWith("_") ? name.indexOf("._") : -1;
        if (separator > 0) {
            String tag = name.substring(separator + 2);
            add(readings, catalog.service(name.substring(1, separator)), tag.equals("tcp") ? "" : tag);
        }
        for (int dot = name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
            add(readings, catalog.service(name.substring(dot + 1)), name.substring(0, dot));
        }
        add(readings, catalog.service(name), "");
        return readings;
    }

    private static void add(List<Reading> readings, Optional<Catalog.Service> service, String tag) {
        service.ifPresent(each -> readings.add(new Reading(each, tag)));
    }

    /// The only reading that may answer a query. Its service can lack the tag.
    public static Optional<Reading> choose(List<Reading> readings) {
        return readings.stream()
                .filter(each -> readings.size() == 1 || each.isRegistered())
                .findFirst();
    }

    /// Returns a sentence for the user if the instance would take a name from a service that the client may not
    /// register.
    ///
    /// @param catalog with all services
    public static Optional<String> denial(Catalog catalog, Rights rights, ServiceDefinition instance) {
        String own = instance.name().toLowerCase(Locale.ROOT);
        return denialOfService(catalog, rights, own)
                .or(() -> instance.tags().stream()
                        .flatMap(tag -> Stream.of(tag + "." + own, "_" + own + "._" + tag))
                        .filter(name -> name.length() <= MAX_DNS_NAME)
                        .flatMap(name -> denialOfTag(catalog, rights, name.toLowerCase(Locale.ROOT)).stream())
                        .findFirst());
    }

    /// A tag has priority, so it must not get a name with which another service answers.
    private static Optional<String> denialOfTag(Catalog catalog, Rights rights, String name) {
        return choose(readings(catalog, name))
                .flatMap(each -> rights.denial(
                                Rights.Action.REGISTER, each.service().name())
                        .filter(_ -> each.isRegistered()))
                .map(denial -> denial + ", which has the DNS name '" + name + ".service'; use another tag");
    }

    /// The other service need not have the tag yet, so no client can reserve the tags of an existing service.
    private static Optional<String> denialOfService(Catalog catalog, Rights rights, String name) {
        boolean hasExactRight = rights.rules().stream()
                .anyMatch(rule ->
                        rule.action() == Rights.Action.REGISTER && rule.text().equalsIgnoreCase(name));
        if (hasExactRight
                || name.length() > MAX_DNS_NAME
                || catalog.service(name).isPresent()) {
            return Optional.empty();
        }
        return readings(catalog, name).stream()
                .flatMap(each ->
                        rights.denial(Rights.Action.REGISTER, each.service().name()).stream())
                .findFirst()
                .map(denial -> denial + ", which has the DNS name '" + name
                        + ".service' for a tag; use another name, or add the right 'register " + name + "'");
    }
}
