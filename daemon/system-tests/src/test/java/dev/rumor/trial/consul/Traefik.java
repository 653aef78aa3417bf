package dev.rumor.trial.consul;

import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;

/// Starts Traefik with its providers for Consul's keys and catalogue. It contacts no other host.
record Traefik(Path program) {

    static Traefik find(Path consul) throws IOException {
        Path program = consul.resolveSibling("traefik");
        if (!ConsulServers.isProgram(program)) {
            throw new IOException("Traefik is missing; install it beside Consul, as " + program);
        }
        return new Traefik(program);
    }

    Address start(Processes processes, Address agent) throws IOException {
        Address address = new Address("127.0.0.1", ConsulServers.freePorts(1).getFirst());
        processes.start(
                List.of(program.toString()),
                Redirect.DISCARD,
                "--global.checkNewVersion=false",
                "--global.sendAnonymousUsage=false",
                "--entryPoints.web.address=" + address,
                "--providers.providersThrottleDuration=100ms",
                "--providers.consul.endpoints=" + agent,
                "--providers.consulCatalog.endpoint.address=" + agent,
                "--providers.consulCatalog.exposedByDefault=false",
                "--providers.consulCatalog.refreshInterval=1s");
        return address;
    }
}
