package dev.rumor.clients;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.trial.history.Network;
import java.util.Map;

/// Carries the connections of one application to its daemon, so that a test can count their bytes and break them.
///
/// @param environment the variables of the application
record Relay(Network network, Map<String, String> environment) implements AutoCloseable {

    static Relay to(AppHosts hosts, DaemonProcess host) {
        Network network = new Network();
        Map<String, String> environment = hosts.environment(host);
        environment.put("RUMOR_NODE", proxy(network, host.address()));
        environment.put("RUMOR_URL", "https://" + proxy(network, host.httpAddress()));
        return new Relay(network, environment);
    }

    private static String proxy(Network network, String address) {
        return "127.0.0.1:" + network.addProxy(address, Address.parse(address).port());
    }

    @Override
    public void close() {
        network.close();
    }
}
