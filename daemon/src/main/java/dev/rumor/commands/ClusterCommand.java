package dev.rumor.commands;

import ch.qos.logback.classic.Level;
import dev.rumor.client.Address;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.consul.ConsulSettings;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.daemon.NodeLifecycle;
import dev.rumor.host.KeyMemory;
import dev.rumor.http.api.HttpSettings;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.NodeSettings;
import dev.rumor.node.Rumor;
import dev.rumor.program.Logging;
import dev.rumor.program.ProgramSettings;
import dev.rumor.program.TemporaryDirectory;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "cluster",
        sortOptions = false,
        description = {
            "Run several nodes in one process, for tests and trials. To stop them, press Ctrl-C.",
            "",
            "The nodes have the names n1, n2 and so on. When all of them are connected, the command prints a line with "
                    + "their addresses. The records are stored in a temporary directory, which is deleted at the end, "
                    + "or in DIR/n1, DIR/n2 and so on with --data-dir DIR.",
            "",
            "--dns and --consul-http set the ports of the first node. The other nodes use the ports after them.",
            "",
            "With --send-interval, random nodes broadcast version 1, 2, 3 and so on with the topic 'version'. The "
                    + "command prints a line when all nodes have stored a version, with the time that this took. It "
                    + "pauses while 1,000 versions have not reached all nodes.",
            "",
            "Each option can also be set in the environment (--nodes as RUMOR_NODES) or in a file (nodes). The command "
                    + "line has priority over the environment, and the environment over the file. NUM_GOROUTINES, "
                    + "START_PORT, NUM_NODES_TO_SEND and SEND_INTERVAL are also read, as --nodes, --base-port, "
                    + "--fanout and --send-interval.",
            ""
        })
final class ClusterCommand implements Callable<Integer> {

    private static final int MAX_PORT = 65_535;
    private static final int HTTP_PORT_OFFSET = 100;
    private static final long POLL_MILLIS = 20;

    /// Variables that similar programs use.
    private static final Map<Setting<?>, String> ALIASES = Map.of(
            ProgramSettings.NODES, "NUM_GOROUTINES",
            ProgramSettings.BASE_PORT, "START_PORT",
            NodeSettings.FANOUT, "NUM_NODES_TO_SEND",
            ProgramSettings.SEND_INTERVAL, "SEND_INTERVAL");

    private static final List<Setting<Address>> OPTIONAL_PORTS = List.of(ProgramSettings.DNS, ConsulSettings.HTTP);

    private final Stdio stdio;
    private final Map<String, String> environment;

    @Spec
    private CommandSpec spec;

    private ClusterCommand(Stdio stdio, Map<String, String> environment) {
        this.stdio = stdio;
        this.environment = environment;
    }

    static CommandLine commandLine(Stdio stdio, Map<String, String> environment) {
        return SettingOptions.configurableCommandLine(
                new ClusterCommand(stdio, environment),
                List.of(
                        ProgramSettings.NODES,
                        ProgramSettings.BASE_PORT,
                        ProgramSettings.SEND_INTERVAL,
                        ProgramSettings.DNS,
                        ConsulSettings.HTTP,
                        ConsulSettings.LOCAL_CAS,
                        ConsulSettings.INDEXES,
                        ProgramSettings.DATACENTER,
                        NodeSettings.GOSSIP_INTERVAL,
                        NodeSettings.FANOUT,
                        NodeSettings.DELIVERY_BUDGET,
                        NodeSettings.MAX_PAYLOAD,
                        NodeSettings.RETAIN_BYTES,
                        NodeSettings.RETAIN_HARD,
                        NodeSettings.WHEN_FULL,
                        NodeSettings.DATA_DIR,
                        NodeSettings.EPHEMERAL,
                        ProgramSettings.LOG_FORMAT),
                Map.of(NodeSettings.DATA_DIR, "a temporary directory"));
    }

    /// @param storage where the records are stored, in words
    private record Plan(List<NodeConfig> configs, String storage, Optional<Duration> sendInterval) {}

