package dev.rumor.http.api;

import dev.rumor.client.Address;
import dev.rumor.settings.HttpHosts;
import dev.rumor.settings.Setting;
import dev.rumor.settings.SettingGroup;
import java.util.List;

/// The settings of the HTTP interface.
public final class HttpSettings {

    private static final int DEFAULT_PORT = 7500;

    public static final SettingGroup GROUP = new SettingGroup("HTTP");

    public static final Setting<Address> HTTP = GROUP.add(Setting.address(
            "http",
            DEFAULT_PORT,
            "Address for HTTP: the API under /v1, a dashboard at /, and /metrics, /live and /ready. The default port"
                    + " is "
                    + DEFAULT_PORT + ". With port 0, the system chooses a port."));

    public static final Setting<Boolean> READ_ONLY =
            GROUP.add(Setting.flag("http-read-only", "Refuse broadcasts, consumers and changes of keys over HTTP."));

    public static final Setting<List<String>> HOSTS = GROUP.add(HttpHosts.SETTING);

    public static final Setting<Boolean> AUTHORITY = GROUP.add(HttpHosts.AUTHORITY);

    public static final Setting<Integer> MAX_CONNECTIONS = GROUP.add(Setting.number(
                    "http-max-connections",
                    8,
                    1_000_000,
                    "Maximum number of HTTP connections, including event streams. Another host can use half of them.")
            .withComputedDefault("20000, or less if the heap or the limit for open files is small"));

    public static final Setting<Integer> MAX_STREAMS = GROUP.add(Setting.number(
                    "http-max-streams",
                    1,
                    1_000_000,
                    "Maximum number of event streams over HTTP, such as watchers of keys. Must be less than"
                            + " --http-max-connections.")
            .withComputedDefault("three quarters of --http-max-connections"));

    public static final Setting<Boolean> METRICS_OPEN = GROUP.add(Setting.flag(
            "metrics-open", "Serve /metrics without a token and without HTTPS, even if the node uses security."));

    private HttpSettings() {}
}
