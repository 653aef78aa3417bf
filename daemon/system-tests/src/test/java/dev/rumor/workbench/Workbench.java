package dev.rumor.workbench;

import static dev.rumor.workbench.MaelstromMessage.JSON;

import dev.rumor.workbench.TestWorkload.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Tests nodes like Maelstrom: starts them, runs clients that use them over a slow and sometimes partitioned
/// network, and checks the replies.
public final class Workbench {

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ERRORS = 20;

    private final WorkbenchSettings settings;
    private final long seed;
    private final Scheduler scheduler;
    private final Network network;
    private final Nemesis nemesis;
    private final Workers workers;
    private final List<NodeConnection> nodes = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private long clientCount;
    private int initializedNodes;
    private int nodesWithTopology;
    private Duration initDuration = Duration.ZERO;
    private Optional<Duration> recoveryTime = Optional.empty();
    private Optional<Duration> hubRecoveryTime = Optional.empty();
    private long residentBytes;
    private boolean isEnded;

    private Workbench(
            WorkbenchSettings settings, long seed, Scheduler scheduler, Function<String, NodeUnderTest> nodeFactory) {
        this.settings = settings;
        this.seed = seed;
        this.scheduler = scheduler;
        SplittableRandom random = new SplittableRandom(seed);
        network = new Network(scheduler, settings, random.split());
        nemesis = new Nemesis(scheduler, network, settings, random.split());
        workers = new Workers(scheduler, settings, random.split(), this::newClient, this::addError);
        for (int k = 0; k < settings.nodes; k++) {
            nodes.add(new NodeConnection(k, nodeFactory.apply("n" + k)));
        }
    }

    /// @param scheduler a new scheduler; [Scheduler#virtual] works only with in-process nodes
    /// @param nodeFactory creates a node by its name (`n0`, `n1` and so on)
    public static RunResult run(
            WorkbenchSettings settings, long seed, Scheduler scheduler, Function<String, NodeUnderTest> nodeFactory) {
        return new Workbench(settings, seed, scheduler, nodeFactory).run();
    }

    private RunResult run() {
        try {
            start();
            if (errors.isEmpty()) {
                runOperations();
                recover();
            }
            residentBytes = nodes.stream()
                    .mapToLong(each -> each.node.residentBytes())
                    .max()
                    .orElse(0);
        } finally {
            isEnded = true;
            nodes.forEach(each -> each.node.kill());
        }
        return result();
    }

    /// Starts one node per millisecond, so that each run detects a node that contacts its peers too early.
    private void start() {
        long startedAt = scheduler.now();
        for (NodeConnection connection : nodes) {
            scheduler.after(Duration.ofMillis(connection.number), () -> connection.node.start(connection));
        }
        scheduler.runUntil(() -> initializedNodes == nodes.size() || !errors.isEmpty());
        initDuration = Duration.ofNanos(scheduler.now() - startedAt);
        if (settings.workload == TestWorkload.BROADCAST && errors.isEmpty()) {
            sendTopology();
        }
    }

    private void sendTopology() {
        ObjectNode topology = JSON.objectNode();
        List<List<Integer>> neighbours = settings.topology.neighbours(nodes.size());
        for (NodeConnection connection : nodes) {
            ArrayNode names = topology.putArray(connection.name);
            neighbours.get(connection.number).forEach(other -> names.add("n" + other));
        }
        ObjectNode body = JSON.objectNode().put("type", "topology").set("topology", topology);
        for (NodeConnection connection : nodes) {
            connection.initialize(body, settings.replyTimeout(), () -> nodesWithTopology++);
        }
        scheduler.runUntil(() -> nodesWithTopology == nodes.size() || !errors.isEmpty());
    }

    private void runOperations() {
        nemesis.start();
        workers.start();
        if (settings.slowHubSeconds > 0) {
            slowDownHub();
        }
        if (settings.hasNoDeadlines) {
            await(() -> workers.history().size() >= settings.ratePerSecond * settings.timeLimitSeconds);
        } else {
            scheduler.runUntil(scheduler.now()
                    + Duration.ofSeconds(settings.timeLimitSeconds).toNanos());
        }
        nemesis.stop();
        workers.stop();
        await(workers::areIdle);
    }

    private void slowDownHub() {
        NodeUnderTest hub = nodes.getFirst().node;
        Duration start = WorkbenchSettings.SLOW_HUB_START;
        long endSeconds = Math.min(start.toSeconds() + settings.slowHubSeconds, settings.timeLimitSeconds);
        scheduler.after(start, () -> hub.limitCpu(settings.hubCpuPercent / 100));
        scheduler.after(Duration.ofSeconds(endSeconds), () -> {
            hub.limitCpu(1);
            long endedAt = scheduler.now();
            new ConvergenceCheck(scheduler, settings, workers.history(), this::newClient)
                    .awaitAcknowledged(
                            () -> hubRecoveryTime = Optional.of(Duration.ofNanos(scheduler.now() - endedAt)));
        });
    }