    @Override
    public Integer call() throws InterruptedException {
        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            return run(plan(temporary), temporary);
        } catch (UncheckedIOException failed) {
            return fail(failed.getMessage());
        }
    }

    private int run(Plan plan, TemporaryDirectory temporary) throws InterruptedException {
        // At the level INFO, each node would log its connections to all others.
        Logging.start(plan.configs.getFirst().get(ProgramSettings.LOG_FORMAT), Level.WARN);
        plan.configs.forEach(config -> Logging.showMigration(config.name()));
        VersionBroadcaster versions =
                new VersionBroadcaster(plan.configs.size(), spec.commandLine().getOut());
        List<DaemonNode> started = new ArrayList<>();
        try {
            for (NodeConfig each : plan.configs) {
                List<Address> seeds =
                        started.stream().map(node -> node.rumor().address()).toList();
                started.add(DaemonNode.start(each.with(NodeSettings.SEEDS, seeds), versions.observer(each.name())));
            }
            NodeLifecycle lifecycle = new NodeLifecycle(started, versions::close, temporary::close);
            lifecycle.stopOnSignal();
            lifecycle.awaitReady();
            List<Rumor> nodes = started.stream().map(DaemonNode::rumor).toList();
            awaitConnections(nodes);
            printReady(started, plan.storage);
            plan.sendInterval.ifPresent(interval -> versions.start(nodes, interval));
            lifecycle.onFailure(stdio::printError);
            lifecycle.awaitEnd();
            return ExitCode.DONE.number();
        } catch (IOException | IllegalStateException failed) {
            new NodeLifecycle(started, versions::close, temporary::close).close();
            return fail(failed.getMessage() + (failed instanceof BindException ? portAdvice(plan) : ""));
        }
    }

    private static String portAdvice(Plan plan) {
        return OPTIONAL_PORTS.stream()
                .filter(each -> plan.configs.getFirst().find(each).isPresent())
                .map(each -> " or " + each.option())
                .collect(Collectors.joining("", "; choose other ports with --base-port", ""));
    }

    private int fail(String problem) {
        stdio.printError(problem);
        return ExitCode.FAILED.number();
    }

    private Plan plan(TemporaryDirectory temporary) {
        try {
            ConfigSources sources = sources(Map.of());
            Optional<Path> path = NodeConfig.dataDir(sources, temporary::path);
            String storage = path.map(each -> (temporary.exists() ? "temporary data in " : "data in ") + each)
                    .orElse("ephemeral");
            return new Plan(configs(sources, path), storage, sources.find(ProgramSettings.SEND_INTERVAL));
        } catch (IllegalArgumentException invalid) {
            throw SettingOptions.usageError(spec, invalid.getMessage());
        }
    }

    private List<NodeConfig> configs(ConfigSources sources, Optional<Path> data) {
        int count = sources.get(ProgramSettings.NODES);
        int basePort = sources.get(ProgramSettings.BASE_PORT);
        int maxBasePort = MAX_PORT - HTTP_PORT_OFFSET - count + 1;
        if (basePort > maxBasePort) {
            throw sources.outOfRange(ProgramSettings.BASE_PORT, "0 to " + maxBasePort);
        }
        List<NodeConfig> configs = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            String name = "n" + (k + 1);
            int port = basePort == 0 ? 0 : basePort + k;
            int httpPort = basePort == 0 ? 0 : port + HTTP_PORT_OFFSET;
            Map<Setting<?>, String> overrides = new HashMap<>(Map.of(
                    NodeSettings.NAME, name,
                    NodeSettings.LISTEN, "127.0.0.1:" + port,
                    HttpSettings.HTTP, "127.0.0.1:" + httpPort));
            overrides.putAll(optionalPorts(sources, k, count));
            data.ifPresent(path ->
                    overrides.put(NodeSettings.DATA_DIR, path.resolve(name).toString()));
            if (sources.find(NodeSettings.KEY_CAPACITY).isEmpty()
                    && sources.find(NodeSettings.MAX_KEYS_BYTES).isEmpty()) {
                // The nodes share one heap.
                long capacity = KeyMemory.capacity(Runtime.getRuntime().maxMemory(), data.isEmpty()) / count;
                overrides.put(NodeSettings.KEY_CAPACITY, capacity + "B");
            }
            configs.add(ProgramSettings.config(sources(overrides)));
        }
        return configs;
    }

    private static Map<Setting<?>, String> optionalPorts(ConfigSources sources, int node, int count) {
        Map<Setting<?>, String> addresses = new HashMap<>();
        int max = MAX_PORT - count + 1;
        for (Setting<Address> setting : OPTIONAL_PORTS) {
            sources.find(setting).filter(first -> first.port() != 0).ifPresent(first -> {
                if (first.port() > max) {
                    throw sources.outOfRange(setting, "a port from 0 to " + max);
                }
                addresses.put(setting, new Address(first.host(), first.port() + node).toString());
            });
        }
        return addresses;
    }

    /// @param overrides the settings of one node, which have priority over those of the user
    private ConfigSources sources(Map<Setting<?>, String> overrides) {
        ConfigSources sources = new ConfigSources(ProgramSettings.ALL, ALIASES).addOptions(overrides);
        return SettingOptions.arguments(spec).addTo(sources, environment);
    }

    /// Waits until each node is connected to all others.
    static void awaitConnections(List<Rumor> nodes) throws InterruptedException {
        for (Rumor each : nodes) {
            while (!each.ended().isDone() && each.status().connected() < nodes.size() - 1) {
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    private void printReady(List<DaemonNode> nodes, String storage) {
        String addresses =
                join(nodes.stream().map(each -> each.rumor().address().toString()));
        String ports = ports("DNS", nodes, DaemonNode::dnsAddress)
                + ports("Consul API", nodes, DaemonNode::consulAddress)
                + ports("HTTP", nodes, DaemonNode::httpAddress);
        spec.commandLine()
                .getOut()
                .println("rumor cluster of " + nodes.size() + " ready on " + addresses + " (" + storage + ports + ")");
    }

    private static String ports(String name, List<DaemonNode> nodes, Function<DaemonNode, Optional<Address>> address) {
        String ports =
                join(nodes.stream().map(address).flatMap(Optional::stream).map(each -> String.valueOf(each.port())));
        return ports.isEmpty() ? "" : ", " + name + " on ports " + ports;
    }

    private static String join(Stream<String> words) {
        return words.collect(Collectors.joining(" "));
    }
}
