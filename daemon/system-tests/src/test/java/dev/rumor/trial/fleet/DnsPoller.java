package dev.rumor.trial.fleet;

import dev.rumor.client.Address;
import dev.rumor.dns.DnsTestClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Asks one process for the healthy instances until it ends. A failed query counts as an answer without instances,
/// except during the start and an intended stop.
final class DnsPoller {

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String member;
    private final Address server;
    private final byte[] query;
    private final Views views;
    private final Thread thread;
    private volatile boolean hasAnswered;
    private volatile boolean isStopping;
    private volatile boolean isPolling = true;

    DnsPoller(String member, Address server, byte[] query, Process process, Views views) {
        this.member = member;
        this.server = server;
        this.query = query;
        this.views = views;
        thread = Thread.ofPlatform().daemon().start(() -> run(process));
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    void expectStop() {
        isStopping = true;
    }

    void setPolling(boolean isPolling) {
        this.isPolling = isPolling;
    }

    void stop() {
        expectStop();
        thread.interrupt();
    }

    void awaitEnd() throws InterruptedException {
        thread.join();
    }

    private void run(Process process) {
        try {
            while (process.isAlive()) {
                if (isPolling) {
                    poll();
                }
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            views.ended(member, isStopping);
        }
    }

    private void poll() {
        Optional<Set<String>> healthy = query();
        if (healthy.isPresent()) {
            views.add(member, System.nanoTime(), healthy.get());
            hasAnswered = true;
        } else if (hasAnswered && !isStopping) {
            views.add(member, System.nanoTime(), Set.of());
        }
    }

    /// Only TCP returns all instances.
    private Optional<Set<String>> query() {
        try {
            DnsTestClient.Response response = DnsTestClient.tcp(server, query, TIMEOUT);
            return Set.of("NOERROR", "NXDOMAIN").contains(response.code())
                    ? Optional.of(
                            response.answers().stream().map(DnsPoller::memberOf).collect(Collectors.toSet()))
                    : Optional.empty();
        } catch (IOException | IndexOutOfBoundsException noCompleteAnswer) {
            return Optional.empty();
        }
    }

    /// An SRV record ends with `MEMBER.node.dc1.consul.`. For an A record, the address stands for the member.
    private static String memberOf(String record) {
        String target = record.substring(record.lastIndexOf(' ') + 1);
        return target.endsWith(".") ? target.substring(0, target.indexOf('.')) : target;
    }
}
