package dev.rumor.consul.migration;

import dev.rumor.consul.migration.MigrationReport.Kind;
import dev.rumor.consul.syntax.JsonFields;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Chooses the security of the daemon. Any sign of protection, and any doubt, leads to a secured daemon.
record AgentProtection(AgentConfig config, MigrationReport report) {

    private static final String OF_PEERS = "encrypt serf_lan_allowed_cidrs";

    private static final String OF_CLIENTS = "acl.enabled acl.tokens acl_datacenter acl_default_policy acl_token"
            + " acl_agent_token acl_master_token auto_config auto_encrypt tls ca_file ca_path cert_file key_file"
            + " verify_incoming verify_incoming_https verify_incoming_rpc verify_outgoing verify_server_hostname"
            + " http_config.block_endpoints http_config.allow_write_http_from";

    private static final String OPEN_API =
            "get * set * discover * register * external * metrics read consul.event write consul.event";

    /// Call this after the addresses are translated.
    void translate(List<String> seen) {
        if (isReachable("consul-http")) {
            report.add(Kind.NOTE, "if clients reach the Consul API by a name with a dot, add it to --http-hosts");
        }
        List<String> signs = new ArrayList<>(signsIn(OF_CLIENTS));
        if (config.port("https", -1) > 0 || config.port("http", 8500) <= 0) {
            signs.add("ports");
        }
        config.text("addresses.http")
                .filter(value -> value.contains("unix:"))
                .ifPresent(_ -> signs.add("a Unix socket"));
        if (!config.isComplete()) {
            signs.add("perhaps by settings that could not be read");
        }
        signs.addAll(seen);
        boolean hasOpenApi = signs.stream().allMatch(RunningAgent.ENCRYPTED::equals);
        signs.addAll(signsIn(OF_PEERS));
        if (!signs.isEmpty()) {
            secure(signs, hasOpenApi);
            return;
        }
        if (isReachable("listen") || isReachable("consul-http")) {
            report.set("insecure", "true");
        }
        report.add(
                Kind.NOTE,
                "the files have no ACLs, TLS or encryption, so everyone who reaches this daemon can read and write;"
                        + " use --secret-file if the command line of the agent protects it");
    }

    /// Consul merges blocks, so an empty one in a later file does not remove the protection.
    private List<String> signsIn(String paths) {
        return Stream.of(paths.split(" "))
                .filter(path -> config.all(path, JsonFields::isSet).contains(true))
                .toList();
    }

    private void secure(List<String> signs, boolean hasOpenApi) {
        report.set("secret-file", "cluster.secret");
        report.set("access-file", "access");
        report.add(
                Kind.NOTE,
                "the agent is protected (" + String.join(", ", signs) + "): create cluster.secret and access"
                        + " once with 'rumor init DIR --as ops --allow admin --token-file ops.token',"
                        + " and copy them to all hosts");
        if (hasOpenApi) {
            report.set("consul-loopback-rights", OPEN_API);
            report.add(
                    Kind.NOTE,
                    "the files have no ACLs, so every program on this host gets --consul-loopback-rights;"
                            + " 'consul reload' and 'consul leave' need a token with the right admin");
        } else {
            report.add(
                    Kind.NOTE,
                    "Consul's tokens and certificates are not valid in Rumor:"
                            + " each program needs a 'rumor access grant'");
            report.get("dns")
                    .ifPresent(_ -> report.add(Kind.NOTE, "DNS has no tokens: it shows all services and members"));
        }
        if (isReachable("consul-http")) {
            report.add(
                    hasOpenApi ? Kind.PROBLEM : Kind.NOTE,
                    "clients of the Consul API on other hosts need HTTPS and a token");
        }
    }

    private boolean isReachable(String option) {
        return report.get(option)
                .filter(address -> !address.matches("(127\\.[\\d.]+|localhost|\\[::1]):\\d+"))
                .isPresent();
    }
}
