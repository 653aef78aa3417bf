package dev.rumor.trial.consul;

import dev.rumor.bench.KeyServer;
import dev.rumor.bench.LoadConnection;
import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.dns.DnsTestClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;

/// A cluster of Rumor or Consul that serves Consul's API and DNS.
///
/// @param metrics the HTTP interfaces of Rumor; empty for Consul
record Agents(List<KeyServer> api, List<Address> dns, List<Address> metrics) {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    record Pair(Agents rumor, Agents consul) {}

    static Agents startRumor(Processes processes, int count, Function<String, Map<String, String>> settings)
            throws Exception {
        Agents agents = new Agents(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        // As with Consul, the clients need no token.
        Map<String, String> shared =
                new HashMap<>(Map.of("http", "127.0.0.1:0", "consul-loopback-rights", "admin", "metrics-open", "true"));
        for (int k = 1; k <= count; k++) {
            String name = "n" + k;
            List<Integer> ports = ConsulServers.freePorts(2);
            Address api = new Address("127.0.0.1", ports.get(0));
            Address dns = new Address("127.0.0.1", ports.get(1));
            Map<String, String> all = new HashMap<>(settings.apply(name));
            all.putAll(shared);
            all.putAll(Map.of("name", name, "consul-http", api.toString(), "dns", dns.toString()));
            Processes.Daemon daemon = processes.startDaemon(all);
            shared.putIfAbsent("seeds", daemon.address().toString());
            agents.api.add(
                    new KeyServer("Rumor " + name, daemon.process().toHandle(), api, "/v1/kv/", "?raw&stale", ""));
            agents.dns.add(dns);
            agents.metrics.add(daemon.http().orElseThrow());
            secondsUntil(
                    name + " is ready",
                    () -> send(agents.metrics.getLast(), "GET", "/ready", "").statusCode() == 200);
        }
        return agents;
    }

    static HttpResponse<String> send(Address server, String method, String target, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + server + target))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .timeout(LoadConnection.TIMEOUT)
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /// Fails unless the status is 200.
    String call(int node, String method, String target, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = send(api.get(node).address(), method, target, body);
        if (response.statusCode() != 200) {
            throw new IOException(api.get(node).name() + " answered " + target + " with " + response.statusCode() + " "
                    + response.body());
        }
        return response.body();
    }

    void register(int node, String json) throws IOException, InterruptedException {
        call(node, "PUT", "/v1/agent/service/register", json);
    }

    void deregister(int node, String id) throws IOException, InterruptedException {
        call(node, "PUT", "/v1/agent/service/deregister/" + id, "");
    }

    static String healthPath(String service) {
        return "/v1/health/service/" + service + "?passing&stale";
    }

    int passing(int node, String service) throws IOException, InterruptedException {
        return call(node, "GET", healthPath(service), "").split("\"Checks\"", -1).length - 1;
    }

    String dnsCode(int node, String service) throws IOException {
        return DnsTestClient.udp(dns.get(node), DnsTestClient.query(service + ".service.consul", "A", 0))
                .code();
    }

    /// Waits until the health endpoint and DNS of the first nodes agree with a number of passing instances.
    double secondsUntilPassing(int nodes, String service, int count) throws Exception {
        String code = count == 0 ? "NXDOMAIN" : "NOERROR";
        return secondsUntil(
                service + " has " + count + " instances around "
                        + api.getFirst().name(),
                () -> {
                    for (int node = 0; node < nodes; node++) {
                        if (!dnsCode(node, service).equals(code) || passing(node, service) != count) {
                            return false;
                        }
                    }
                    return true;
                });
    }

    static double secondsUntil(String expected, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - start > LIMIT.toNanos()) {
                throw new IOException("not true after " + LIMIT.toSeconds() + " s: " + expected);
            }
            Thread.sleep(20);
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
