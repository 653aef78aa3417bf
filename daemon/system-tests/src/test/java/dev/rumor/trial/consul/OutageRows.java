package dev.rumor.trial.consul;

import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.trial.consul.Row.Target;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Stops the third and the second server of each cluster, and tests the first. The clusters run at the same time,
/// because they mostly wait.
record OutageRows(Processes processes, Traefik traefik) {

    /// Both systems notice a dead server within this time.
    private static final Duration SETTLE = Duration.ofSeconds(20);

    private static final Duration TRAEFIK_START = Duration.ofSeconds(8);
    private static final String WORKS = "works";
    private static final String RULE = "/v1/kv/traefik/http/routers/kv/rule";

    private record Outcome(double[] secondsUntilCritical, Map<String, String> behaviour) {}

    List<Row> measure(Agents.Pair agents) throws Exception {
        try (WebServerProcess web = WebServerProcess.start(processes);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var ofConsul = threads.submit(() -> run(agents.consul(), web.address()));
            Outcome rumor = run(agents.rumor(), web.address());
            Outcome consul = ofConsul.get();
            List<Row> rows = new ArrayList<>();
            rows.add(Row.of(
                    "dead host until its instance is critical on all nodes, s",
                    rumor.secondsUntilCritical(),
                    "Consul",
                    consul.secondsUntilCritical(),
                    Target.atMost(20, "s")));
            rumor.behaviour()
                    .forEach((name, result) -> rows.add(Row.outcome(
                            "two of three stopped: " + name,
                            result,
                            consul.behaviour().get(name),
                            WORKS)));
            return rows;
        }
    }

    private Outcome run(Agents cluster, Address web) throws Exception {
        Address agent = cluster.api().getFirst().address();
        addRoutes(cluster, web);
        Address running = traefik.start(processes, agent);
        Agents.secondsUntil(
                "Traefik has the routes of " + cluster.api().getFirst().name(),
                () -> routes(running).equals(WORKS));
        double seconds = freezeThird(cluster);
        cluster.api().get(1).process().destroyForcibly();
        Thread.sleep(SETTLE);
        Address started = traefik.start(processes, agent);
        Thread.sleep(TRAEFIK_START);
        Map<String, String> behaviour = new LinkedHashMap<>();
        behaviour.put("read a key", attempt(agent, "GET", RULE));
        behaviour.put("read a key with `stale`", attempt(agent, "GET", RULE + "?stale"));
        behaviour.put("write a key", attempt(agent, "PUT", "/v1/kv/outage"));
        behaviour.put("DNS", cluster.dnsCode(0, "site").replace("NOERROR", WORKS));
        behaviour.put("routes of a running Traefik", routes(running));
        behaviour.put("routes of a Traefik that starts now", routes(started));
        return new Outcome(new double[] {seconds}, behaviour);
    }

    private static void addRoutes(Agents cluster, Address web) throws Exception {
        cluster.call(1, "PUT", RULE, "Path(`/kv`)");
        cluster.call(1, "PUT", "/v1/kv/traefik/http/routers/kv/service", "kv");
        cluster.call(1, "PUT", "/v1/kv/traefik/http/services/kv/loadbalancer/servers/0/url", "http://" + web);
        cluster.register(1, """
            {"Name": "site", "Port": %d,
             "Tags": ["traefik.enable=true", "traefik.http.routers.site.rule=Path(`/catalog`)"]}
            """.formatted(web.port()));
    }

    /// A frozen process closes no connection, like a host that has lost power.
    private double freezeThird(Agents cluster) throws Exception {
        cluster.register(2, "{\"Name\": \"frozen\", \"Port\": 80}");
        cluster.secondsUntilPassing(3, "frozen", 1);
        ProcessHandle server = cluster.api().get(2).process();
        try {
            processes
                    .start(List.of("sh", "-c", "kill -STOP " + server.pid()), Redirect.DISCARD)
                    .waitFor();
            return cluster.secondsUntilPassing(2, "frozen", 0);
        } finally {
            server.destroyForcibly();
        }
    }

    private static String routes(Address proxy) throws InterruptedException {
        String keys = attempt(proxy, "GET", "/kv");
        String catalog = attempt(proxy, "GET", "/catalog");
        return keys.equals(catalog) ? keys : "keys: " + keys + ", catalogue: " + catalog;
    }

    private static String attempt(Address server, String method, String target) throws InterruptedException {
        try {
            int status = Agents.send(server, method, target, "").statusCode();
            return status == 200 ? WORKS : "status " + status;
        } catch (IOException failed) {
            return "no response";
        }
    }
}
