package dev.rumor.daemon;

import dev.rumor.api.Principal;
import dev.rumor.api.Services;
import dev.rumor.client.Address;
import dev.rumor.client.text.TerminalText;
import dev.rumor.consul.ConsulSettings;
import dev.rumor.consul.agent.AgentHost;
import dev.rumor.dns.DnsServer;
import dev.rumor.host.NodeObserver;
import dev.rumor.http.HttpServer;
import dev.rumor.http.api.HttpSettings;
import dev.rumor.http.api.Metrics;
import dev.rumor.net.Sockets;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.Rumor;
import dev.rumor.program.ProgramSettings;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.servicefiles.ServiceDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The interfaces of a daemon that have a port of their own. They bind their ports before the node starts, so a
/// node never joins its cluster only to fail on a port that is in use.
@NullMarked
final class FrontEnds implements AutoCloseable {

    enum Kind {
        HTTP,
        CONSUL,
        DNS
    }

    private record Bound(Address address, Consumer<Rumor> open, Runnable close) {}

    private record Ports(List<InetSocketAddress> ownPorts) implements NodeObserver {
        @Override
        public void observe(Event event, List<Effect> effects) {}
    }

    private final NodeConfig config;
    private final Logger log;
    private final Map<Kind, Bound> bound = new EnumMap<>(Kind.class);
    private Optional<ServiceDirectory> serviceFiles = Optional.empty();
    private Optional<Metrics> metrics = Optional.empty();
    private NodeObserver observer = NodeObserver.NONE;

    FrontEnds(NodeConfig config) {
        this.config = config;
        this.log = LoggerFactory.getLogger("rumor." + config.name());
    }

    private Optional<DnsServer> bindDns() throws IOException {
        Optional<Address> address = config.find(ProgramSettings.DNS);
        if (address.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> zone =
                config.get(ProgramSettings.DNS_PREFER_ZONE) ? Optional.of(config.zone()) : Optional.empty();
        DnsServer dns = new DnsServer(address.get(), config.get(ProgramSettings.DATACENTER), zone, log);
        bound.put(
                Kind.DNS,
                new Bound(
                        dns.address(), rumor -> dns.open(AssembledNode.of(rumor).api()), dns::close));
        return Optional.of(dns);
    }

    /// After a failure, [#close] releases the ports that are already bound.
    void bind() throws IOException {
        Optional<Path> directory = config.find(ProgramSettings.SERVICES_DIR);
        if (directory.isPresent()) {
            serviceFiles = Optional.of(new ServiceDirectory(directory.get(), log));
        }
        Optional<HttpServer> httpServer = Optional.empty();
        Optional<DnsServer> dns = bindDns();
        Optional<Address> httpAddress = config.find(HttpSettings.HTTP);
        if (httpAddress.isPresent()) {
            HttpApi http = new HttpApi(config, httpAddress.get(), log);
            dns.ifPresent(server -> http.metrics().addDns(server.counters()));
            bound.put(Kind.HTTP, new Bound(http.address(), http::open, http::close));
            observer = http.observer();
            httpServer = Optional.of(http.server());
            metrics = Optional.of(http.metrics());
        }
        Optional<Address> consulAddress = config.find(ConsulSettings.HTTP);
        if (consulAddress.isPresent()) {
            ConsulApi consul = new ConsulApi(config, consulAddress.get(), httpServer, log);
            bound.put(
                    Kind.CONSUL,
                    new Bound(consul.address(), rumor -> consul.open(rumor, agentHost(rumor)), consul::close));
        }
    }

    private AgentHost agentHost(Rumor rumor) {
        Consumer<Principal> stop = client -> {
            String name = config.isSecured()
                    ? "'" + TerminalText.escape(client.rights().name()) + "' at "
                    : "";
            log.info("stopping, as requested through the Consul API by client {}{}", name, client.address());
            AssembledNode.of(rumor).setHostStopping();
            Thread.startVirtualThread(rumor::close);
        };
        return new AgentHost(address(Kind.DNS), metrics, this::reloadServiceFiles, stop);
    }

    /// Adds the observer that the front ends need.
    NodeObserver observerWith(NodeObserver other) throws IOException {
        List<InetSocketAddress> ports = new ArrayList<>();
        for (Bound each : bound.values()) {
            ports.add(Sockets.resolve(each.address()));
        }
        return ports.isEmpty() ? other : new Ports(ports).and(observer).and(other);
    }

    /// Starts to answer.
    void open(Rumor rumor) {
        Services services = ServiceDirectory.servicesOf(AssembledNode.of(rumor).api());
        // Without a directory, the services from the files of an earlier start must not remain.
        serviceFiles.ifPresentOrElse(
                files -> files.follow(services), () -> services.replaceFromFiles(List.of(), List.of()));
        serviceFiles.ifPresent(files -> AssembledNode.of(rumor).addFileCheck(files::problems));
        bound.forEach((kind, each) -> {
            each.open().accept(rumor);
            if (kind != Kind.DNS && !config.isSecured()) {
                NodeConfig.warnIfReachable(each.address(), log);
            }
        });
    }

    /// Completes with the errors of the files that were not loaded.
    CompletableFuture<List<String>> reloadServiceFiles() {
        return serviceFiles.map(ServiceDirectory::reload).orElse(CompletableFuture.completedFuture(List.of()));
    }

    Optional<Address> address(Kind kind) {
        return Optional.ofNullable(bound.get(kind)).map(Bound::address);
    }

    @Override
    public void close() {
        serviceFiles.ifPresent(ServiceDirectory::close);
        bound.values().forEach(each -> each.close().run());
    }
}
