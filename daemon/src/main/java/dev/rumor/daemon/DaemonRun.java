package dev.rumor.daemon;

import ch.qos.logback.classic.Level;
import dev.rumor.client.Address;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Hangup;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.host.NodeObserver;
import dev.rumor.http.api.HttpSettings;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.NodeSettings;
import dev.rumor.node.Rumor;
import dev.rumor.node.Version;
import dev.rumor.program.Logging;
import dev.rumor.program.ProgramSettings;
import dev.rumor.program.SettingArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The life of a daemon process: it reads its settings, starts the node, and reloads on SIGHUP.
@NullMarked
public final class DaemonRun {

    private static final int MAX_BOOT_DELAY_SECONDS = 10;

    private final Stdio stdio;
    private final Map<String, String> environment;

    /// A signal that arrives during the start is handled after it.
    private final CompletableFuture<Runnable> onHangup = new CompletableFuture<>();

    private final SettingFiles settings;
    private final NodeConfig config;

    /// @throws IllegalArgumentException with a sentence for the user if a setting is invalid
    public DaemonRun(SettingArguments arguments, Stdio stdio, Map<String, String> environment) {
        this.stdio = stdio;
        this.environment = environment;
        Hangup.handle(() -> onHangup.join().run());
        this.settings = new SettingFiles(arguments, environment);
        this.config = ProgramSettings.config(settings.started());
    }

    /// Returns the exit code when the node has ended.
    public int run() throws InterruptedException {
        try {
            DaemonNode node = start();
            NodeLifecycle lifecycle = new NodeLifecycle(List.of(node));
            lifecycle.stopOnSignal();
            awaitReady(node, lifecycle);
            IdleHeap.watch();
            lifecycle.awaitEnd();
            return ExitCode.DONE.number();
        } catch (IOException | IllegalStateException failed) {
            stdio.printError(failed.getMessage());
            return ExitCode.FAILED.number();
        }
    }

    public DaemonNode start() throws IOException {
        Logging.start(config.get(ProgramSettings.LOG_FORMAT), Level.INFO);
        limitAddressCache();
        logStart(config);
        DaemonNode node = DaemonNode.start(config, NodeObserver.NONE);
        AssembledNode.of(node.rumor()).addFileCheck(settings::problems);
        return node;
    }

    public void awaitReady(DaemonNode node, NodeLifecycle lifecycle) throws InterruptedException {
        Logger log = LoggerFactory.getLogger("rumor." + config.name());
        DaemonReload reload = new DaemonReload(settings, log);
        onHangup.complete(() -> {
            reload.run(AssembledNode.of(node.rumor()).security());
            node.reloadServiceFiles();
        });
        notifySystemd(node.rumor(), log);
        // A duplicate keeps running, so that the members can report it.
        if (!node.rumor()
                .ready()
                .handle((ready, failure) -> AssembledNode.of(node.rumor()).isDuplicate())
                .join()) {
            lifecycle.awaitReady();
            printReady(node, config.get(NodeSettings.CLUSTER));
        }
    }

    /// The node already listens. Other hosts can delay its readiness, but must not block the boot of this host.
    private void notifySystemd(Rumor node, Logger log) {
        String socket = environment.getOrDefault(SystemdNotifier.VARIABLE, "");
        if (!socket.isEmpty()) {
            node.ready()
                    .completeOnTimeout(node, MAX_BOOT_DELAY_SECONDS, TimeUnit.SECONDS)
                    .whenComplete((ready, failure) -> {
                        if (failure == null || AssembledNode.of(node).isDuplicate()) {
                            SystemdNotifier.ready(socket, log);
                        }
                    });
        }
    }

    /// Called before anything can fail, so that each log begins with the version and the configuration.
    private static void logStart(NodeConfig config) {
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
        String line = "rumor " + node.name() + " ready on " + node.address() + " (cluster "
                + cluster + ", "
                + node.dataDir().map(path -> "data in " + path).orElse("ephemeral")
                + daemon.dnsAddress().map(dns -> ", DNS on " + dns).orElse("")
                + daemon.consulAddress().map(api -> ", Consul API on " + api).orElse("")
                + daemon.httpAddress().map(http -> ", HTTP on " + http).orElse("") + ")";
        // A closed standard output must not stop the daemon.
        new PrintStream(stdio.rawOut(), true, StandardCharsets.UTF_8).print(line + "\n");
    }

    /// Resolves host names again at each attempt to connect. By default, Java caches an address for 30 s and a
    /// failure for 10 s.
    private static void limitAddressCache() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
