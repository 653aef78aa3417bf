package dev.rumor.consul.migration;

import dev.rumor.client.Address;
import dev.rumor.consul.definitions.AgentSettings;
import dev.rumor.consul.migration.MigrationReport.Kind;
import dev.rumor.consul.syntax.JsonFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Translates the settings of an agent into those of a daemon. Findings name settings, but never their values: even
/// `retry_join` can contain a secret.
public record AgentTranslation(AgentConfig config, MigrationReport report) {

    private static final String ADDRESS = "[\\w.:%\\[\\]-]+";
    private static final Pattern INTERFACE = Pattern.compile("\\{\\{\\s*GetInterfaceIP\\s+[\"`]([\\w.-]+)[\"`]\\s*}}");

    private static final String UNSUPPORTED = """
        connect.enabled config_entries: Rumor has no service mesh; remove the setting if no service uses it
        retry_join_wan start_join_wan primary_gateways peering.enabled translate_wan_addrs: a cluster is one datacenter
        segment segments: Rumor has no network segments
        recursor recursors: Rumor does not forward DNS queries; let a resolver forward only .consul to it
        watches: the daemon runs no handlers; run 'consul watch' or 'rumor watch' as a service
        enable_agent_tls_for_checks: checks send no client certificate, and trust the authorities of the host
        dns_config.only_passing: DNS also answers with instances that have a warning
        http_config.response_headers: Rumor adds no headers; use a reverse proxy
        """;

    /// @param seenProtection the protection of the running agent, which its files may lack
    public void run(List<String> seenProtection) {
        config.text("node_name").ifPresent(name -> report.set("name", name));
        config.text("datacenter").ifPresent(name -> report.set("datacenter", name));
        config.enabled("log_json").forEach(_ -> report.set("log-format", "json"));
        translateTags();
        translateSeeds();
        translateListen();
        translateClientPorts();
        new AgentProtection(config, report).translate(seenProtection);
        reportUnsupported();
        if (!config.untranslated().isEmpty()) {
            report.add(Kind.NOTE, "not translated: " + AgentSettings.describe(config.untranslated()));
        }
    }

    private void translateTags() {
        Map<String, String> tags = new TreeMap<>();
        config.all("locality", JsonFields::textMap).forEach(tags::putAll);
        config.all("node_meta", JsonFields::textMap).forEach(tags::putAll);
        tags.forEach((name, value) -> {
            if (name.matches("[^,=]*") && !value.contains(",") && value.equals(value.strip())) {
                report.append("tag", name + "=" + value);
            } else {
                report.add(Kind.PROBLEM, "node_meta." + name + ": a tag cannot have commas or outer spaces");
            }
        });
    }

    private void translateSeeds() {
        for (String setting : List.of("retry_join", "start_join")) {
            config.all(setting, JsonFields::texts).stream()
                    .flatMap(List::stream)
                    .flatMap(value -> host(setting, value, "seeds").stream())
                    .distinct()
                    .forEach(host -> report.append("seeds", host));
        }
    }

    /// Consul listens on all addresses by default. A directory without any sign of a cluster stays on loopback.
    private void translateListen() {
        Optional<String> bound = config.text("serf_lan", "bind_addr");
        Optional<String> advertised = config.text("advertise_addr", "advertise_addr_ipv4", "advertise_addr_ipv6");
        if (bound.isEmpty()
                && advertised.isEmpty()
                && config.enabled("retry_join start_join server").isEmpty()) {
            report.add(Kind.NOTE, "the files name no cluster; add --listen and --seeds to connect several hosts");
            return;
        }
        // A template often selects the private interface, so a wildcard must not replace it.
        host("bind_addr", bound.orElse("0.0.0.0"), "listen")
                .ifPresent(host -> report.set("listen", host + ":" + Address.DEFAULT_PORT));
        advertised
                .flatMap(value -> {
                    Matcher template = INTERFACE.matcher(value);
                    return template.matches()
                            ? Optional.of(template.group(1))
                            : host("advertise_addr", value, "advertise");
                })
                .ifPresent(host -> report.set("advertise", host));
    }

    private void translateClientPorts() {
        int http = config.port("http", 8500);
        int https = config.port("https", -1);
        translatePort("consul-http", http > 0 ? "http" : "https", http > 0 ? http : https);
        translatePort("dns", "dns", config.port("dns", 8600));
        if (http > 0 && https > 0) {
            report.add(
                    Kind.PROBLEM, "ports.https: Rumor serves HTTP and HTTPS on one port; move the clients to " + http);
        }
    }

    private void translatePort(String option, String protocol, int port) {
        String setting = config.text("addresses." + protocol).isPresent() ? "addresses." + protocol : "client_addr";
        String[] hosts = config.text(setting).orElse("127.0.0.1").strip().split("\\s+");
        if (port <= 0) {
            return;
        }
        Optional<String> host = host(setting, hosts[0], option);
        report.set(option, host.orElse("127.0.0.1") + ":" + port);
        if (host.isPresent() && hosts.length > 1) {
            report.add(Kind.PROBLEM, setting + ": --" + option + " takes one address; 0.0.0.0 means all");
        }
    }

    /// Removes the port, which is one of Consul.
    private Optional<String> host(String setting, String value, String option) {
        if (!value.matches(ADDRESS)) {
            report.add(
                    Kind.PROBLEM,
                    setting + ": Rumor has no address templates, cloud auto-join or Unix sockets; set --" + option
                            + " to an address or a host name");
            return Optional.empty();
        }
        boolean isBareIpv6 = !value.startsWith("[") && value.indexOf(':') != value.lastIndexOf(':');
        return Optional.of(isBareIpv6 ? "[" + value + "]" : value.replaceFirst(":\\d+$", ""));
    }

    private void reportUnsupported() {
        UNSUPPORTED
                .lines()
                .map(row -> row.split(": ", 2))
                .forEach(row -> config.enabled(row[0]).forEach(name -> report.add(Kind.PROBLEM, name + ": " + row[1])));
        Stream.of("domain", "alt_domain")
                .forEach(name -> requireValue(name, "(consul|rumor)\\.?", "Rumor serves only .consul and .rumor"));
        requireValue("partition", "default", "Rumor has no partitions");
        requireValue("primary_datacenter", report.get("datacenter").orElse("dc1"), "a cluster is one datacenter");
        config.enabled("dns_config")
                .forEach(name -> report.add(Kind.NOTE, name + ": Rumor's DNS has no such settings"));
        config.enabled("enable_script_checks")
                .forEach(
                        name -> report.add(Kind.NOTE, name + ": Rumor runs the scripts of files, but not of requests"));
        config.enabled("enable_local_script_checks enable_script_checks")
                .forEach(_ -> report.set("check-scripts", "true"));
    }

    private void requireValue(String setting, String pattern, String reason) {
        if (config.text(setting)
                .filter(value -> !value.matches("(?i)" + pattern))
                .isPresent()) {
            report.add(Kind.PROBLEM, setting + ": " + reason);
        }
    }
}
