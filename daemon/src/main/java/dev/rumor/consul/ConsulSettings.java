package dev.rumor.consul;

import dev.rumor.client.Address;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.index.IndexKind;
import dev.rumor.settings.Setting;
import dev.rumor.settings.SettingGroup;
import java.util.List;

/// The settings of the Consul API.
public final class ConsulSettings {

    public static final SettingGroup GROUP = new SettingGroup("Consul API");

    public static final Setting<Address> HTTP = GROUP.add(Setting.of(
            "consul-http",
            "[HOST:]PORT",
            "",
            text -> Address.parse(text.replaceFirst("^:?([0-9]+)$", "127.0.0.1:$1"), 8500),
            "Address for the HTTP API of Consul. The default host is 127.0.0.1, and the default port is 8500."
                    + " --http-hosts, --http-read-only, --http-max-connections and --http-max-streams also cover"
                    + " this port."));

    public static final Setting<Rights> LOOPBACK_RIGHTS = GROUP.add(Setting.of(
            "consul-loopback-rights",
            "RIGHTS",
            "",
            text -> new Rights(
                    "loopback", Rights.parseRules(List.of(text.strip().split("\\s+")))),
            "With security: the rights of requests to the Consul API that come from a loopback address without a"
                    + " token, for example 'get config/ discover web'. Every program on this host gets them."));

    public static final Setting<Boolean> LOCAL_CAS = GROUP.add(Setting.flag(
            "consul-local-cas",
            "Accept cas and conditional transactions in the Consul API. Only this node checks the condition, so"
                    + " writers on two nodes can both succeed."));

    public static final Setting<IndexKind> INDEXES = GROUP.add(Setting.choice(
                    "consul-indexes",
                    "KIND",
                    List.of(IndexKind.COUNTED, IndexKind.PORTABLE),
                    "The indexes of the Consul API. Counted ones are small and always rise. Portable ones are"
                            + " valid on every daemon, but too large for Micronaut and APISIX.")
            .withComputedDefault("counted; portable with --consul-local-cas"));

    public static final Setting<Boolean> UNKNOWN_404 = GROUP.add(Setting.flag(
            "consul-unknown-404",
            "Answer 404 instead of 500 to the update of an unknown check, and to a new check of an unknown service, as"
                    + " current versions of Consul do."));

    private ConsulSettings() {}
}
