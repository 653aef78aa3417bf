package dev.rumor.consul.definitions;

import dev.rumor.client.text.Suggestion;
import dev.rumor.consul.syntax.JsonFields;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The names that the files of a Consul agent can have beside the definitions, and their counterparts in Rumor.
/// Like Consul, Rumor refuses all other names, because a misspelt `check` would leave a service without its check.
public final class AgentSettings {

    private static final List<String> DEFINITIONS = List.of("service", "services", "check", "checks");

    private static final String TABLE = """
        --name: node_name
        --datacenter: datacenter
        --tag: node_meta locality
        --listen: bind_addr serf_lan
        --advertise: advertise_addr advertise_addr_ipv4 advertise_addr_ipv6
        --seeds: retry_join start_join
        --first: bootstrap bootstrap_expect
        --consul-http and --dns: client_addr addresses ports
        --data-dir: data_dir
        --check-scripts: enable_script_checks enable_local_script_checks
        --log-format: log_json
        --http: ui ui_config ui_dir ui_content_path telemetry
        --http-max-connections: limits
        --failure-timeout: gossip_lan
        --forget-after: reconnect_timeout advertise_reconnect_timeout
        --transient: leave_on_terminate
        rumor watch: watches
        rumor backup: snapshot_agent
        --secret-file: encrypt encrypt_verify_incoming encrypt_verify_outgoing auto_encrypt auto_config \
        serf_lan_allowed_cidrs
        --secret-file or --tls-cert: tls ca_file ca_path cert_file key_file verify_incoming verify_incoming_https \
        verify_incoming_rpc verify_outgoing verify_server_hostname
        --access-file: acl acl_agent_master_token acl_agent_token acl_datacenter acl_default_policy acl_down_policy \
        acl_enable_key_list_policy acl_enforce_version_8 acl_master_token acl_replication_token acl_token acl_ttl
        : advertise_addr_wan advertise_addr_wan_ipv4 advertise_addr_wan_ipv6 alt_domain audit auto_reload_config \
        autopilot cache check_output_max_size check_update_interval cloud config_entries connect \
        default_intention_policy default_query_time disable_anonymous_signature disable_coordinates \
        disable_host_node_id disable_http_unprintable_char_filter disable_keyring_file disable_kv_key_validation \
        disable_remote_exec disable_update_check discard_check_output discovery_max_stale dns_config domain \
        enable_acl_replication enable_agent_tls_for_checks enable_central_service_config enable_debug enable_syslog \
        enable_xds_load_balancing experiments gossip_wan http_config license_path log_file log_level log_rotate_bytes \
        log_rotate_duration log_rotate_max_files max_query_time node_id non_voting_server partition peering \
        performance pid_file primary_datacenter primary_gateways primary_gateways_interval protocol raft_boltdb \
        raft_logstore raft_protocol raft_snapshot_interval raft_snapshot_threshold raft_trailing_logs read_replica \
        reconnect_timeout_wan recursor recursors rejoin_after_leave reporting retry_interval retry_interval_wan \
        retry_join_wan retry_max retry_max_wan rpc segment segments serf_wan serf_wan_allowed_cidrs server \
        server_name server_rejoin_age_max session_ttl_min skip_leave_on_interrupt start_join_wan syslog_facility \
        tagged_addresses tls_cipher_suites tls_min_version tls_prefer_server_cipher_suites translate_wan_addrs \
        unix_sockets use_streaming_backend xds
        """;

    private static final Map<String, String> COUNTERPARTS = new TreeMap<>();
    private static final Map<String, String> SPELLINGS = new TreeMap<>();

    static {
        TABLE.lines()
                .map(row -> row.split(": ", 2))
                .forEach(row -> Stream.of(row[1].split(" ")).forEach(name -> {
                    COUNTERPARTS.put(name, row[0]);
                    SPELLINGS.put(JsonFields.normal(name), name);
                }));
    }

    private AgentSettings() {}

    /// Returns Consul's spelling of a setting, and nothing for a definition or an unknown field without a value.
    ///
    /// @throws IllegalArgumentException for any other field
    public static Optional<String> identify(JsonFields file, String field) {
        String normal = JsonFields.normal(field);
        if (SPELLINGS.containsKey(normal) || DEFINITIONS.contains(normal) || !file.isSet(field)) {
            return Optional.ofNullable(SPELLINGS.get(normal));
        }
        List<String> known = Stream.concat(DEFINITIONS.stream(), COUNTERPARTS.keySet().stream())
                .toList();
        throw file.invalid(
                field,
                "is not service, services, check, checks or a setting of a Consul agent"
                        + (field.length() > 64 ? "" : Suggestion.of(field, known)));
    }

    /// For example `log_level, server (no counterpart); node_name (use --name)`.
    public static String describe(Collection<String> settings) {
        Map<String, String> groups = settings.stream()
                .collect(Collectors.groupingBy(
                        name -> COUNTERPARTS.getOrDefault(name, ""), TreeMap::new, Collectors.joining(", ")));
        return groups.entrySet().stream()
                .map(each -> each.getValue()
                        + (each.getKey().isEmpty() ? " (no counterpart)" : " (use " + each.getKey() + ")"))
                .collect(Collectors.joining("; "));
    }
}