    /// Without deadlines, an error ends the run, because a node that has failed may never reply.
    private void await(BooleanSupplier condition) {
        scheduler.runUntil(() -> condition.getAsBoolean() || settings.hasNoDeadlines && !errors.isEmpty());
    }

    private void recover() {
        nemesis.heal();
        if (!settings.workload.hasReads()) {
            return;
        }
        long healedAt = scheduler.now();
        if (settings.hasNoDeadlines || !settings.partitionKinds().isEmpty()) {
            ConvergenceCheck convergence =
                    new ConvergenceCheck(scheduler, settings, workers.history(), this::newClient);
            convergence.start(at -> recoveryTime = Optional.of(Duration.ofNanos(at - healedAt)));
        }
        if (settings.hasNoDeadlines) {
            await(() -> recoveryTime.isPresent());
        } else {
            scheduler.runUntil(healedAt + RECOVERY_TIMEOUT.toNanos());
        }
        workers.readAll();
        await(workers::areIdle);
    }

    private RunResult result() {
        List<Operation> history = workers.history();
        SetFullChecker set = SetFullChecker.of(settings.workload.isSet() ? history : List.of());
        List<String> allErrors = new ArrayList<>(errors);
        if (!history.isEmpty()) {
            allErrors.addAll(HistoryChecker.check(settings, history, set));
        }
        return new RunResult(
                settings,
                seed,
                List.copyOf(allErrors),
                List.copyOf(history),
                history.stream().filter(each -> !each.request().isRead()).count(),
                network.sentByServers(),
                network.dropped(),
                set,
                initDuration,
                recoveryTime,
                hubRecoveryTime,
                nemesis.spreadAroundPartitions(settings.workload.isSet() ? history : List.of()),
                residentBytes);
    }

    private WorkbenchClient newClient() {
        return new WorkbenchClient(scheduler, network, clientCount++);
    }

    private void addError(String error) {
        if (errors.size() < MAX_ERRORS) {
            errors.add(error);
        }
    }

    /// Connects a node to the network.
    private final class NodeConnection implements NodeUnderTest.Environment {
        private final int number;
        private final String name;
        private final NodeUnderTest node;
        private boolean isIgnored;

        NodeConnection(int number, NodeUnderTest node) {
            this.number = number;
            this.name = "n" + number;
            this.node = node;
        }

        @Override
        public void started() {
            network.join(name, number, (message, id) -> node.receive(() -> message.toLine(id)));
            ObjectNode init = JSON.objectNode().put("type", "init").put("node_id", name);
            ArrayNode names = init.putArray("node_ids");
            nodes.forEach(each -> names.add(each.name));
            initialize(init, settings.initTimeout(), () -> initializedNodes++);
        }

        /// Sends a request that the node must answer before the run can continue.
        void initialize(ObjectNode body, Duration timeout, Runnable onSuccess) {
            String type = body.path("type").asString();
            WorkbenchClient client = newClient();
            client.request(name, body, timeout, reply -> {
                client.close();
                if (reply.isPresent() && reply.get().path("type").asString().equals(type + "_ok")) {
                    onSuccess.run();
                } else {
                    String answer = reply.map(ObjectNode::toString).orElse("nothing for " + timeout.toSeconds() + " s");
                    addError(name + " answered " + type + " with " + answer);
                }
            });
        }

        /// After an invalid line, the workbench ignores the node and continues, like Maelstrom.
        @Override
        public Runnable parse(String line) {
            try {
                MaelstromMessage message = MaelstromMessage.parse(line);
                return () -> send(message, line);
            } catch (MaelstromMessage.InvalidMessageException invalid) {
                return () -> ignoreNode(invalid, line);
            }
        }

        private void send(MaelstromMessage message, String line) {
            if (isIgnored || isEnded) {
                return;
            }
            try {
                network.send(message);
            } catch (MaelstromMessage.InvalidMessageException invalid) {
                ignoreNode(invalid, line);
            }
        }

        private void ignoreNode(MaelstromMessage.InvalidMessageException invalid, String line) {
            if (isIgnored || isEnded) {
                return;
            }
            isIgnored = true;
            addError(name + " sent an invalid line and is now ignored: " + invalid.getMessage() + ": " + line);
        }

        @Override
        public void exited(String reason) {
            if (!isEnded) {
                addError(name + " " + reason);
            }
        }

        @Override
        public long now() {
            return scheduler.now();
        }

        @Override
        public void after(Duration delay, Runnable action) {
            scheduler.after(delay, action);
        }

        @Override
        public void post(Runnable action) {
            scheduler.post(action);
        }
    }
}
