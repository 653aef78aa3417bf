package dev.rumor.compat.node;

import java.util.function.BiConsumer;

/// The deprecated settings and metrics of release 0.1.
///
/// `dev.rumor.host.Subscription` and `dev.rumor.tcp.Address` belong here too. Programs import them by these names,
/// and two jars must not share a package.
public final class Release01Node {

    private Release01Node() {}

    /// Whether a node accepts and ignores this setting. `mesh` limited the number of directly connected members,
    /// which the nodes now choose themselves.
    public static boolean ignoresSetting(String name) {
        return name.equals("mesh");
    }

    /// Like [#ignoresSetting], for an environment variable.
    public static boolean ignoresVariable(String name) {
        return name.equals("RUMOR_MESH");
    }

    /// Registers a meter a second time if it had another name in 0.1. Label values get no second name, because
    /// that would change each sum over the label.
    ///
    /// @param name without the prefix `rumor.`
    /// @param register receives the old name and its description
    public static void addMeter(String name, BiConsumer<String, String> register) {
        switch (name) {
            case "records.requested" ->
                register.accept("records.pulled", "Deprecated: use rumor_records_requested_total.");
            case "origins" -> register.accept("streams.live", "Deprecated: use rumor_origins.");
            default -> {}
        }
    }
}
