package dev.rumor;

import ch.qos.logback.classic.Level;
import dev.rumor.client.Address;
import dev.rumor.client.cli.ExitCode;
import dev.rumor.client.cli.Hangup;
import dev.rumor.client.cli.Stdio;
import dev.rumor.host.NodeObserver;
import dev.rumor.http.api.HttpSettings;
import dev.rumor.node.Config;
import dev.rumor.node.NodeSettings;
import dev.rumor.node.Rumor;
import dev.rumor.node.Version;
import dev.rumor.settings.ConfigSources;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "daemon",
        sortOptions = false,
        description = {
            "Run a node. To stop it, press Ctrl-C or send it SIGTERM. SIGHUP reloads its credentials.",
            "",
            "Prints a line on standard output when the node is ready, and its log on standard error.",
            "",
            "Each option can also be set in the environment (--gossip-interval as RUMOR_GOSSIP_INTERVAL) or in a file "
                    + "(gossip-interval). The command line has priority over the environment, and the environment over "
                    + "the file.",
            ""
        })
final class DaemonCommand implements Callable<Integer> {

    private static final int MAX_BOOT_DELAY_SECONDS = 10;

    private final Stdio stdio;
    private final Map<String, String> environment;

    @Spec
    private CommandSpec spec;

    private DaemonCommand(Stdio stdio, Map<String, String> environment) {
        this.stdio = stdio;
        this.environment = environment;
    }

    static CommandLine commandLine(Stdio stdio, Map<String, String> environment) {
        return SettingOptions.configurableCommandLine(new DaemonCommand(stdio, environment), ProgramSettings.DAEMON);
    }

    @Override
    public Integer call() throws InterruptedException {
        // A signal that arrives during the start is handled after it.
        CompletableFuture<Runnable> onHangup = new CompletableFuture<>();
        Hangup.handle(() -> onHangup.join().run());
        ConfigSources sources;
        Config config;
        try {
            sources = readSources();
            config = ProgramSettings.config(sources);
        } catch (IllegalArgumentException invalid) {
            throw SettingOptions.usageError(spec, invalid.getMessage());
        }
        Logging.start(config.get(ProgramSettings.LOG_FORMAT), Level.INFO);
        limitAddressCache();
        logStart(config);
        Logger log = LoggerFactory.getLogger("rumor." + config.name());
        DaemonReload reload = new DaemonReload(sources, this::readSources, log);
        try {
            DaemonNode node = DaemonNode.start(config, NodeObserver.NONE);
            NodeLifecycle lifecycle = new NodeLifecycle(List.of(node));
            lifecycle.stopOnSignal();
            onHangup.complete(() -> {
                reload.run(node.rumor().host().security());
                node.reloadServiceFiles();
            });
            notifySystemd(node.rumor(), log);
            lifecycle.awaitReady();
            printReady(node, config.get(NodeSettings.CLUSTER));
            StartupGarbage.collectSoon();
            lifecycle.awaitEnd();
            return ExitCode.DONE.number();
        } catch (IOException | IllegalStateException failed) {
            stdio.printError(failed.getMessage());
            return ExitCode.FAILED.number();
        }
    }

    private ConfigSources readSources() {
        return SettingOptions.addSources(new ConfigSources(ProgramSettings.DAEMON), spec, environment);
    }

    /// The node already listens. Other hosts can delay its readiness, but must not block the boot of this host.
    private void notifySystemd(Rumor node, Logger log) {
        String socket = environment.getOrDefault(SystemdNotifier.VARIABLE, "");
        if (!socket.isEmpty()) {
            node.ready()
                    .completeOnTimeout(node, MAX_BOOT_DELAY_SECONDS, TimeUnit.SECONDS)
                    .thenRun(() -> SystemdNotifier.ready(socket, log));
        }
    }

    /// Called before anything can fail, so that each log begins with the version and the configuration.
    private static void logStart(Config config) {
        LoggerFactory.getLogger("rumor." + config.name())
                .info(
                        "starting Rumor {} on Java {}: cluster {}, listen address {}, HTTP address {}, "
                                + "data directory {}",
                        Version.TEXT,
                        Runtime.version(),
                        config.get(NodeSettings.CLUSTER),
                        config.get(NodeSettings.LISTEN),
                        config.find(HttpSettings.HTTP).map(Address::toString).orElse("none"),
                        config.dataDir().map(Path::toString).orElse("none (--ephemeral)"));
    }

    /// Scripts expect the HTTP address at the end of the line.
    private void printReady(DaemonNode daemon, String cluster) {
        Rumor node = daemon.rumor();
        spec.commandLine()
                .getOut()
                .println("rumor " + node.name() + " ready on " + node.address() + " (cluster "
                        + cluster + ", "
                        + node.dataDir().map(path -> "data in " + path).orElse("ephemeral")
                        + daemon.dnsAddress().map(dns -> ", DNS on " + dns).orElse("")
                        + daemon.consulAddress()
                                .map(api -> ", Consul API on " + api)
                                .orElse("")
                        + daemon.httpAddress().map(http -> ", HTTP on " + http).orElse("") + ")");
    }

    /// Resolves host names again at each attempt to connect. By default, Java caches an address for 30 s and a
    /// failure for 10 s.
    private static void limitAddressCache() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
